package dev.suil.internal.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * The names in a workspace, for the schemas of its files.
 *
 * @param roles the names of its roles
 * @param modules the names of its modules, including those that have only data
 * @param schemas the JSON Schemas of configurations, by module
 * @param complete whether these modules are the only keys that a layer may have
 */
public record KnownNames(List<String> roles, List<String> modules, Map<String, JsonNode> schemas, boolean complete) {

    /** Used without a workspace. The resulting schemas work for any workspace. */
    public static final KnownNames NONE = new KnownNames(List.of(), List.of(), Map.of(), false);

    public KnownNames {
        roles = List.copyOf(roles);
        modules = List.copyOf(modules);
        schemas = Map.copyOf(schemas);
    }
}
