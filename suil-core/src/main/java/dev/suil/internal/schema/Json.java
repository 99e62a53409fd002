package dev.suil.internal.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/**
 * Creates JSON from a string in Java, with single quotes and with the next value in place of each {@code '?'}:
 *
 * <pre>{@code
 * Json.of("{'type': 'array', 'items': '?'}", schemaOfItems)
 * }</pre>
 */
final class Json {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

    private Json() {}

    static ObjectNode of(String json, Object... values) {
        try {
            return (ObjectNode) filled(MAPPER.readTree(json), List.of(values).iterator());
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }

    private static JsonNode filled(JsonNode node, Iterator<Object> values) {
        if (node.isTextual()) {
            return node.textValue().equals("?") ? node(values.next()) : node;
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, filled(array.get(i), values));
            }
        }
        node.properties().forEach(entry -> entry.setValue(filled(entry.getValue(), values)));
        return node;
    }

    /** Creates an object from alternating keys and values. */
    static ObjectNode object(Object... pairs) {
        ObjectNode object = NODES.objectNode();
        for (int i = 0; i < pairs.length; i += 2) {
            object.set((String) pairs[i], node(pairs[i + 1]));
        }
        return object;
    }

    static ArrayNode array(Object... items) {
        ArrayNode array = NODES.arrayNode();
        for (Object item : items) {
            array.add(node(item));
        }
        return array;
    }

    private static JsonNode node(Object value) {
        if (value instanceof JsonNode node) {
            return node;
        } else if (value instanceof Boolean flag) {
            return NODES.booleanNode(flag);
        } else if (value instanceof Integer number) {
            return NODES.numberNode(number);
        } else if (value instanceof Collection<?> items) {
            return array(items.toArray());
        }
        return NODES.textNode((String) value);
    }
}
