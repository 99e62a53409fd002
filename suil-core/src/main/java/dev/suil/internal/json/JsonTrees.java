package dev.suil.internal.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads JSON into plain maps and lists. It uses the streaming parser, because databind takes too long to load. */
public final class JsonTrees {

    private JsonTrees() {}

    /** The object with the fields that {@code fields} writes, in a form that any version of Jackson can write again. */
    public static Map<String, @Nullable Object> object(JsonOutput.Content fields) {
        try (JsonParser parser = StoredFormat.json().createParser(JsonOutput.bytes(fields))) {
            parser.nextToken();
            return object(parser, false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The value of a JSON document for templates, in which a number keeps its spelling.
     *
     * @throws IllegalArgumentException if {@code text} is not one JSON document
     */
    public static @Nullable Object parse(String text) {
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            if (parser.nextToken() == null) {
                throw new IllegalArgumentException(Messages.text("PlainValues.noJson"));
            }
            @Nullable Object value = value(parser, true);
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException(Messages.text("PlainValues.severalDocuments"));
            }
            return value;
        } catch (IOException e) {
            throw new IllegalArgumentException(Messages.text("PlainValues.notJson"), e);
        }
    }

    /** The value at the parser's current token; null if there is none. */
    public static @Nullable Object read(JsonParser parser) throws IOException {
        return parser.hasCurrentToken() ? value(parser, false) : null;
    }

    private static Map<String, @Nullable Object> object(JsonParser parser, boolean asWritten) throws IOException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            object.put(name, value(parser, asWritten));
        }
        return object;
    }

    private static @Nullable Object value(JsonParser parser, boolean asWritten) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser, asWritten);
            case START_ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(parser, asWritten));
                }
                yield items;
            }
            case VALUE_NUMBER_INT -> asWritten ? WrittenNumber.parse(parser.getText()) : parser.getNumberValue();
            case VALUE_NUMBER_FLOAT -> asWritten ? WrittenNumber.parse(parser.getText()) : parser.getDecimalValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }
}
