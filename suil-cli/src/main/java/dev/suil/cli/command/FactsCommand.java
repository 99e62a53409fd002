package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.render.Columns;
import dev.suil.data.KeyPath;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.report.Diffs;
import java.util.ArrayList;
import java.util.List;

/** {@code suil facts}: reads the facts of every node in a run and changes nothing on the nodes. */
final class FactsCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("FactsCommand.summary"), Messages.text("FactsCommand.details"))
                .with(RunOptions.ALL)
                .with(HostCommands.OPTIONS)
                .example("suil facts --role web", Messages.text("FactsCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        Run run = RunOptions.of(invocation);
        RunResult result = HostCommands.run(invocation, run, HostCommands.settings(invocation), true, Diffs.NONE);
        if (!invocation.json() && invocation.verbosity() >= 0) {
            invocation
                    .text()
                    .print(systems(WorkspaceFacade.layered(invocation.open())
                            .resolveForReading(run, KeyPath.of("deployment"))));
        }
        SuilException.throwIfAny(result.problems());
        return HostCommands.exitCode(result);
    }

    private static String systems(Directory directory) {
        List<List<String>> rows = new ArrayList<>();
        for (Node node : directory.nodes()) {
            OsFacts os = node.os().orElse(null);
            rows.add(
                    os == null ? List.of(node.name(), Messages.text("PackageUpgrades.unknown")) : row(node.name(), os));
        }
        return Columns.of(rows);
    }

    private static List<String> row(String node, OsFacts os) {
        List<String> row = new ArrayList<>(List.of(node));
        row.addAll(os.asMap().values());
        return row;
    }
}
