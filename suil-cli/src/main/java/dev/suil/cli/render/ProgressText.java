package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunEvent.OperationEnded;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.report.ChangeReport;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.Failure;
import dev.suil.ssh.internal.report.Layout;
import dev.suil.ssh.internal.report.PlanStream;
import dev.suil.ssh.internal.report.ReportBlocks;
import dev.suil.ssh.internal.report.ReportText;
import dev.suil.ssh.internal.text.Colours;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports a run as text. A dry run shows its whole plan at the end, and an apply that of each node before it changes the
 * node. Failures come last, before the summary. Plans go to standard output; progress and failures go to standard error.
 */
public final class ProgressText implements RunListener {

    /** A stream and its colours. */
    public record Target(PrintStream stream, Colours colours) {}

    /**
     * How changes are shown.
     *
     * @param folder the current folder, from which the record is named
     * @param sections what can be collapsed in a build's log
     */
    public record View(Layout layout, Path folder, CiSections sections) {}

    private final RunOutput output;
    private final View view;
    private final int verbosity;
    private final ReportText results;
    private final ReportText errors;
    private final PlanStream plans;
    private final Activity activity;
    private final SummaryText summary;

    /** What is shown at the end. */
    private final ReportBlocks end;

    /** The events of each node's plan, until it is complete. */
    private final Map<String, List<RunEvent>> planned = new HashMap<>();

    /** The resources in the plan of each running node, and its operations so far. */
    private final Map<String, Map<String, String>> resources = new HashMap<>();

    private final Map<String, List<OperationEnded>> operations = new HashMap<>();
    private boolean dryRun;

    /**
     * @param verbosity 1 for verbose, 0 for normal, -1 for quiet
     * @param readingOnly whether the run only reads facts and compares nothing
     */
    public ProgressText(Target out, Target err, View view, int verbosity, boolean readingOnly) {
        this.output = new RunOutput(out, err, view);
        this.view = view;
        this.verbosity = verbosity;
        this.results = new ReportText(view.layout(), out.colours());
        this.errors = new ReportText(view.layout(), err.colours());
        this.plans = new PlanStream(view.layout());
        this.activity = new Activity(output, view.layout(), verbosity);
        this.summary = new SummaryText(view.folder(), readingOnly);
        this.end = new ReportBlocks(view.layout());
    }

    /** Reports what has been running for long. Call it every second, unless {@link LiveProgress} shows that. */
    public synchronized void tick() {
        output.tick();
        activity.tick();
    }

    @Override
    public synchronized void on(RunEvent event) {
        summary.note(event);
        if (event instanceof RunEvent.RunStarted e) {
            dryRun = e.dryRun();
        } else if (event instanceof RunEvent.StepStarted e) {
            showPlan(e.node());
        } else if (event instanceof RunEvent.RiskPlanned e) {
            plan(e.node(), e);
        } else if (event instanceof RunEvent.LeftoverFound e) {
            plan(e.node(), e);
        } else if (event instanceof RunEvent.ResourcePlanned e) {
            plan(e.node(), e);
            if (!e.undecided()) {
                resources
                        .computeIfAbsent(e.node(), any -> new LinkedHashMap<>())
                        .put(e.resource().toString(), Objects.toString(e.place(), ""));
            }
        } else if (event instanceof RunEvent.HandlerPlanned e) {
            plan(e.node(), e);
        } else if (event instanceof RunEvent.CommandPlanned e) {
            plan(e.node(), e);
        } else if (event instanceof OperationEnded e) {
            operations.computeIfAbsent(e.node(), any -> new ArrayList<>()).add(e);
        } else if (event instanceof RunEvent.NodeEnded e) {
            showPlan(e.node());
            ended(e);
        }
        activity.on(event);
        if (event instanceof RunEvent.RunEnded e) {
            output.dropFailures();
            List<Block> blocks = end.list();
            show(blocks.stream()
                    .filter(block -> block.kind() != ChangeReport.Kind.FAILURE)
                    .toList());
            activity.showHeldNotices();
            show(blocks.stream()
                    .filter(block -> block.kind() == ChangeReport.Kind.FAILURE)
                    .toList());
            output.result(summary.of(e, dryRun));
        }
    }

    private void plan(String node, RunEvent event) {
        planned.computeIfAbsent(node, any -> new ArrayList<>()).add(event);
    }

    /** A node's plan is complete when its next step begins. */
    private void showPlan(String name) {
        List<RunEvent> events = planned.remove(name);
        if (events == null) {
            return;
        }
        PlannedNode node = PlannedNode.of(name, "", "", null, events);
        if (dryRun) {
            end.add(node);
            return;
        }
        end.leftovers(node);
        Optional<String> same = plans.sameAs(node);
        if (same.isPresent() && verbosity >= 0) {
            output.same(name, same.get());
        } else {
            show(plans.of(node));
        }
    }

    private void show(List<Block> blocks) {
        for (Block block : blocks) {
            if (block.kind() == ChangeReport.Kind.FAILURE) {
                output.remark(errors.of(block));
            } else if (verbosity >= 0 || block.kind() == ChangeReport.Kind.RISKS) {
                String text = results.of(block);
                output.block(block.kind().isDanger() ? text : view.sections().around(block.heading(), text), block);
            }
        }
    }

    private void ended(RunEvent.NodeEnded event) {
        Map<String, String> steps = Objects.requireNonNullElse(resources.remove(event.node()), Map.of());
        List<OperationEnded> done = Objects.requireNonNullElse(operations.remove(event.node()), List.of());
        String message = event.message();
        if (message != null) {
            String result = words(event.result(), false);
            // The summary has the command for that.
            String hint = Messages.text("Reason.fixCause").equals(event.hint()) ? null : event.hint();
            end.failure(
                    event.node(),
                    new Failure(result, message, hint, dryRun || summary.readingOnly() ? null : steps, done));
            if (verbosity >= 0 && !dryRun) {
                output.failed(Messages.text("ProgressText.failed", event.node(), result));
            }
        }
    }

    static String words(NodeResult result, boolean readingOnly) {
        if (readingOnly && result == NodeResult.UNCHANGED) {
            return "read";
        }
        return result.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String step(RunEvent.@Nullable Step step) {
        return step == null ? "" : step.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
