package dev.suil.cli.command;

import dev.suil.WorkspaceSchema;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import java.util.List;
import java.util.Optional;

/** {@code suil schema}: prints JSON Schemas for the files of a workspace. */
final class SchemaCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("SchemaCommand.summary"), Messages.text("SchemaCommand.details"))
                .with(Options.AS_JSON)
                .maybeTaking(
                        "SCHEMA",
                        Messages.text("SchemaCommand.schemaArgument", String.join(", ", WorkspaceSchema.names())))
                .example("suil schema", Messages.text("SchemaCommand.listExample"))
                .example("suil schema role", Messages.text("SchemaCommand.roleExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Optional<String> name = invocation.argument(0);
        if (name.isEmpty() && invocation.json()) {
            invocation.printObject(json -> {
                json.writeArrayFieldStart("schemas");
                for (String known : WorkspaceSchema.names()) {
                    json.writeStartObject();
                    json.writeStringField("name", known);
                    json.writeStringField("files", WorkspaceSchema.named(known).files());
                    json.writeEndObject();
                }
                json.writeEndArray();
            });
        } else if (name.isEmpty()) {
            invocation
                    .text()
                    .print(Columns.of(WorkspaceSchema.names().stream()
                            .map(known ->
                                    List.of(known, WorkspaceSchema.named(known).files()))
                            .toList()));
        } else {
            WorkspaceSchema schema = WorkspaceSchema.named(name.get());
            boolean inWorkspace = CommonFile.existsIn(invocation.workspace());
            invocation.print(inWorkspace ? out -> schema.write(invocation.open(), out) : schema::write);
        }
        return ExitCode.OK;
    }
}
