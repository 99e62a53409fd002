package dev.suil.internal.schema;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.module.yaml.ModuleKeys;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Command;
import dev.suil.resource.Mode;
import java.util.List;
import java.util.Map;

/** The schema for a {@code module.yaml}, covering the available resource types. */
final class ModuleYamlSchema {

    /** Finds a template in a string. Such a string is valid, because its value is known only after rendering. */
    private static final String TEMPLATE = "\\{[{%#]";

    /** Octal digits, or letters as for chmod. */
    private static final String MODE = "^((0o?)?[0-7]{0,4}|[ugoa]*[-+=][rwxXst]*(,[ugoa]*[-+=][rwxXst]*)*)$";

    /** A reference, because a group contains items too. */
    private static final ObjectNode ITEM = Json.object("$ref", "#/$defs/item");

    private ModuleYamlSchema() {}

    static ObjectNode of(List<TypeRecord> types) {
        ObjectNode keys = Json.object();
        for (String key : ModuleKeys.FILE) {
            keys.set(
                    key,
                    switch (key) {
                        case "description" -> Json.object("description", Messages.text("ModuleYamlSchema.description"));
                        case "supports" -> supports();
                        case "templates" ->
                            Json.object(
                                    "description",
                                    Messages.text("ModuleYamlSchema.templates"),
                                    "enum",
                                    List.of("jinja"));
                        case "facts" -> Json.of("""
                                    {
                                      'description': '?',
                                      'type': ['object', 'null'],
                                      'additionalProperties': '?'
                                    }""", Messages.text("ModuleYamlSchema.facts"), fact());
                        case "vars" -> Json.of("""
                                    {
                                      'description': '?',
                                      'type': ['object', 'null']
                                    }""", Messages.text("ModuleYamlSchema.vars"));
                        case "resources" -> SchemaParts.optionalList(ITEM);
                        case "handlers" ->
                            Json.object("type", List.of("object", "null"), "additionalProperties", handler());
                        case "defer_handlers" -> SchemaParts.yesOrNo();
                        case "handler_order" -> SchemaParts.optionalList(SchemaParts.scalar());
                        default -> throw new IllegalStateException(key);
                    });
        }
        ObjectNode schema = SchemaParts.closed(KeyDescriptions.of("module", keys));
        ObjectNode definitions = SchemaParts.definitions();
        definitions.set("item", item(types));
        schema.set("$defs", definitions);
        return schema;
    }

    private static ObjectNode supports() {
        ObjectNode keys = Json.object();
        for (String key : ModuleKeys.SUPPORTS) {
            keys.set(key, key.equals("others") ? Json.object("enum", ModuleKeys.OTHERS) : SchemaParts.scalars());
        }
        ObjectNode mapping = SchemaParts.closed(KeyDescriptions.of("supports", keys));
        mapping.set("required", Json.array("systems"));
        return Json.of(
                "{'description': '?', 'anyOf': ['?', '?']}",
                Messages.text("ModuleYamlSchema.supports"),
                SchemaParts.scalars(),
                mapping);
    }

    /** The schema of an item. An item with the key of a type has the fields of that type and no others. */
    private static ObjectNode item(List<TypeRecord> types) {
        ObjectNode names = Json.object();
        ArrayNode one = Json.array();
        ArrayNode each = Json.array();
        for (TypeRecord type : types) {
            // An editor shows the first description that it finds, and 'group' is also a field of other types.
            names.set(
                    type.name(), isField(type, types) ? Json.object() : Json.object("description", type.description()));
            one.add(Json.object("required", List.of(type.name())));
            each.add(Json.object("if", isOf(type, types), "then", ofType(type)));
        }
        names.set(ModuleKeys.ITEMS, Json.object("description", Messages.text("ModuleYamlSchema.group")));
        common(names);
        ObjectNode group = Json.object("required", List.of(ModuleKeys.ITEMS));
        one.add(group);
        ObjectNode none = SchemaParts.closed(names);
        none.set("anyOf", one);
        each.add(Json.object("if", Json.object("not", Json.object("anyOf", one)), "then", none));
        each.add(Json.object("if", group, "then", group()));
        return Json.object("type", "object", "properties", names, "allOf", each);
    }

    /**
     * Matches items of {@code type}. Its key can also be a field of another type. For example, a {@code directory}
     * resource has a {@code group} field.
     */
    private static ObjectNode isOf(TypeRecord type, List<TypeRecord> types) {
        ObjectNode is = Json.object("required", List.of(type.name()));
        ArrayNode others = Json.array();
        for (TypeRecord other : types) {
            if (isField(type, List.of(other))) {
                others.add(Json.object("required", List.of(other.name())));
            }
        }
        others.add(Json.object("required", List.of(ModuleKeys.ITEMS)));
        is.set("not", Json.object("anyOf", others));
        return is;
    }

    private static boolean isField(TypeRecord type, List<TypeRecord> others) {
        return others.stream()
                .anyMatch(other -> other != type
                        && other.fields().stream()
                                .anyMatch(field -> field.name().equals(type.name())));
    }

    private static ObjectNode group() {
        ObjectNode fields = Json.object(ModuleKeys.ITEMS, SchemaParts.optionalList(ITEM));
        ModuleKeys.GROUP.forEach(field -> fields.set(field.name(), described(field.description(), of(field.type()))));
        fields.set(
                ModuleKeys.VARS,
                Json.of(
                        "{'description': '?', 'type': ['object', 'null']}",
                        Messages.text("ModuleYamlSchema.groupVars")));
        common(fields);
        return SchemaParts.closed(fields);
    }

    private static ObjectNode ofType(TypeRecord type) {
        ObjectNode fields = Json.object();
        ArrayNode required = Json.array(type.name());
        fields.set(type.name(), SchemaParts.scalars().put("description", type.description()));
        for (RecordField field : type.fields()) {
            fields.set(
                    field.name(),
                    field.isCondition()
                            ? expression(field.description())
                            : described(field.description(), of(field.type())));
            if (field.isRequired()) {
                required.add(field.name());
            }
        }
        common(fields);
        ObjectNode schema = SchemaParts.closed(fields);
        schema.set("required", required);
        return schema;
    }

    private static void common(ObjectNode fields) {
        for (String key : ModuleKeys.ITEM) {
            fields.set(
                    key,
                    switch (key) {
                        case "each" ->
                            Json.object(
                                    "description",
                                    Messages.text("ModuleYamlSchema.each"),
                                    "type",
                                    List.of("string", "number", "boolean", "array", "object"));
                        case "when" -> when();
                        case "notify" -> described(Messages.text("ModuleYamlSchema.notify"), SchemaParts.scalars());
                        case "as" -> described(Messages.text("ModuleYamlSchema.as"), SchemaParts.scalar());
                        case "optional" ->
                            described(Messages.text("ModuleYamlSchema.optional"), orTemplate(SchemaParts.yesOrNo()));
                        default -> throw new IllegalStateException(key);
                    });
        }
        fields.putIfAbsent("once", described(Messages.text("ModuleYamlSchema.once"), of(Boolean.class)));
        fields.putIfAbsent("retries", described(Messages.text("ModuleYamlSchema.retries"), of(Long.class)));
        fields.putIfAbsent("delay", described(Messages.text("ModuleYamlSchema.delay"), of(Long.class)));
        fields.putIfAbsent("title", described(Messages.text("ModuleYamlSchema.title"), of(String.class)));
    }

    private static ObjectNode when() {
        return Json.object(
                "description",
                Messages.text("ModuleYamlSchema.when"),
                "type",
                List.of("string", "number", "boolean", "array"));
    }

    private static ObjectNode expression(String description) {
        return Json.object("description", description, "type", List.of("string", "number", "boolean"));
    }

    private static ObjectNode described(String description, ObjectNode schema) {
        return SchemaParts.value(schema).put("description", description);
    }

    private static ObjectNode of(Class<?> type) {
        if (type == List.class || type == Command.class) {
            return SchemaParts.scalars();
        } else if (type == Map.class) {
            return variables();
        } else if (type == Boolean.class || type == boolean.class) {
            return orTemplate(SchemaParts.yesOrNo());
        } else if (type == Long.class || type == long.class) {
            return orTemplate(Json.object("type", List.of("integer", "string"), "pattern", "^(-?[0-9]{1,18})?$"));
        } else if (type == Mode.class) {
            return orTemplate(Json.object("type", List.of("integer", "string"), "pattern", MODE));
        }
        return SchemaParts.scalar();
    }

    /** A mapping of names to values, or lines of {@code NAME=value}. */
    private static ObjectNode variables() {
        return Json.of(
                "{'anyOf': [{'type': 'object', 'additionalProperties': '?'}, '?']}",
                SchemaParts.scalar(),
                SchemaParts.scalars());
    }

    private static ObjectNode orTemplate(ObjectNode schema) {
        return Json.of("{'anyOf': ['?', {'type': 'string', 'pattern': '?'}]}", schema, TEMPLATE);
    }

    private static ObjectNode fact() {
        ArrayNode one = Json.array();
        for (Map.Entry<String, String> kind : ModuleKeys.FACTS.entrySet()) {
            ObjectNode keys = Json.object(kind.getKey(), described(kind.getValue(), SchemaParts.scalars()));
            if (kind.getKey().equals("command")) {
                keys.set("output", Json.object("enum", ModuleKeys.OUTPUTS));
                keys.set("secret", Json.object("type", List.of("boolean", "string")));
            }
            keys.set("required", Json.object("type", List.of("boolean", "string")));
            ObjectNode fact = SchemaParts.closed(KeyDescriptions.of("fact", keys));
            fact.set("required", Json.array(kind.getKey()));
            one.add(fact);
        }
        return Json.object("anyOf", one);
    }

    private static ObjectNode handler() {
        ObjectNode keys = Json.object();
        for (String key : ModuleKeys.HANDLER) {
            keys.set(
                    key,
                    switch (key) {
                        case "command" -> SchemaParts.scalars();
                        case "environment" -> SchemaParts.value(variables());
                        case "when" -> when();
                        case "go_back" -> of(Boolean.class);
                        default -> SchemaParts.value(SchemaParts.scalar());
                    });
        }
        ObjectNode schema = SchemaParts.closed(KeyDescriptions.of("handler", keys));
        schema.set("required", Json.array("command"));
        return schema;
    }
}
