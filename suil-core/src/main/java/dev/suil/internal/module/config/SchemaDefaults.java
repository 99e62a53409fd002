package dev.suil.internal.module.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.template.KnownKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Fills in missing keys that a schema defines. See {@link ConfigSchema#completed}. */
record SchemaDefaults(Subschemas parts) {

    Map<String, @Nullable Object> completed(Map<String, @Nullable Object> configuration) {
        return completed(configuration, parts.ofSameValue(List.of(parts.root())));
    }

    private Map<String, @Nullable Object> completed(Map<?, ?> map, List<JsonNode> schemas) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            String name = String.valueOf(key);
            values.put(name, completed(value, Subschemas.ofKey(name, schemas)));
        });
        Map<String, @Nullable Object> defaults = new LinkedHashMap<>();
        for (JsonNode schema : schemas) {
            schema.path("properties").properties().forEach(property -> {
                JsonNode value = property.getValue().path("default");
                if (!value.isMissingNode()) {
                    defaults.put(
                            property.getKey(),
                            value.isTextual() ? value.textValue() : JsonTrees.parse(value.toString()));
                } else if (!defaults.containsKey(property.getKey())) {
                    defaults.put(property.getKey(), null);
                }
            });
        }
        return KnownKeys.in(Collections.unmodifiableMap(values), defaults);
    }

    private @Nullable Object completed(@Nullable Object value, List<JsonNode> schemas) {
        List<JsonNode> all = parts.ofSameValue(schemas);
        if (all.isEmpty()) {
            return value;
        } else if (value instanceof Map<?, ?> map) {
            return completed(map, all);
        } else if (value instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(item -> items.add(completed(item, Subschemas.ofItem(items.size(), all))));
            return Collections.unmodifiableList(items);
        }
        return value;
    }
}
