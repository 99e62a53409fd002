package dev.suil.internal.template.filters;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The filter {@code json}. Numbers keep their text if JSON allows it. */
final class JsonFilter {

    private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

    private JsonFilter() {}

    static String json(@Nullable Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json(value, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void json(@Nullable Object value, JsonGenerator json) throws IOException {
        if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(String.valueOf(entry.getKey()));
                json(entry.getValue(), json);
            }
            json.writeEndObject();
        } else if (value instanceof Collection<?> list) {
            json.writeStartArray();
            for (Object item : list) {
                json(item, json);
            }
            json.writeEndArray();
        } else if (value instanceof Number number) {
            if (JSON_NUMBER.matcher(number.toString()).matches()) {
                json.writeNumber(number.toString());
            } else if (number.toString().matches("0[xo].*")) {
                json.writeNumber(new BigDecimal(((BigDecimal) number).unscaledValue()));
            } else {
                json.writeString(number.toString());
            }
        } else if (value instanceof Boolean is) {
            json.writeBoolean(is);
        } else if (value == null) {
            json.writeNull();
        } else {
            json.writeString(value.toString());
        }
    }
}
