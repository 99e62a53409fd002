package dev.suil.internal.template;

import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.WrittenNumber;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts data to plain Java values, for modules that take a {@link Map}: mappings to maps, lists to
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
                list.add(of(item, reveal));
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

    private static @Nullable Object of(Scalar scalar) {
        return switch (scalar.type()) {
            case TEXT -> scalar.text();
            case NULL -> null;
            case BOOLEAN -> scalar.isTrue();
            case INTEGER, FLOAT -> {
                Object number = WrittenNumber.parse(scalar.text());
                yield number instanceof WrittenNumber written ? written.inData() : number;
            }
        };
    }
}
