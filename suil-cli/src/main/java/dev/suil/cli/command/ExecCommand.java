package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.PipedInput;
import dev.suil.cli.render.ExecText;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Sh;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import java.util.List;
import java.util.stream.Collectors;

/** {@code suil exec}: runs a command on every node in a run. */
final class ExecCommand implements Subcommand {

    private static final String AS = "--as";
    private static final String STDIN = "--stdin";
    private static final String RAW = "--raw";
    private static final String OUTPUT = "--output";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ExecCommand.summary"), Messages.text("ExecCommand.details"))
                .takingAll("COMMAND", Messages.text("ExecCommand.command"))
                .with(RunOptions.ALL)
                .with(Option.value(AS, "USER", Messages.text("ExecCommand.asOption")))
                .with(
                        Option.flag(STDIN, Messages.text("ExecCommand.stdinOption")),
                        Option.flag(RAW, Messages.text("ExecCommand.rawOption")),
                        Option.value(OUTPUT, "DIR", Messages.text("ExecCommand.outputOption")))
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
        RunSettings streams = withOutput(withInput(settings, invocation), invocation, text);
        HostCommands.Job job = HostCommands.Job.of(
                SuilRun.of(invocation.open(), run, streams),
                (started, listener) -> started.exec(script, user, listener));
        // Live progress would overwrite the output, and the sections of a CI log would become a part of raw output.
        RunListener listener = invocation.has(RAW)
                ? text
                : HostCommands.listener(
                        invocation, HostCommands.sections(invocation).aroundNodes(text, invocation.out()));
        return HostCommands.exitCode(HostCommands.run(invocation, job, listener, Runnable::run));
    }

    private static RunSettings withInput(RunSettings settings, Invocation invocation) {
        if (invocation.has(STDIN)) {
            return settings.withExecInput(PipedInput.of(invocation.context()));
        } else if (PipedInput.isWaiting(invocation.context())) {
            invocation.note(Messages.text("ExecCommand.unusedInput"));
        }
        return settings;
    }

    private static RunSettings withOutput(RunSettings settings, Invocation invocation, ExecText text) {
        if (invocation.has(RAW)) {
            if (invocation.json() || invocation.has(OUTPUT)) {
                throw CommandException.usage(
                        Messages.text("ExecCommand.rawConflicts", invocation.json() ? Options.JSON : OUTPUT), null);
            }
            return settings.withExecOutput(invocation.context().out()).withExecLines(text::errors);
        }
        RunSettings shown = invocation.json()
                ? settings
                : settings.withExecLines(invocation.has(OUTPUT) ? text::errors : text::output);
        return invocation
                .option(OUTPUT)
                .map(folder -> shown.withExecOutputFolder(FileArguments.path(invocation, folder)))
                .orElse(shown);
    }

    private static String script(List<String> words) {
        return words.size() == 1 ? words.get(0) : words.stream().map(Sh::quote).collect(Collectors.joining(" "));
    }
}
