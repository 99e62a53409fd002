package dev.suil.internal.module.config;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the parts of a schema that apply to a value, to its keys and to its items.
 *
 * @param root the schema
 */
record Subschemas(JsonNode root) {

    private static final List<String> ALTERNATIVES = List.of("allOf", "anyOf", "oneOf");

    /** A limit is needed because a schema may refer to itself. */
    private static final int DEEPEST = 8;

    /** {@code schemas} and all others that may apply to the same value. */
    List<JsonNode> ofSameValue(List<JsonNode> schemas) {
        List<JsonNode> all = new ArrayList<>();
        schemas.forEach(schema -> add(schema, all, 0));
        return all;
    }

    private void add(JsonNode schema, List<JsonNode> all, int depth) {
        if (!schema.isObject() || depth > DEEPEST) {
            return;
        }
        all.add(schema);
        String reference = schema.path("$ref").asText("");
        if (reference.startsWith("#/")) {
            add(root.at(reference.substring(1)), all, depth + 1);
        }
        for (String name : ALTERNATIVES) {
            schema.path(name).forEach(one -> add(one, all, depth + 1));
        }
        add(schema.path("then"), all, depth + 1);
        add(schema.path("else"), all, depth + 1);
    }

    static List<JsonNode> ofKey(String key, List<JsonNode> schemas) {
        List<JsonNode> found = new ArrayList<>();
        for (JsonNode schema : schemas) {
            int before = found.size();
            JsonNode own = schema.path("properties").path(key);
            if (!own.isMissingNode()) {
                found.add(own);
            }
            schema.path("patternProperties").properties().forEach(pattern -> {
                if (Pattern.compile(pattern.getKey()).matcher(key).find()) {
                    found.add(pattern.getValue());
                }
            });
            if (found.size() == before) {
                found.add(schema.path("additionalProperties"));
            }
        }
        return found;
    }

    static List<JsonNode> ofItem(int position, List<JsonNode> schemas) {
        return schemas.stream()
                .map(schema -> {
                    JsonNode own = schema.path("prefixItems").path(position);
                    return own.isMissingNode() ? schema.path("items") : own;
                })
                .toList();
    }
}
