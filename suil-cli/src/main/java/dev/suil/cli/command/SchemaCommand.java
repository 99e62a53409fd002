package dev.suil.cli.command;

import dev.suil.OpenWorkspace;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.module.config.TypeRecord;
import dev.suil.internal.problem.Suggest;
import dev.suil.internal.schema.EditorSchemas;
import dev.suil.internal.schema.KnownNames;
import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** {@code suil schema}: prints JSON Schemas for the files of a workspace. */
final class SchemaCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("SchemaCommand.summary"), Messages.text("SchemaCommand.details"))
                .with(Options.AS_JSON)
                .maybeTaking(
                        "SCHEMA", Messages.text("SchemaCommand.schemaArgument", String.join(", ", EditorSchemas.NAMES)))
                .example("suil schema", Messages.text("SchemaCommand.listExample"))
                .example("suil schema role", Messages.text("SchemaCommand.roleExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Optional<String> name = invocation.argument(0);
        if (name.isEmpty() && invocation.json()) {
            invocation.print(out -> JsonOutput.document(out, json -> {
                json.writeStartObject();
                json.writeArrayFieldStart("schemas");
                for (String known : EditorSchemas.NAMES) {
                    json.writeStartObject();
                    json.writeStringField("name", known);
                    json.writeStringField("files", EditorSchemas.files(known));
                    json.writeEndObject();
                }
                json.writeEndArray();
                json.writeEndObject();
            }));
        } else if (name.isEmpty()) {
            invocation
                    .text()
                    .print(Columns.of(EditorSchemas.NAMES.stream()
                            .map(known -> List.of(known, EditorSchemas.files(known)))
                            .toList()));
        } else if (EditorSchemas.NAMES.contains(name.get())) {
            invocation.print(out ->
                    JsonOutput.document(out, EditorSchemas.of(name.get(), known(invocation), TypeRecord.installed())));
        } else {
            throw CommandException.usage(
                    Messages.text("SchemaCommand.noSchema", name.get()), Suggest.hint(name.get(), EditorSchemas.NAMES));
        }
        return ExitCode.OK;
    }

    private static KnownNames known(Invocation invocation) {
        if (!Files.isRegularFile(invocation.workspace().resolve(CommonFile.FILE))) {
            return KnownNames.NONE;
        }
        OpenWorkspace workspace = invocation.open();
        List<String> modules = List.copyOf(workspace.moduleNames());
        return new KnownNames(workspace.roles(), modules, ModuleSchemas.read(workspace, modules), true);
    }
}
