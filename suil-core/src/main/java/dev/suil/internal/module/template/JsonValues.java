package dev.suil.internal.module.template;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads JSON into plain values. It is apart from {@link PlainValues}, which must work without Jackson's jars. */
public final class JsonValues {

    private JsonValues() {}

    /**
     * The value of a JSON document.
     *
     * @throws IllegalArgumentException if {@code text} is not one JSON document
     */
    public static @Nullable Object ofJson(String text) {
        try (JsonParser json = new JsonFactory().createParser(text)) {
            json.nextToken();
            @Nullable Object value = of(json);
            if (json.nextToken() == null) {
                return value;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(Messages.text("PlainValues.notJson"), e);
        }
        throw new IllegalArgumentException(Messages.text("PlainValues.severalDocuments"));
    }

    private static @Nullable Object of(JsonParser json) throws IOException {
        @Nullable JsonToken token = json.currentToken();
        if (token == JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                map.put(name, of(json));
            }
            return map;
        } else if (token == JsonToken.START_ARRAY) {
            List<@Nullable Object> list = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                list.add(of(json));
            }
            return list;
        } else if (token == null) {
            throw new IllegalArgumentException(Messages.text("PlainValues.noJson"));
        }
        return switch (token) {
            case VALUE_NULL -> null;
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> WrittenNumber.parse(json.getText());
            default -> json.getText();
        };
    }
}
