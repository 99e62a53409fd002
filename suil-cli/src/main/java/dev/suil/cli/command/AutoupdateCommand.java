package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.render.Columns;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.GitModules;
import java.util.List;

/** {@code suil autoupdate}: updates the modules from Git repositories to their newest versions. */
final class AutoupdateCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("AutoupdateCommand.summary"), Messages.text("AutoupdateCommand.details"))
                .with(Options.AS_JSON)
                .example("suil autoupdate", Messages.text("AutoupdateCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        GitModules.Result update = GitModules.of(invocation.workspace())
                .withEnvironment(invocation.context().env())
                .update();
        if (invocation.json()) {
            invocation.print(update::write);
            return GitProblems.exitCode(update.problems());
        }
        invocation
                .text()
                .print(Columns.of(update.modules().stream()
                        .map(moved -> List.of(
                                String.valueOf(moved.get("name")), moved.get("from") + " -> " + moved.get("to")))
                        .toList()));
        if (update.modules().isEmpty() && update.problems().isEmpty()) {
            invocation.text().println(Messages.text("AutoupdateCommand.upToDate"));
        } else if (update.problems().isEmpty()) {
            invocation.err().println(Messages.text("AutoupdateCommand.installHint"));
        }
        GitProblems.report(update.problems(), invocation);
        return GitProblems.exitCode(update.problems());
    }
}
