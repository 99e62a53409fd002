package dev.suil.internal.yaml;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.Reference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes data as YAML. The data consists of {@link Value}s, or of maps, lists, strings, numbers, booleans and null.
 * YAML 1.1 and 1.2 parsers read back the same data. Secrets are written as their digests.
 */
public final class YamlWriter {

    /** A scalar that is written as it is, such as {@code !ENC[...]}. */
    public record AsWritten(String text) {}

    private final StringBuilder out = new StringBuilder();
    private final boolean blocks;

    /** @param blocks whether strings with line breaks are written as multiline blocks */
    private YamlWriter(boolean blocks) {
        this.blocks = blocks;
    }

    /** Writes a whole document. */
    public static String write(Object data) {
        return new YamlWriter(true).document(data);
    }

    /** Writes a value for scripts: a scalar as plain text without quotes, any other value as a document. */
    public static String bare(Value value) {
        if (value instanceof Scalar scalar) {
            return (scalar.isNull() ? "" : scalar.text()) + "\n";
        }
        return value instanceof Secret secret ? secret.publicForm() + "\n" : write(value);
    }

    /** Writes {@code key: value}, indented by {@code indent} spaces. */
    public static String entry(String key, Object value, int indent) {
        YamlWriter writer = new YamlWriter(true);
        writer.entries(Map.of(key, value), indent, false);
        return writer.out.toString();
    }

    /** Writes a value for use inside a document, without a trailing line break. A scalar is on one line. */
    public static String fragment(@Nullable Object data) {
        return new YamlWriter(false).document(data).stripTrailing();
    }

    private String document(@Nullable Object data) {
        @Nullable Object plain = plain(data);
        if (plain instanceof Map<?, ?> map && !map.isEmpty()) {
            entries(map, 0, false);
        } else if (plain instanceof List<?> list && !list.isEmpty()) {
            items(list, 0);
        } else {
            out.append(scalar(plain, 0)).append('\n');
        }
        return out.toString();
    }

    /** @param item whether the first entry is on the same line as the dash of a list item */
    private void entries(Map<?, ?> entries, int indent, boolean item) {
        boolean indented = item;
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            out.append(" ".repeat(indented ? 0 : indent));
            out.append(YamlScalars.text(String.valueOf(entry.getKey()))).append(':');
            value(plain(entry.getValue()), indent);
            indented = false;
        }
    }

    private void items(List<?> items, int indent) {
        for (Object item : items) {
            out.append(" ".repeat(indent)).append('-');
            @Nullable Object plain = plain(item);
            if (plain instanceof Map<?, ?> map && !map.isEmpty()) {
                out.append(' ');
                entries(map, indent + 2, true);
            } else {
                value(plain, indent);
            }
        }
    }

    /** Writes the value after a key or a dash. */
    private void value(@Nullable Object value, int indent) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            out.append('\n');
            entries(map, indent + 2, false);
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            out.append('\n');
            items(list, indent + 2);
        } else {
            out.append(' ').append(scalar(value, indent + 2)).append('\n');
        }
    }

    private String scalar(@Nullable Object value, int indent) {
        if (value == null) {
            return "null";
        } else if (value instanceof Map) {
            return "{}";
        } else if (value instanceof List) {
            return "[]";
        } else if (value instanceof Number || value instanceof Boolean) {
            return value.toString();
        } else if (value instanceof Secret secret) {
            return secret.publicForm();
        } else if (value instanceof Reference reference) {
            String text = blocks ? YamlScalars.of(reference.text(), indent) : YamlScalars.text(reference.text());
            return ReferenceReader.TAG + " " + (text.equals(reference.text()) ? YamlScalars.quoted(text) : text);
        } else if (value instanceof AsWritten written) {
            return written.text();
        } else if (value instanceof Scalar scalar && scalar.type() != Scalar.Type.TEXT) {
            return scalar.isNull() ? "null" : scalar.text();
        }
        String text = value instanceof Scalar scalar ? scalar.text() : value.toString();
        return blocks ? YamlScalars.of(text, indent) : YamlScalars.text(text);
    }

    /** Converts resolved data to maps and lists, one level at a time. */
    private static @Nullable Object plain(@Nullable Object value) {
        if (value instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            Map<String, Value> map = new LinkedHashMap<>();
            for (int i = 0; i < entries.size(); i++) {
                map.put(entries.key(i), entries.value(i));
            }
            return map;
        }
        return value instanceof Sequence sequence ? sequence.items() : value;
    }
}
