package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.Explanation;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.data.KeyPath;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.text.ExplanationText;
import java.util.List;

/** {@code suil explain}: shows where a value came from. */
final class ExplainCommand implements Subcommand {

    private static final String ALL_LAYERS = "--all-layers";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ExplainCommand.summary"), Messages.text("ExplainCommand.details"))
                .with(RunOptions.ALL)
                .with(Option.flag(ALL_LAYERS, Messages.text("ExplainCommand.allLayersOption")), Options.AS_JSON)
                .taking("PATH", Messages.text("ExplainCommand.pathArgument"))
                .example("suil explain --node web-01.example.com nginx.port", Messages.text("ExplainCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        Run run = RunOptions.of(invocation);
        KeyPath path = Paths.parse(invocation.argument(0).orElseThrow());
        OpenWorkspace workspace = invocation.nix(run).inAnyOrder();
        Explanation explanations = workspace.explain(run, path);
        boolean allLayers = invocation.has(ALL_LAYERS);
        if (explanations.origins().isEmpty()) {
            SuilException.throwIfAny(explanations.problems());
        }
        Directory directory = WorkspaceFacade.preview(workspace, run, path);
        invocation.warn(directory.warnings());
        if (!explanations.origins().isEmpty()
                && explanations.origins().values().stream().allMatch(List::isEmpty)
                && !allLayers) {
            throw CommandException.usage(
                    Messages.text("ExplainCommand.noValue", path), Paths.hint(directory.nodes(), path));
        }
        if (invocation.json()) {
            invocation.print((allLayers ? explanations.withAllLayers() : explanations)::write);
        } else {
            invocation.page(
                    new ExplanationText(invocation.colours(), allLayers, invocation.verbosity() > 0, invocation.width())
                            .of(explanations));
        }
        return invocation.end(explanations.problems());
    }
}
