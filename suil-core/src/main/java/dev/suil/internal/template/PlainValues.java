package dev.suil.internal.template;

import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.template.python.Python;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts data to plain Java values, for templates and for modules that take a {@link Map}: mappings to maps, lists to
 * lists, and numbers to numbers that keep their text. A number with more than five characters in its exponent becomes a
 * string, because no sensible number is that large.
 */
public final class PlainValues {

    private PlainValues() {}

    /** {@code value} as a plain value; {@code reveal} returns the string to use for a secret. */
    public static @Nullable Object of(Value value, Function<Secret, String> reveal) {
        if (value instanceof Mapping mapping) {
            return of(mapping, reveal);
        } else if (value instanceof Sequence sequence) {
            List<@Nullable Object> list = new ArrayList<>(sequence.items().size());
            for (Value item : sequence.items()) {
                list.add(UnknownFact.is(item) ? OpenLists.gap(String.valueOf(of(item, reveal))) : of(item, reveal));
            }
            return Collections.unmodifiableList(list);
        } else if (value instanceof Scalar scalar) {
            return of(scalar);
        }
        return reveal.apply((Secret) value);
    }

    /** {@code mapping} as a map in the same order. */
    public static Map<String, @Nullable Object> of(Mapping mapping, Function<Secret, String> reveal) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < mapping.entries().size(); i++) {
            map.put(mapping.entries().key(i), of(mapping.entries().value(i), reveal));
        }
        return Collections.unmodifiableMap(map);
    }

    /** A scalar as it is printed; empty for null. */
    public static String text(@Nullable Object value) {
        return Printed.text(value);
    }

    /** The kind of a plain value, for messages, such as {@code a mapping}. */
    static String kind(@Nullable Object value) {
        return Python.kind(value);
    }

    private static @Nullable Object of(Scalar scalar) {
        return switch (scalar.type()) {
            case TEXT ->
                UnknownFact.is(scalar)
                        ? UnknownFact.PART.matcher(scalar.text()).replaceAll(Unknown.block("$1"))
                        : scalar.text();
            case NULL -> null;
            case BOOLEAN -> scalar.isTrue();
            case INTEGER, FLOAT -> {
                Object number = WrittenNumber.parse(scalar.text());
                yield number instanceof WrittenNumber written ? written.inData() : number;
            }
        };
    }
}
