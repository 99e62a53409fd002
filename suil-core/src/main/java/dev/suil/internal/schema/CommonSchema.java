package dev.suil.internal.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.Run;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.phase.PhaseReader;

/** The schema of {@code data/common.yaml}. */
final class CommonSchema {

    private static final String LABEL = "label.NAME";

    private CommonSchema() {}

    static ObjectNode of(KnownNames known) {
        ObjectNode keys = Json.object();
        for (String key : CommonFile.KEYS) {
            keys.set(
                    key,
                    switch (key) {
                        case "deployment" -> SchemaParts.deployment();
                        case "hierarchy" -> hierarchy();
                        case "modules" ->
                            described(
                                    Messages.text("CommonSchema.modules"),
                                    SchemaParts.value(SchemaParts.moduleNames(known.modules())));
                        case "phases" -> phases(known);
                        case "exports" ->
                            described(
                                    Messages.text("CommonSchema.exports"),
                                    Json.of(
                                            "{'type': ['object', 'null'], 'additionalProperties': {'anyOf': ['?', '?']}}",
                                            SchemaParts.scalar(),
                                            Json.of("{'type': 'object', 'required': ['nix'], 'maxProperties': 1}")));
                        case "lookups" ->
                            described(
                                    Messages.text("CommonSchema.lookups"),
                                    Json.of(
                                            "{'enum': ['?', '?', null]}",
                                            Run.Scope.WORKSPACE.word(),
                                            Run.Scope.RUN.word()));
                        case "nix_plan" ->
                            described(Messages.text("CommonSchema.nixPlan"), Json.of("{'type': ['string', 'null']}"));
                        case "environment_label" ->
                            described(
                                    Messages.text("CommonSchema.environmentLabel"),
                                    Json.of("{'type': ['string', 'null'], 'pattern': '?'}", SchemaParts.namePattern()));
                        case "edition" ->
                            described(Messages.text("CommonSchema.edition"), Json.of("{'enum': [1, 2, null]}"));
                        case "secret_syntax" ->
                            described(
                                    Messages.text("CommonSchema.secretSyntax"),
                                    Json.of("{'enum': ['yaml', 'brackets', null]}"));
                        default -> throw new IllegalStateException(key);
                    });
        }
        ObjectNode schema = SchemaParts.closed(keys);
        schema.set("$defs", LayerSchema.definitions());
        return schema;
    }

    private static ObjectNode hierarchy() {
        return described(
                Messages.text("CommonSchema.hierarchy", String.join("}, {", LayerPattern.known())),
                SchemaParts.optionalList(SchemaParts.scalar()));
    }

    private static ObjectNode phases(KnownNames known) {
        ObjectNode keys = Json.object();
        for (String key : PhaseReader.KEYS) {
            keys.set(
                    key,
                    switch (key) {
                        case "name" -> SchemaParts.scalar();
                        case "when" -> condition(known);
                        case "parallel" ->
                            described(Messages.text("CommonSchema.parallel"), numberFrom(1, "^[0-9]{1,6}%?$"));
                        case "max_failures" ->
                            described(Messages.text("CommonSchema.maxFailures"), numberFrom(0, "^[0-9]{1,6}$"));
                        case "before" -> command(Messages.text("CommonSchema.before"), known);
                        case "after" -> command(Messages.text("CommonSchema.after"), known);
                        default -> throw new IllegalStateException(key);
                    });
        }
        ObjectNode phase = SchemaParts.closed(KeyDescriptions.of("phase", keys));
        phase.set("required", Json.array("name"));
        return described(Messages.text("CommonSchema.phases"), SchemaParts.optionalList(phase));
    }

    private static ObjectNode numberFrom(int least, String pattern) {
        return Json.of("{'type': ['integer', 'string', 'null'], 'minimum': '?', 'pattern': '?'}", least, pattern);
    }

    private static ObjectNode command(String description, KnownNames known) {
        ObjectNode on = condition(known);
        on.put("type", "object");
        ObjectNode schema = SchemaParts.closed(Json.object(
                "on",
                described(Messages.text("CommonSchema.on"), on),
                "command",
                described(Messages.text("CommonSchema.command"), SchemaParts.scalar())));
        schema.set("required", Json.array("on", "command"));
        return described(description, schema);
    }

    private static ObjectNode condition(KnownNames known) {
        ObjectNode parts = Json.object();
        for (String part : PhaseReader.CONDITIONS) {
            if (!part.equals(LABEL)) {
                parts.set(
                        part,
                        part.equals("role") && !known.roles().isEmpty()
                                ? Json.of("{'anyOf': [{'enum': '?'}, '?']}", known.roles(), SchemaParts.scalars())
                                : SchemaParts.scalars());
            }
        }
        return described(
                Messages.text("CommonSchema.when"),
                Json.of(
                        """
                        {
                          'type': ['string', 'number', 'boolean', 'object'],
                          'minProperties': 1,
                          'properties': '?',
                          'patternProperties': '?',
                          'additionalProperties': false,
                          'dependentRequired': {'equals': ['field']}
                        }""",
                        KeyDescriptions.of("condition", parts),
                        Json.object(
                                "^" + LABEL.replace(".NAME", "\\..+"),
                                described(Messages.text("CommonSchema.label"), SchemaParts.scalars()))));
    }

    private static ObjectNode described(String description, ObjectNode schema) {
        return schema.put("description", description);
    }
}
