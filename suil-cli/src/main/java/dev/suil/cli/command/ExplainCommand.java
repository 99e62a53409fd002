package dev.suil.cli.command;

import dev.suil.OpenWorkspace;
import dev.suil.OpenWorkspace.Explanations;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.WorkspaceJson;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.data.KeyPath;
import dev.suil.internal.resolve.provenance.NodeExplanation;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.text.ExplanationText;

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
        Explanations explanations = workspace.explain(run, path);
        boolean allLayers = invocation.has(ALL_LAYERS);
        if (explanations.list().isEmpty()) {
            SuilException.throwIfAny(explanations.problems());
        } else if (explanations.list().stream().allMatch(NodeExplanation::isEmpty) && !allLayers) {
            throw CommandException.usage(
                    Messages.text("ExplainCommand.noValue", path),
                    Paths.hint(workspace.resolveForReading(run, path).nodes(), path));
        }
        if (invocation.json()) {
            invocation.print(out -> WorkspaceJson.explanations(explanations, allLayers, out));
        } else {
            invocation.page(
                    new ExplanationText(invocation.colours(), allLayers, invocation.verbosity() > 0, invocation.width())
                            .of(explanations.list()));
        }
        return invocation.end(explanations.problems());
    }
}
