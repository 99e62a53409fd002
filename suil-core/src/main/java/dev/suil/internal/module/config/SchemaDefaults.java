package dev.suil.internal.module.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.template.TemplateValues;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.internal.template.value.MarkedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts a configuration to the values of templates, with what its schema adds: defaults, and the types of words and
 * numbers that came as strings. See {@link ConfigSchema#completed}.
 *
 * @param defaults the {@code default} of each subschema that has one, as it is written
 */
record SchemaDefaults(Subschemas parts, Map<JsonNode, Value> defaults, TemplateValues values) {

    /** The defaults in {@code written}, whose JSON form is {@code tree}. */
    static Map<JsonNode, Value> find(Value written, JsonNode tree) {
        Map<JsonNode, Value> found = new IdentityHashMap<>();
        find(written, tree, found);
        return found;
    }

    private static void find(Value written, JsonNode tree, Map<JsonNode, Value> found) {
        if (written instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                find(mapping.entries().value(i), tree.path(mapping.entries().key(i)), found);
            }
            Optional.ofNullable(mapping.entries().get("default")).ifPresent(value -> found.put(tree, value));
        } else if (written instanceof Sequence list) {
            for (int i = 0; i < list.items().size(); i++) {
                find(list.items().get(i), tree.path(i), found);
            }
        }
    }

    Map<String, @Nullable Object> completed(Mapping configuration) {
        return completed(configuration, parts.ofSameValue(List.of(parts.root())));
    }

    private Map<String, @Nullable Object> completed(Mapping mapping, List<JsonNode> schemas) {
        Map<String, @Nullable Object> present = new LinkedHashMap<>();
        for (int i = 0; i < mapping.entries().size(); i++) {
            String name = mapping.entries().key(i);
            present.put(name, value(mapping.entries().value(i), Subschemas.ofKey(name, schemas)));
        }
        Map<String, @Nullable Object> known = new LinkedHashMap<>();
        for (JsonNode schema : schemas) {
            schema.path("properties").properties().forEach(property -> {
                Value value = defaults.get(property.getValue());
                if (value != null || !known.containsKey(property.getKey())) {
                    known.put(property.getKey(), value == null ? null : values.of(value));
                }
            });
        }
        return KnownKeys.in(Collections.unmodifiableMap(present), known);
    }

    private @Nullable Object value(Value value, List<JsonNode> schemas) {
        List<JsonNode> all = parts.ofSameValue(schemas);
        if (all.isEmpty()) {
            return values.of(value);
        } else if (value instanceof Mapping mapping) {
            return completed(mapping, all);
        } else if (value instanceof Sequence list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.items()
                    .forEach(item -> items.add(TemplateValues.item(value(item, Subschemas.ofItem(items.size(), all)))));
            return Collections.unmodifiableList(items);
        } else if (value instanceof Scalar text && !text.word()) {
            Scalar typed = ConfigSchema.typed(text, all);
            return typed.type() == Scalar.Type.BOOLEAN && text.type() == Scalar.Type.TEXT
                    ? new MarkedText.Word(text.text(), typed.isTrue(), false)
                    : values.of(typed);
        }
        return values.of(value);
    }
}
