package dev.suil.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.data.Value;
import dev.suil.internal.export.Exports;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.problem.Suggest;
import dev.suil.internal.text.Messages;
import dev.suil.ssh.internal.nix.NixEvaluation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code suil export}: prints the results of the workspace's exports. */
final class ExportCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ExportCommand.summary"), Messages.text("ExportCommand.details"))
                .with(Options.AS_JSON)
                .maybeTaking("EXPORT", Messages.text("ExportCommand.exportArgument"))
                .example("suil export addresses", Messages.text("ExportCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        OpenWorkspace workspace = invocation.open();
        Optional<String> name = invocation.argument(0);
        Map<String, Value> exports =
                name.map(only -> Map.of(only, named(workspace, only))).orElseGet(workspace::exports);
        Directory directory =
                ModuleSchemas.typed(workspace, workspace.resolve(Run.all().scope(Run.Scope.WORKSPACE)));
        ObjectNode results = Exports.evaluate(directory, exports);
        results.setAll(NixEvaluation.exports(workspace.root(), directory, exports));
        invocation.print(out -> JsonOutput.document(out, name.isPresent() ? results.get(name.get()) : results));
        return ExitCode.OK;
    }

    private static Value named(OpenWorkspace workspace, String name) {
        return Optional.ofNullable(workspace.exports().get(name))
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("ExportCommand.unknownExport", name),
                        Suggest.hint(name, List.copyOf(workspace.exports().keySet()))));
    }
}
