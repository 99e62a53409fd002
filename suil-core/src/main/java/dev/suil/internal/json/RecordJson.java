package dev.suil.internal.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes Java records as JSON objects with the component names as keys. Null components are left out. Jackson's
 * databind could do this too, but it takes longer to load than a run with nothing to do.
 */
public final class RecordJson {

    /** Java makes new components, with new accessors, each time it is asked for them. */
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            List<RecordComponent> all = List.of(type.getRecordComponents());
            // Otherwise each call walks the stack to find its caller.
            all.forEach(component -> component.getAccessor().trySetAccessible());
            return all;
        }
    };

    private RecordJson() {}

    public static List<RecordComponent> components(Record record) {
        return COMPONENTS.get(record.getClass());
    }

    /** Returns a record or a map as JSON on one line, without a line break at the end. */
    public static String line(Object record) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            JsonOutput.line(text, json -> write(record, json));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    /**
     * Writes {@code value}.
     *
     * @param value a public record, a map, a list, a string, a constant, a number, a boolean or null; maps, lists and records may
     *     only contain these types
     */
    public static void write(@Nullable Object value, JsonGenerator json) throws IOException {
        if (value instanceof Record record) {
            json.writeStartObject();
            fields(record, json);
            json.writeEndObject();
        } else if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(String.valueOf(entry.getKey()));
                write(entry.getValue(), json);
            }
            json.writeEndObject();
        } else if (value instanceof Iterable<?> items) {
            json.writeStartArray();
            for (Object item : items) {
                write(item, json);
            }
            json.writeEndArray();
        } else if (value instanceof Enum<?> constant) {
            json.writeString(constant.toString());
        } else {
            json.writeObject(value);
        }
    }

    /** Writes one field of the current object. */
    public static void field(String name, @Nullable Object value, JsonGenerator json) throws IOException {
        json.writeFieldName(name);
        write(value, json);
    }

    /** Writes the components of {@code record} as fields of the current object. */
    public static void fields(Record record, JsonGenerator json) throws IOException {
        for (RecordComponent component : components(record)) {
            @Nullable Object value = value(record, component);
            if (value != null && !component.getAccessor().isAnnotationPresent(JsonIgnore.class)) {
                json.writeFieldName(component.getName());
                write(value, json);
            }
        }
    }

    public static @Nullable Object value(Record record, RecordComponent component) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(record.getClass() + " is not a public record", e);
        }
    }
}
