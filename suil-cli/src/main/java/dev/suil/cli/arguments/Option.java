package dev.suil.cli.arguments;

import java.util.List;

/**
 * A command-line option.
 *
 * @param names as the user writes them, the longest last: {@code -v} and {@code --verbose}
 * @param kind whether it takes a value
 * @param label the name of the value in the help; empty for a flag
 * @param description for the help
 */
public record Option(List<String> names, Kind kind, String label, String description) {

    /** Whether an option takes a value, and whether it can be repeated. */
    public enum Kind {
        /** No value. Repeating it has no effect. */
        FLAG,
        /** One value. It cannot be repeated. */
        VALUE,
        /** One value each time. It can be repeated. */
        VALUES
    }

    public Option {
        names = List.copyOf(names);
    }

    /** An option without a value. */
    public static Option flag(String name, String description) {
        return new Option(List.of(name), Kind.FLAG, "", description);
    }

    /** An option with a value. */
    public static Option value(String name, String label, String description) {
        return new Option(List.of(name), Kind.VALUE, label, description);
    }

    /** A repeatable option with a value. */
    public static Option values(String name, String label, String description) {
        return new Option(List.of(name), Kind.VALUES, label, description);
    }

    /** Adds a short name. */
    public Option orLetter(String letter) {
        return new Option(List.of(letter, name()), kind, label, description);
    }

    /** The long name, or the short one if there is no long name. */
    public String name() {
        return names.get(names.size() - 1);
    }
}
