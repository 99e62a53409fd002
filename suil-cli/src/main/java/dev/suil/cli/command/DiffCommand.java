package dev.suil.cli.command;

import dev.suil.OsFacts;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.ReportFormat;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.GitDiff;
import dev.suil.ssh.report.Report;
import java.io.IOException;
import java.util.Optional;

/** {@code suil diff}: shows how two revisions differ for each node. */
final class DiffCommand implements Subcommand {

    private static final String OS = "--os";
    private static final String DETAILED_EXIT_CODE = "--detailed-exit-code";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("DiffCommand.summary"), Messages.text("DiffCommand.details"))
                .maybeTaking("REV", Messages.text("DiffCommand.fromArgument"))
                .maybeTaking("REV", Messages.text("DiffCommand.toArgument"))
                .with(RunOptions.HOSTS)
                .with(
                        RunOptions.SCOPE,
                        Option.value(OS, "SYSTEM/RELEASE", Messages.text("DiffCommand.osOption")),
                        ReportOptions.DIFF,
                        ReportOptions.FORMAT,
                        Option.flag(DETAILED_EXIT_CODE, Messages.text("DiffCommand.exitCodeOption")),
                        Options.AS_JSON)
                .example("suil diff", Messages.text("DiffCommand.example"))
                .example("suil diff main...HEAD --format markdown", Messages.text("DiffCommand.branchExample"));
    }

    @Override
    public int run(Invocation invocation) {
        ReportFormat format = ReportOptions.format(invocation).orElse(ReportFormat.TEXT);
        ReportOptions.diffs(invocation);
        String from = invocation.argument(0).orElse("HEAD");
        Optional<String> to = invocation.argument(1);
        WorkspaceDiff diff;
        try {
            diff = GitDiff.of(invocation.workspace())
                    .withCache(invocation.settings().cache())
                    .withEnvironment(invocation.context().env())
                    .between(
                            from,
                            to.orElse(null),
                            RunOptions.orAll(invocation),
                            invocation.option(OS).map(DiffCommand::os).orElse(null));
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED, Messages.text("DiffCommand.cannotCopy", FileArguments.reason(e)), null);
        }
        if (invocation.json()) {
            invocation.print(diff::write);
        } else {
            String revisions = to.isEmpty() && from.contains("..")
                    ? from
                    : Messages.text("DiffCommand.fromTo", from, to.orElse(Messages.text("DiffCommand.files")));
            invocation.pageData(ReportOptions.text(invocation, format, Report.of(diff, revisions)));
        }
        boolean differs =
                invocation.has(DETAILED_EXIT_CODE) && !diff.differences().isEmpty();
        return !diff.problems().isEmpty() ? ExitCode.DATA : differs ? ExitCode.WOULD_CHANGE : ExitCode.OK;
    }

    private static OsFacts os(String text) {
        return OsFacts.named(text)
                .orElseThrow(() -> CommandException.usage(Messages.text("DiffCommand.invalidOs", text), null));
    }
}
