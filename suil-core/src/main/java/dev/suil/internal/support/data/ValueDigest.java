package dev.suil.internal.support.data;

import dev.suil.resource.Bytes;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Digests records and their values. The result is the same in every process, which the text of a record is not. Hosts
 * and saved plans store it, so the formula must not change.
 */
public final class ValueDigest {
    private static final Pattern IDENTITY = Pattern.compile("(\\$\\$Lambda.*|@[0-9a-f]+)$");

    private ValueDigest() {}

    public static String of(@Nullable Object value) {
        String text;
        if (value instanceof Bytes bytes) {
            text = bytes.sha256();
        } else if (value instanceof byte[] bytes) {
            text = Bytes.of(bytes).sha256();
        } else if (value instanceof Optional<?> optional) {
            text = of(optional.orElse(null));
        } else if (value instanceof Map<?, ?> map) {
            text = of(map.entrySet());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            text = of(entry.getKey()) + of(entry.getValue());
        } else if (value instanceof Collection<?> all) {
            Stream<String> parts = all.stream().map(ValueDigest::of);
            text = String.join(" ", (all instanceof Set ? parts.sorted() : parts).toList());
        } else if (value instanceof Record record) {
            text = of(components(record));
        } else {
            // The default text of an object ends with a number that differs in each process.
            text = value instanceof String string ? string : withoutIdentity(value);
        }
        return Bytes.of(text).sha256().substring(0, 32);
    }

    private static String withoutIdentity(@Nullable Object value) {
        return IDENTITY.matcher(String.valueOf(value)).replaceFirst("");
    }

    private static List<@Nullable Object> components(Record record) {
        List<@Nullable Object> values = new ArrayList<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            try {
                values.add(accessor.trySetAccessible() ? accessor.invoke(record) : record.toString());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return values;
    }
}
