package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.render.Columns;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.GitModules;
import java.util.List;

/** {@code suil install}: clones the modules from Git repositories. */
final class InstallCommand implements Subcommand {

    private static final String PIN = "--pin";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("InstallCommand.summary"), Messages.text("InstallCommand.details"))
                .with(Option.flag(PIN, Messages.text("InstallCommand.pinOption")), Options.AS_JSON)
                .example("suil install", Messages.text("InstallCommand.example"))
                .example("suil install --pin", Messages.text("InstallCommand.pinExample"));
    }

    @Override
    public int run(Invocation invocation) {
        GitModules modules = GitModules.of(invocation.workspace())
                .withCache(invocation.settings().cache())
                .withEnvironment(invocation.context().env());
        GitModules.Result installation = invocation.has(PIN) ? modules.pinAndInstall() : modules.install();
        if (invocation.json()) {
            invocation.print(installation::write);
        } else {
            show(installation, invocation);
        }
        return GitProblems.exitCode(installation.problems());
    }

    private static void show(GitModules.Result installation, Invocation invocation) {
        if (installation.modules().isEmpty() && installation.problems().isEmpty()) {
            invocation.text().println(Messages.text("InstallCommand.noGitModules"));
        }
        invocation
                .text()
                .print(Columns.of(installation.modules().stream()
                        .map(module -> List.of(
                                String.valueOf(module.get("name")),
                                String.valueOf(module.get("version")),
                                String.valueOf(module.get("commit")).substring(0, 12),
                                Boolean.TRUE.equals(module.get("fresh"))
                                        ? "installed"
                                        : Messages.text("InstallCommand.alreadyInstalled")))
                        .toList()));
        GitProblems.report(installation.problems(), invocation);
        invocation.warn(installation.warnings());
    }
}
