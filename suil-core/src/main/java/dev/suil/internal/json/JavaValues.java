package dev.suil.internal.json;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts values to plain Java types, with the same content as the JSON from {@link PublicJson}. */
public final class JavaValues {

    private JavaValues() {}

    public static @Nullable Object of(Value value) {
        if (value instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (int i = 0; i < entries.size(); i++) {
                map.put(entries.key(i), of(entries.value(i)));
            }
            return Collections.unmodifiableMap(map);
        } else if (value instanceof Sequence sequence) {
            List<@Nullable Object> list = new ArrayList<>(sequence.items().size());
            sequence.items().forEach(item -> list.add(of(item)));
            return Collections.unmodifiableList(list);
        } else if (value instanceof Scalar scalar) {
            return switch (scalar.type()) {
                case TEXT -> scalar.text();
                case NULL -> null;
                case BOOLEAN -> scalar.isTrue();
                case INTEGER, FLOAT -> number(scalar.text());
            };
        }
        return ((Secret) value).publicForm();
    }

    private static Object number(String text) {
        String number = JsonNumber.of(text);
        if (number == null) {
            return text;
        }
        BigDecimal exact = new BigDecimal(number);
        if (number.matches("-?[0-9]+")) {
            return exact.precision() < 19 ? (Object) exact.longValue() : exact.toBigInteger();
        }
        return exact;
    }
}
