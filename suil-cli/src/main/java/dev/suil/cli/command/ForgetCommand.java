package dev.suil.cli.command;

import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.report.Diffs;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** {@code suil forget}: makes hosts stop tracking leftovers, and leaves these in place. */
final class ForgetCommand implements Subcommand {

    private static final String DRY_RUN = "--dry-run";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ForgetCommand.summary"), Messages.text("ForgetCommand.details"))
                .takingAll("LEFTOVER", Messages.text("ForgetCommand.argument"))
                .with(RunOptions.ALL)
                .with(Option.flag(DRY_RUN, Messages.text("ForgetCommand.dryRunOption")))
                .with(HostCommands.OPTIONS)
                .example("suil forget --role web 'file /srv/old/*'", Messages.text("ForgetCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        List<String> names = invocation.arguments().positionals();
        Set<String> unmatched = new LinkedHashSet<>(names);
        unmatched.removeIf(name -> name.contains("*")); // a pattern may match nothing
        RunListener shown =
                HostCommands.listener(invocation, HostCommands.text(invocation, invocation.out(), false, Diffs.NONE));
        RunResult result = HostCommands.runWithListener(
                invocation,
                RunOptions.of(invocation),
                HostCommands.settings(invocation).withDryRun(invocation.has(DRY_RUN)),
                event -> {
                    if (event instanceof Events.LeftoverFound found) {
                        unmatched.removeIf(found.leftover()::matches);
                    }
                    shown.on(event);
                },
                (hosts, listener) -> hosts.forget(names, listener));
        SuilException.throwIfAny(result.problems());
        if (result.ok() && !unmatched.isEmpty()) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("ForgetCommand.noSuchLeftover", String.join("', '", unmatched)),
                    Messages.text("ForgetCommand.noSuchLeftoverHint"));
        }
        return HostCommands.exitCode(result);
    }
}
