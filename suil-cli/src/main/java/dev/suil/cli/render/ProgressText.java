package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.report.PlanStream;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.report.Diffs;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reports a run as text. Plans and the summary go to standard output; progress and failures go to standard error. */
public final class ProgressText implements RunListener {

    /** A stream and its colours. */
    public record Target(PrintStream stream, Colours colours) {}

    /**
     * How changes are shown. The ready modules of the workspace are shown briefly.
     *
     * @param folder the current folder, from which the record is named
     * @param sections what can be collapsed in a build's log
     * @param retry the options with which to apply the failed nodes again
     */
    public record View(
            @Nullable Path workspace, int width, Diffs diffs, Path folder, CiSections sections, String retry) {}

    private final int verbosity;
    private final PlanStream plans;
    private final RunOutput output;
    private final Activity activity;
    private final SummaryText summary;
    private boolean dryRun;

    /**
     * @param verbosity 1 for verbose, 0 for normal, -1 for quiet
     * @param readingOnly whether the run only reads facts and compares nothing
     */
    public ProgressText(Target out, Target err, View view, int verbosity, boolean readingOnly) {
        this.verbosity = verbosity;
        this.plans =
                new PlanStream(view.workspace(), view.width(), view.diffs(), verbosity, out.colours(), err.colours());
        this.output = new RunOutput(out, err, view.sections(), plans::names);
        this.activity = new Activity(output, plans, verbosity, readingOnly);
        this.summary = new SummaryText(view, readingOnly);
    }

    /** Reports what has been running for long. Call it every second, unless {@link LiveProgress} shows that. */
    synchronized void tick() {
        output.tick();
        activity.tick();
    }

    @Override
    public synchronized void on(RunEvent event) {
        summary.note(event);
        if (event instanceof RunEvent.RunStarted e) {
            dryRun = e.dryRun();
        } else if (event instanceof RunEvent.RunEnded) {
            output.dropFailures();
        }
        List<PlanStream.Part> parts = plans.on(event);
        parts.forEach(this::show);
        activity.on(event);
        if (event instanceof Events.NodeEnded e && e.message() != null && verbosity >= 0 && !dryRun) {
            output.failed(Messages.text("ProgressText.failed", e.node(), words(e.result(), false)));
        } else if (event instanceof RunEvent.RunEnded e) {
            parts.stream()
                    .filter(part -> part.kind() == PlanStream.Kind.FAILURE)
                    .forEach(part -> output.remark(part.text()));
            output.result(summary.of(e, dryRun));
        }
    }

    private void show(PlanStream.Part part) {
        if (part.kind() == PlanStream.Kind.SAME) {
            output.same(part.nodes().get(0), part.text());
        } else if (part.kind() != PlanStream.Kind.FAILURE) {
            output.block(part);
        }
    }

    static String words(NodeResult result, boolean readingOnly) {
        if (readingOnly && result == NodeResult.UNCHANGED) {
            return "read";
        }
        return result.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String step(Events.@Nullable Stage step) {
        return step == null ? "" : step.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
