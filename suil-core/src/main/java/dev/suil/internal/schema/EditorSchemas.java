package dev.suil.internal.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ModulesFile;
import java.util.List;
import java.util.Map;

/** The JSON Schemas for editors, by name. */
public final class EditorSchemas {

    /** The names of the schemas, and the files that each is for. */
    private static final Map<String, String> FILES = Map.of(
            "common",
            "data/common.yaml",
            "node",
            Messages.text("EditorSchemas.node"),
            "role",
            Messages.text("EditorSchemas.role"),
            "layer",
            Messages.text("EditorSchemas.layer"),
            "defaults",
            Messages.text("EditorSchemas.moduleData"),
            "module",
            "modules/NAME/module.yaml",
            "requires",
            "modules/NAME/requires.yaml",
            "modules",
            "modules.yaml");

    /** The names of the schemas, in the order that the help lists them. */
    public static final List<String> NAMES =
            List.of("common", "node", "role", "layer", "defaults", "module", "requires", "modules");

    private EditorSchemas() {}

    /** The files that the schema {@code name} is for. */
    public static String files(String name) {
        return FILES.getOrDefault(name, "");
    }

    /**
     * The schema {@code name}.
     *
     * @param name one of {@link #NAMES}
     * @param known the names in the workspace
     * @param types the resource types that a {@code module.yaml} can use
     * @throws IllegalArgumentException if there is no schema with that name
     */
    public static ObjectNode of(String name, KnownNames known, List<TypeRecord> types) {
        ObjectNode schema = switch (name) {
            case "common" -> CommonSchema.of(known);
            case "node" -> LayerSchema.of(List.of("role", "modules", "labels", "deployment"), List.of("role"), known);
            case "role" -> LayerSchema.of(List.of("modules", "labels", "deployment"), List.of(), known);
            case "layer" -> LayerSchema.of(List.of("modules", "deployment"), List.of(), known);
            case "defaults" -> LayerSchema.of(List.of(), List.of(), known);
            case "module" -> ModuleYamlSchema.of(types);
            case "requires" -> requires(known);
            case "modules" -> modulesFile();
            default -> throw new IllegalArgumentException(name);
        };
        ObjectNode whole =
                Json.object("$schema", "https://json-schema.org/draft/2020-12/schema", "title", "suil: " + files(name));
        return whole.setAll(schema);
    }

    private static ObjectNode modulesFile() {
        ObjectNode keys = Json.object();
        ModulesFile.ENTRY_KEYS.forEach(key -> keys.set(key, SchemaParts.scalar()));
        for (String key : List.of("version", "commit")) {
            keys.set(
                    key,
                    Json.of(
                            "{'anyOf': ['?', {'type': 'object', 'additionalProperties': '?'}]}",
                            SchemaParts.scalar(),
                            SchemaParts.scalar()));
        }
        ObjectNode entry = SchemaParts.closed(KeyDescriptions.of("source", keys));
        entry.set(
                "dependentRequired",
                Json.of("{'git': ['version'], 'version': ['git'], 'path': ['git'], 'commit': ['git']}"));
        ObjectNode modules = Json.of(
                """
                {
                  'description': '?',
                  'type': ['object', 'null'],
                  'patternProperties': '?',
                  'additionalProperties': false
                }""",
                Messages.text("EditorSchemas.modules"),
                Json.object(SchemaParts.modulePattern(), unlessNull(entry)));
        ObjectNode repo = SchemaParts.closed(KeyDescriptions.of(
                "source",
                Json.object(
                        "repo",
                        SchemaParts.scalar(),
                        "version",
                        SchemaParts.scalar(),
                        "commit",
                        SchemaParts.scalar(),
                        "modules",
                        SchemaParts.moduleNames(List.of()))));
        repo.set("required", Json.array("repo", "modules"));
        return SchemaParts.closed(
                KeyDescriptions.of("source", Json.object("modules", modules, "repos", SchemaParts.optionalList(repo))));
    }

    private static ObjectNode requires(KnownNames known) {
        ObjectNode names = SchemaParts.moduleNames(known.modules());
        return Json.of("""
                {
                  'type': ['array', 'object', 'null'],
                  'items': '?',
                  'properties': {'all': '?', 'requires': '?'},
                  'additionalProperties': '?'
                }""", names.get("items"), unlessNull(names), unlessNull(names), unlessNull(names));
    }

    private static ObjectNode unlessNull(ObjectNode schema) {
        return Json.of("{'if': {'type': 'null'}, 'else': '?'}", schema);
    }
}
