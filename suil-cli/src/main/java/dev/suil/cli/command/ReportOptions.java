package dev.suil.cli.command;

import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.render.ReportFormat;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.report.Diffs;
import dev.suil.ssh.report.Report;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The options that say how changes are shown, for {@code apply} and {@code diff}. */
final class ReportOptions {

    private static final String DIFFS = "full|short|none";

    static final Option DIFF = Option.value("--diff", DIFFS, Messages.text("ApplyCommand.diffOption"));
    static final Option FORMAT =
            Option.value("--format", ReportFormat.WORDS, Messages.text("PlanOptions.formatOption"));

    private ReportOptions() {}

    static Diffs diffs(Invocation invocation) {
        String word = invocation.option(DIFF.name()).orElse("short");
        return Stream.of(Diffs.values())
                .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("ApplyCommand.invalidDiff", DIFF.name(), word),
                        Suggest.hint(word, List.of(DIFFS.split("\\|")))));
    }

    /** Empty if the option is not given. */
    static Optional<ReportFormat> format(Invocation invocation) {
        return invocation.option(FORMAT.name()).map(word -> {
            ReportFormat format = ReportFormat.named(word)
                    .orElseThrow(() -> CommandException.usage(
                            Messages.text("PlanOptions.invalidFormat", FORMAT.name(), word), null));
            if (format != ReportFormat.TEXT && invocation.json()) {
                throw CommandException.usage(
                        Messages.text("PlanOptions.conflictsWithMarkdown", FORMAT.name(), word, Options.JSON), null);
            }
            return format;
        });
    }

    static String text(Invocation invocation, ReportFormat format, Report report) {
        return format.of(
                report.withWorkspace(invocation.workspace()).withDiffs(diffs(invocation)),
                invocation.width(),
                invocation.colours());
    }
}
