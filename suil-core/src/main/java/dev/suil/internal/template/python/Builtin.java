package dev.suil.internal.template.python;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.Undefined;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A filter, test, method or function.
 *
 * @param parameters the names of its arguments, in order; {@code *} accepts any further ones
 */
public record Builtin(List<String> parameters, Rule rule) {

    /** Calculates the result. */
    public interface Rule {
        @Nullable
        Object apply(@Nullable Object input, Arguments arguments);
    }

    /** What a builtin can ask the rendering. {@code map} and {@code select} find filters and tests by their names. */
    public interface Library {
        Builtin filter(String name);

        Builtin test(String name);

        /** Whether {@code value} is a secret, or is computed from one. */
        boolean isSecret(@Nullable Object value);

        /** Whether {@code value} only stands for a secret, whose plain text is not known. */
        boolean isDigest(@Nullable Object value);
    }

    /** Whether it can be called with so many arguments without a name, and with these named ones. */
    public boolean accepts(int positional, Collection<String> named) {
        return parameters.contains("*") || (positional <= parameters.size() && parameters.containsAll(named));
    }

    public @Nullable Object call(
            @Nullable Object input,
            List<@Nullable Object> positional,
            Map<String, @Nullable Object> named,
            Library library) {
        if ((positional.size() > parameters.size() || !named.isEmpty())
                && !accepts(positional.size(), named.keySet())) {
            throw new IllegalArgumentException(usage());
        }
        return rule.apply(input, new Arguments(parameters, positional, named, library));
    }

    /** Says which arguments it takes. */
    public String usage() {
        return parameters.isEmpty()
                ? Messages.text("Filters.noArguments")
                : Messages.text("Builtin.takes", String.join(", ", parameters));
    }

    /** Builtins by name. */
    public static final class Table {

        private final Map<String, Builtin> all = new TreeMap<>();

        /** Adds one. Both {@code names} and {@code parameters} are words with spaces between them. */
        public void add(String names, String parameters, Rule rule) {
            Builtin builtin = new Builtin(parameters.isEmpty() ? List.of() : List.of(parameters.split(" ", -1)), rule);
            for (String name : names.split(" ", -1)) {
                all.put(name, builtin);
            }
        }

        public Map<String, Builtin> all() {
            return Collections.unmodifiableMap(all);
        }
    }

    /** The arguments of one call. */
    public record Arguments(
            List<String> parameters,
            List<@Nullable Object> positional,
            Map<String, @Nullable Object> named,
            Library library) {

        /** Whether the argument is written, even if it has no value. */
        public boolean given(String name) {
            return position(name) >= 0 || named.containsKey(name);
        }

        private int position(String name) {
            int position = parameters.indexOf(name);
            return position < positional.size() ? position : -1;
        }

        /** The argument, which may be {@link Undefined}; null if it is not given. */
        public @Nullable Object raw(String name) {
            int position = position(name);
            return position >= 0 ? positional.get(position) : named.get(name);
        }

        public @Nullable Object get(String name) {
            return Undefined.used(raw(name));
        }

        @Nullable
        Object required(String name) {
            if (!given(name)) {
                throw new IllegalArgumentException(Messages.text("Builtin.missing", name));
            }
            return get(name);
        }

        String text(String name) {
            return Python.string(required(name));
        }

        String text(String name, String otherwise) {
            return get(name) == null ? otherwise : text(name);
        }

        int number(String name, int otherwise) {
            return get(name) == null ? otherwise : Numbers.small(get(name));
        }

        boolean flag(String name, boolean otherwise) {
            return given(name) ? Python.isTrue(get(name)) : otherwise;
        }

        /** The arguments without a name, from {@code first} on. */
        public List<@Nullable Object> from(int first) {
            return positional.subList(Math.min(first, positional.size()), positional.size());
        }
    }
}
