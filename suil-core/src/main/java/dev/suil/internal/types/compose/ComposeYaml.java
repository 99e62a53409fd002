package dev.suil.internal.types.compose;

import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the values of a compose file. A value that is missing or has another shape counts as empty. */
final class ComposeYaml {

    private ComposeYaml() {}

    static @Nullable Value at(@Nullable Value parent, String key) {
        return parent instanceof Mapping mapping ? mapping.entries().get(key) : null;
    }

    static String text(@Nullable Value value) {
        return value instanceof Scalar scalar && !scalar.isNull() ? scalar.text() : "";
    }

    static String text(@Nullable Value parent, String key) {
        return text(at(parent, key));
    }

    /** The value if it is written in the short form, such as {@code build: .}; otherwise that of its main key. */
    static String shortOr(@Nullable Value value, String key) {
        return text(value) + text(value, key);
    }

    static boolean isTrue(@Nullable Value value) {
        return text(value).matches("(?i)true|yes|on");
    }

    static List<String> keys(@Nullable Value value) {
        return value instanceof Mapping mapping ? mapping.entries().keys() : List.of();
    }

    static List<Value> items(@Nullable Value value) {
        return value instanceof Sequence sequence ? sequence.items() : List.of();
    }

    /** The items of a list, or the one value that stands for a list. */
    static List<Value> oneOrMore(@Nullable Value value) {
        return value == null || value instanceof Sequence ? items(value) : List.of(value);
    }

    /** Text that is equal for equal values, however they are laid out. */
    static String canonical(@Nullable Value value) {
        if (value instanceof Mapping) {
            return keys(value).stream()
                    .sorted()
                    .map(key -> key.length() + ":" + key + canonical(at(value, key)))
                    .collect(Collectors.joining("", "{", "}"));
        } else if (value instanceof Sequence) {
            return items(value).stream().map(ComposeYaml::canonical).collect(Collectors.joining("", "[", "]"));
        }
        return text(value).length() + ":" + text(value);
    }
}
