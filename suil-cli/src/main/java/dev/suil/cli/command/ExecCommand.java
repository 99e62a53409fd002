package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.render.ExecText;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Sh;
import dev.suil.ssh.RunSettings;
import java.util.List;
import java.util.stream.Collectors;

/** {@code suil exec}: runs a command on every node in a run. */
final class ExecCommand implements Subcommand {

    private static final String AS = "--as";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ExecCommand.summary"), Messages.text("ExecCommand.details"))
                .takingAll("COMMAND", Messages.text("ExecCommand.command"))
                .with(RunOptions.ALL)
                .with(Option.value(AS, "USER", Messages.text("ExecCommand.asOption")))
                .with(HostCommands.OPTIONS)
                .example("suil exec --role web uptime", Messages.text("ExecCommand.roleExample"))
                .example(
                        "suil exec --all --as nobody -- test -r /etc/passwd",
                        Messages.text("ExecCommand.argumentsExample"))
                .example("suil exec --all 'df -P / | tail -n 1'", Messages.text("ExecCommand.shellExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Run run = RunOptions.of(invocation);
        RunSettings settings = HostCommands.settings(invocation);
        String user = invocation.option(AS).orElse(null);
        if (user != null && !user.matches("[A-Za-z0-9_][A-Za-z0-9_.@-]*")) {
            throw CommandException.usage(Messages.text("ExecCommand.invalidUser", AS, user), null);
        }
        ExecText text = new ExecText(
                invocation.out(),
                invocation.err(),
                invocation.colours(),
                invocation.errColours(),
                invocation.verbosity());
        String script = script(invocation.arguments().positionals());
        return HostCommands.exitCode(HostCommands.run(
                invocation, run, settings, text, (started, listener) -> started.exec(script, user, listener)));
    }

    private static String script(List<String> words) {
        return words.size() == 1 ? words.get(0) : words.stream().map(Sh::quote).collect(Collectors.joining(" "));
    }
}
