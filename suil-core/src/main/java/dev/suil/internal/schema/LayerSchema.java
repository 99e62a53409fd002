package dev.suil.internal.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Names;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The schema for data files: node and role files, other layers, and a module's own defaults. */
final class LayerSchema {

    private LayerSchema() {}

    /**
     * The schema of a layer.
     *
     * @param own the keys in {@link Names#RESERVED} that it can have
     * @param required the keys that it must have
     */
    static ObjectNode of(List<String> own, List<String> required, KnownNames known) {
        ObjectNode keys = Json.object();
        for (String key : Names.RESERVED) {
            if (own.contains(key)) {
                keys.set(key, own(key, known));
            }
        }
        KeyDescriptions.of("layer", keys);
        ObjectNode definitions = definitions();
        for (String module : known.modules()) {
            JsonNode schema = known.schemas().get(module);
            ObjectNode configuration = configuration();
            if (schema != null) {
                String name = "module." + module;
                definitions.set(name, new PartialSchema(schema, "#/$defs/" + name).schema());
                configuration = Json.object("$ref", "#/$defs/" + name);
            }
            if (schema == null || !schema.has("description")) {
                configuration.put("description", Messages.text("LayerSchema.module", module));
            }
            keys.set(module, configuration);
        }
        ObjectNode schema = Json.object("type", List.of("object", "null"), "properties", keys);
        if (!required.isEmpty()) {
            schema.set("required", Json.array(required.toArray()));
            schema.put("type", "object");
        }
        if (!known.complete()) {
            schema.set("patternProperties", Json.object(SchemaParts.modulePattern(), configuration()));
        }
        schema.put("additionalProperties", false);
        schema.set("$defs", definitions);
        return schema;
    }

    /** The definitions for data. An editor does not see the tag of a reference, only a string with a path in braces. */
    static ObjectNode definitions() {
        return SchemaParts.definitions("\\{.+\\}");
    }

    private static ObjectNode configuration() {
        return SchemaParts.value(Json.object("type", "object"));
    }

    private static ObjectNode own(String key, KnownNames known) {
        return switch (key) {
            case "role" ->
                known.roles().isEmpty()
                        ? SchemaParts.name(SchemaParts.namePattern(), List.of())
                        : Json.object("enum", known.roles());
            case "modules" -> SchemaParts.value(SchemaParts.moduleNames(known.modules()));
            case "labels" -> SchemaParts.value(Json.of("""
                        {
                          'type': 'object',
                          'propertyNames': {'pattern': '?'},
                          'additionalProperties': {
                        'type': ['string', 'number', 'boolean', 'null', 'array'],
                        'items': {'type': ['string', 'number', 'boolean']}
                      }
                        }""", SchemaParts.namePattern()));
            case "deployment" -> SchemaParts.deployment();
            default -> throw new IllegalStateException(key);
        };
    }

    /**
     * Converts the schema of a whole configuration to one for the part in a single layer. Required keys and further
     * list items may be in another layer, and each value may be null, a lookup or a secret. The new schema never
     * rejects a layer if the merged configuration could be valid.
     *
     * @param whole the schema
     * @param home the position of the new schema in its document, as a JSON pointer that starts with {@code #}
     */
    private record PartialSchema(JsonNode whole, String home) {

        /** The keywords whose value is a schema. */
        private static final Set<String> ONE = Set.of("additionalProperties", "propertyNames");

        private static final Set<String> LISTS = Set.of("allOf", "anyOf");
        private static final Set<String> MAPS = Set.of("properties", "patternProperties", "$defs", "definitions");
        /** The keywords that are copied: limits for a single value, and descriptions. */
        private static final Set<String> KEPT = Set.of("""
                enum const minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxLength pattern format
                title description default examples deprecated $comment""".split("\\s"));

        /** The keywords with exact values. They are left out for booleans, because a word can be written instead. */
        private static final Set<String> EXACT = Set.of("enum", "const");

        /** The keywords about the content of a string, which the name of a secret's variable need not fulfil. */
        private static final Set<String> OF_CONTENT = Set.of("pattern", "minLength", "maxLength", "format");

        /** The new schema. */
        JsonNode schema() {
            return subschema(whole);
        }

        private JsonNode subschema(JsonNode schema) {
            if (!(schema instanceof ObjectNode object)) {
                return schema;
            }
            ObjectNode body = Json.object();
            ObjectNode described = Json.object();
            for (Map.Entry<String, JsonNode> keyword : object.properties()) {
                String name = keyword.getKey();
                JsonNode value = keyword.getValue();
                if (MAPS.contains(name) && value instanceof ObjectNode schemas) {
                    ObjectNode mapped = body.putObject(name);
                    schemas.properties().forEach(entry -> mapped.set(entry.getKey(), subschema(entry.getValue())));
                } else if (LISTS.contains(name)) {
                    body.set(name, all(value));
                } else if (name.equals("oneOf") && !object.has("anyOf")) {
                    // The converted alternatives are less strict, so more than one can match.
                    body.set("anyOf", all(value));
                } else if (name.equals("items") && !object.has("prefixItems") || ONE.contains(name)) {
                    body.set(name, subschema(value));
                } else if (name.equals("$ref")) {
                    reference(value.asText(), body);
                } else if (name.equals("type")) {
                    type(value, body);
                } else if (KEPT.contains(name) && !(EXACT.contains(name) && isBoolean(object.path("type")))) {
                    body.set(name, value);
                    if (name.equals("description") || name.equals("title")) {
                        described.set(name, value);
                    }
                }
            }
            ObjectNode tolerant = SchemaParts.value(body);
            if (OF_CONTENT.stream().anyMatch(object::has)) {
                // An editor sees !ENV NAME as the string NAME.
                tolerant.set(
                        "if",
                        Json.of(
                                "{'if': {'type': 'string', 'pattern': '^[A-Z_][A-Z0-9_]*$'}, 'else': '?'}",
                                tolerant.get("if")));
            }
            return tolerant.setAll(described);
        }

        private ArrayNode all(JsonNode schemas) {
            ArrayNode all = Json.array();
            schemas.forEach(schema -> all.add(subschema(schema)));
            return all;
        }

        /** If a boolean is required, suil also accepts words such as {@code yes} and {@code no}. */
        private static void type(JsonNode type, ObjectNode body) {
            if (!isBoolean(type)) {
                body.set("type", type);
            } else if (type.isTextual()) {
                body.setAll(SchemaParts.booleanOrWord());
            } else {
                ArrayNode types = Json.array("string");
                type.forEach(one -> {
                    if (!one.asText().equals("string")) {
                        types.add(one);
                    }
                });
                body.set("type", types);
            }
        }

        private static boolean isBoolean(JsonNode type) {
            for (JsonNode one : type) {
                if (one.asText().equals("boolean")) {
                    return true;
                }
            }
            return type.asText().equals("boolean");
        }

        private void reference(String target, ObjectNode body) {
            if (target.equals("#")) {
                body.put("$ref", home);
            } else if (target.startsWith("#/")) {
                String moved = moved(target.substring(2));
                if (moved != null) {
                    body.put("$ref", moved);
                }
            }
        }

        /** The new position of the subschema at {@code pointer}; null if it was left out. */
        private @Nullable String moved(String pointer) {
            StringBuilder moved = new StringBuilder(home);
            Iterator<String> tokens = Arrays.asList(pointer.split("/", -1)).iterator();
            JsonNode at = whole;
            while (tokens.hasNext()) {
                String keyword = tokens.next();
                boolean more = MAPS.contains(keyword) || LISTS.contains(keyword);
                if (!more && !ONE.contains(keyword) && !(keyword.equals("items") && !at.has("prefixItems"))) {
                    return null;
                }
                moved.append("/else/").append(keyword);
                at = at.path(keyword);
                if (more) {
                    if (!tokens.hasNext()) {
                        return null;
                    }
                    String token = tokens.next();
                    moved.append('/').append(token);
                    String name = token.replace("~1", "/").replace("~0", "~");
                    at = at.isArray() && name.matches("[0-9]{1,6}") ? at.path(Integer.parseInt(name)) : at.path(name);
                }
                if (!at.isObject()) {
                    return null;
                }
            }
            return moved.toString();
        }
    }
}
