package dev.suil.cli.command;

import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.ReportFormat;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.report.Report;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code suil apply} that save a plan, apply it, or print it for a merge request. */
final class PlanOptions {

    private static final String OUT = "--out";
    private static final String PLAN = "--plan";

    static final List<Option> ALL = List.of(
            Option.value(OUT, "FILE", Messages.text("PlanOptions.outOption")),
            Option.value(PLAN, "FILE", Messages.text("PlanOptions.planOption")),
            ReportOptions.FORMAT);

    private PlanOptions() {}

    /**
     * Reads the plan from the file given with {@code --plan}.
     *
     * @param others options that cannot be used with a plan, because the plan has its own values for them
     */
    static Optional<SavedPlan> read(Invocation invocation, Stream<String> others) {
        return invocation.option(PLAN).map(name -> {
            others.filter(invocation::has).findFirst().ifPresent(option -> {
                throw CommandException.usage(
                        Messages.text("PlanOptions.conflictingOptions", option, PLAN),
                        Messages.text("PlanOptions.fixedPlanHint"));
            });
            try {
                return SavedPlan.read(Files.readAllBytes(FileArguments.path(invocation, name)));
            } catch (IOException e) {
                throw CommandException.usage(
                        Messages.text(
                                "PlanOptions.cannotReadPlan",
                                name,
                                FileArguments.reason(e).lines().findFirst().orElse("")),
                        Messages.text("PlanOptions.savePlanHint", OUT));
            }
        });
    }

    /** The form in which the whole plan is printed at the end; empty for the usual text of a run. */
    static Optional<ReportFormat> document(Invocation invocation, boolean hasPlan) {
        Optional<ReportFormat> format = ReportOptions.format(invocation).filter(given -> given != ReportFormat.TEXT);
        if (format.isPresent() && !hasPlan) {
            String option = ReportOptions.FORMAT.name();
            throw CommandException.usage(
                    Messages.text(
                            "PlanOptions.markdownNeedsPlan",
                            option,
                            invocation.option(option).orElse("")),
                    Messages.text("PlanOptions.needsPlanHint", PLAN));
        }
        return format;
    }

    /** The file to save the plan in. */
    static Optional<Path> out(Invocation invocation, boolean dryRun) {
        Optional<String> name = invocation.option(OUT);
        if (name.isPresent() && !dryRun) {
            throw CommandException.usage(
                    Messages.text("PlanOptions.needsDryRun", OUT), Messages.text("PlanOptions.needsDryRunHint"));
        } else if (name.isPresent() && invocation.has("--set")) {
            throw CommandException.usage(
                    Messages.text("PlanOptions.conflictsWithSet", OUT),
                    Messages.text("PlanOptions.conflictsWithSetHint"));
        }
        return name.map(file -> FileArguments.path(invocation, file));
    }

    /** Saves {@code plan}. If that fails, the file does not change. */
    static void save(SavedPlan plan, Path file) {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".new");
        try {
            ByteArrayOutputStream json = new ByteArrayOutputStream();
            plan.write(json);
            Files.write(temporary, json.toByteArray());
            Files.move(temporary, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED, Messages.text("PlanOptions.cannotSavePlan", file, FileArguments.reason(e)), null);
        }
    }

    /** Prints a plan without connecting to anything. */
    static int show(Invocation invocation, SavedPlan plan) {
        if (invocation.json()) {
            invocation.print(plan::write);
        } else {
            invocation.pageData(ReportOptions.text(
                    invocation, ReportOptions.format(invocation).orElse(ReportFormat.MARKDOWN), Report.of(plan)));
            invocation.out().flush();
            invocation
                    .err()
                    .println(
                            plan.fromThisVersion()
                                    ? Messages.text("PlanOptions.previewOnly")
                                    : Messages.text("PlanOptions.otherVersion", OUT));
        }
        return ExitCode.OK;
    }
}
