package dev.suil.cli.command;

import dev.suil.OpenWorkspace;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.EvaluatedExports;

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
        EvaluatedExports exports = invocation
                .argument(0)
                .map(name -> EvaluatedExports.of(workspace, name))
                .orElseGet(() -> EvaluatedExports.of(workspace));
        invocation.print(exports::write);
        return ExitCode.OK;
    }
}
