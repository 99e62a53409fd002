package dev.suil.internal.template.reads;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The names that can start a path in strings, expressions and templates. For some names, such as {@code os}, the child
 * names are known too, so {@code os.familly} is an error instead of always being false.
 *
 * @param parts for each name, the names that can follow it; {@link #ANYTHING} if they are not known
 */
public record VariableNames(Map<String, Set<String>> parts) {

    /** Any name can follow. */
    private static final Set<String> ANYTHING = Set.of("*");

    public VariableNames {
        parts = Collections.unmodifiableMap(new LinkedHashMap<>(parts));
    }

    /** Returns a copy that adds {@code more}, allowing any child names under them. */
    public VariableNames with(Collection<String> more) {
        if (more.isEmpty()) {
            return this;
        }
        Map<String, Set<String>> all = new LinkedHashMap<>(parts);
        more.forEach(name -> all.putIfAbsent(name, ANYTHING));
        return new VariableNames(all);
    }

    /** Returns a copy that adds {@code name}, allowing only the {@code known} child names under it. */
    public VariableNames with(String name, Set<String> known) {
        Map<String, Set<String>> all = new LinkedHashMap<>(parts);
        all.put(name, known);
        return new VariableNames(all);
    }

    /** Returns a copy without {@code some}. */
    public VariableNames without(Collection<String> some) {
        Map<String, Set<String>> all = new LinkedHashMap<>(parts);
        all.keySet().removeAll(some);
        return new VariableNames(all);
    }

    /** The problem with {@code use}; empty if there is none. */
    public Optional<Wrong> check(NameUse use) {
        Set<String> below = parts.get(use.name());
        if (below == null) {
            return use.optional()
                    ? Optional.empty()
                    : Optional.of(new Wrong(
                            Messages.text("VariableNames.unknownVariable", use.name()), use.name(), hint(use)));
        }
        return use.part() == null || below == ANYTHING || below.contains(use.part())
                ? Optional.empty()
                : Optional.of(new Wrong(
                        Messages.text("VariableNames.unknownMember", use.name(), use.part()),
                        use.part(),
                        Suggest.hint(use.part(), new TreeSet<>(below))));
    }

    /**
     * Suggests a name. Ansible users often write Ansible variables, or add the module name as a prefix, as in
     * {@code nginx_port}.
     */
    private String hint(NameUse use) {
        Set<String> known = new TreeSet<>(parts.keySet());
        Optional<String> ofAnsible = AnsibleHints.variable(use.name(), use.part());
        if (ofAnsible.isPresent() || Suggest.nearest(use.name(), known).isPresent()) {
            return ofAnsible.orElseGet(() -> Suggest.hint(use.name(), known));
        } else if (use.part() != null && known.contains(use.part())) {
            return Messages.text("VariableNames.withoutModule", use.part());
        }
        known.remove("outer"); // it has a value only in a nested 'each'
        String rest = use.name().substring(use.name().indexOf('_') + 1);
        if (parts.get(rest) == ANYTHING) {
            return Suggest.hint(rest, known);
        }
        String names = Suggest.hint(use.name(), known);
        boolean ofModule =
                known.contains("facts") && !Set.of("item", "key", "outer").contains(use.name());
        return ofModule ? Messages.text("VariableNames.referenceHint", names, use.name()) : names;
    }

    /**
     * An unknown name.
     *
     * @param word the part of the template that is invalid
     */
    public record Wrong(String message, String word, String hint) {}

    /**
     * A variable in a template.
     *
     * @param name the first path segment, such as {@code os} in {@code os.family}
     * @param part the next name; null if there is none, or if it is computed
     * @param optional whether it may be unknown, as before {@code default} and {@code is defined}
     * @param line the line in the template
     */
    public record NameUse(String name, @Nullable String part, boolean optional, int line) {}
}
