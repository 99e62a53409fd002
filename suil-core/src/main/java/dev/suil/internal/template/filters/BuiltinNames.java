package dev.suil.internal.template.filters;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Builtins;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds a filter or a test by its name. */
public final class BuiltinNames {

    /** The filters and tests whose input may be missing. */
    public static final Set<String> FOR_MISSING = Set.of("default", "d", "defined", "undefined");

    /** The names in {@link Builtins#FUNCTIONS}. Loading that class takes time, and some modules do not need it. */
    public static final Set<String> FUNCTIONS = Set.of("range", "dict", "namespace");

    private BuiltinNames() {}

    /** A name without Ansible's own collection before it. */
    public static String shortName(String name) {
        return name.startsWith("ansible.builtin.") ? name.substring(name.lastIndexOf('.') + 1) : name;
    }

    public static @Nullable Builtin filter(String name) {
        Builtin own = OwnFilters.FILTERS.get(name);
        return own != null ? own : Builtins.FILTERS.get(name);
    }

    public static @Nullable Builtin test(String name) {
        Builtin own = OwnFilters.TESTS.get(name);
        return own != null ? own : Builtins.TESTS.get(name);
    }

    /** What to write in place of a filter that does not exist. */
    public static String filterHint(String name) {
        return switch (name) {
            case "ipaddr", "ansible.utils.ipaddr", "ansible.netcommon.ipaddr" -> Messages.text("Jinja.ipaddr");
            case "version" -> Messages.text("Jinja.versionCompare");
            case "random", "shuffle", "strftime" -> Messages.text("Jinja.sameEachTime");
            default ->
                name.contains(".")
                        ? Messages.text("Jinja.collection")
                        : nearest(name, OwnFilters.FILTERS, Builtins.FILTERS);
        };
    }

    public static String testHint(String name) {
        return name.contains(".") ? Messages.text("Jinja.collection") : nearest(name, OwnFilters.TESTS, Builtins.TESTS);
    }

    public static String functionHint(String name) {
        return switch (name) {
            case "lookup", "query", "q" -> Messages.text("Jinja.lookup");
            case "now" -> Messages.text("Jinja.sameEachTime");
            default -> Suggest.hint(name, new TreeSet<>(FUNCTIONS));
        };
    }

    private static String nearest(String name, Map<String, Builtin> own, Map<String, Builtin> others) {
        Set<String> names = new TreeSet<>(own.keySet());
        names.addAll(others.keySet());
        return Suggest.hint(name, names);
    }
}
