package dev.suil.ssh.internal.report;

import dev.suil.Directory;
import dev.suil.internal.plan.show.NodeGroups;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.OperationEnded;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredRows;
import dev.suil.ssh.report.Diffs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of a run into the blocks of its report. A dry run has them all at its end. An apply has the plan of each
 * node before it changes the node, and the failures at its end.
 */
public final class PlanStream {

    private final Layout layout;
    private final boolean quiet;
    private final ReportText results;
    private final ReportText errors;
    private final RepeatedPlans plans;
    private final ReportBlocks end;

    /** The events of each node's plan, until it is complete. */
    private final Map<String, List<RunEvent>> planned = new HashMap<>();

    private final Map<String, PlanSummary> summaries = new HashMap<>();
    /** For a failure of each running node: where its resources are declared, what became of them, and its operations. */
    private final Map<String, Map<String, String>> places = new HashMap<>();

    private final Map<String, PlanSummary> outcomes = new HashMap<>();
    private final Map<String, List<OperationEnded>> operations = new HashMap<>();
    private boolean dryRun;

    public enum Kind {
        CHANGES,
        OTHER,
        FAILURE,
        /** The plan of the earlier node that its text names. */
        SAME
    }

    /** A block as text. */
    public record Part(Kind kind, String heading, List<String> nodes, String text) {}

    /**
     * @param verbosity 1 for verbose, 0 for normal, -1 for only risks, access and failures
     * @param ofErrors the colours for failures
     */
    public PlanStream(
            @Nullable Path workspace, int width, Diffs diffs, int verbosity, Colours colours, Colours ofErrors) {
        this.layout = Layout.of(workspace, width, diffs, verbosity > 0);
        this.quiet = verbosity < 0;
        this.results = new ReportText(layout, colours);
        this.errors = new ReportText(layout, ofErrors);
        this.plans = new RepeatedPlans(layout);
        this.end = new ReportBlocks(layout);
    }

    public String names(List<String> nodes) {
        return layout.names(nodes);
    }

    public boolean isReady(String module) {
        return layout.ready().test(module);
    }

    /** Returns the blocks that are complete with this event. */
    public List<Part> on(RunEvent event) {
        if (event instanceof RunEvent.RunStarted e) {
            dryRun = e.dryRun();
            resolved(e.directory());
        } else if (event instanceof Events.RunResolved e) {
            resolved(e.directory());
        } else if (event instanceof Events.StepsPlanned e) {
            summaries.merge(e.node(), e.plan(), PlanSummary::and);
        } else if (event instanceof Events.StepsEnded e) {
            outcomes.put(e.node(), e.outcomes());
        } else if (event instanceof Events.OfPlan e) {
            planned.computeIfAbsent(e.node(), any -> new ArrayList<>()).add(e);
            if (e instanceof Events.ResourcePlanned resource) {
                Step step = resource.step();
                step.place()
                        .ifPresent(place -> places.computeIfAbsent(e.node(), any -> new HashMap<>())
                                .put(step.id().toString(), place.toString()));
            }
        } else if (event instanceof RunEvent.OperationStarted e) {
            // One that never ends may have changed the host too.
            on(new Events.OperationEnded(e.node(), e.module(), e.resource(), e.summary(), 0, "", Duration.ZERO));
        } else if (event instanceof OperationEnded e) {
            operations.computeIfAbsent(e.node(), any -> new ArrayList<>()).add(e);
        } else if (event instanceof Events.StepStarted e) {
            return complete(e.node());
        } else if (event instanceof Events.NodeEnded e) {
            ended(e);
            return complete(e.node());
        } else if (event instanceof RunEvent.RunEnded) {
            return parts(end.list());
        }
        return List.of();
    }

    private void resolved(Directory directory) {
        directory.nodes().forEach(node -> layout.groups().put(node.name(), NodeGroups.of(directory, node)));
    }

    /** A node's plan is complete when its next step begins. */
    private List<Part> complete(String name) {
        List<RunEvent> events = planned.remove(name);
        if (events == null) {
            return List.of();
        }
        StoredNode node = StoredNode.of(name, "", "", null, events);
        PlanSummary sent = summaries.remove(name);
        // A plan that has only the commands of its phase sends no steps.
        PlanSummary steps = sent != null && sent.rows() != null ? sent : StoredRows.of(node, sent);
        if (dryRun) {
            end.add(node, steps);
            return List.of();
        }
        end.leftovers(name, steps, node.leftovers());
        List<ReportedStep> reported = PlanSteps.of(node, steps, layout);
        return plans.sameAs(node, reported)
                .filter(earlier -> !quiet)
                .map(earlier -> List.of(new Part(Kind.SAME, "", List.of(name), earlier)))
                .orElseGet(() -> parts(plans.of(node, steps, reported)));
    }

    private void ended(Events.NodeEnded event) {
        Map<String, String> declared = Objects.requireNonNullElse(places.remove(event.node()), Map.of());
        PlanSummary steps = Objects.requireNonNullElse(outcomes.remove(event.node()), PlanSummary.NONE);
        List<OperationEnded> done = Objects.requireNonNullElse(operations.remove(event.node()), List.of());
        boolean cutOff = event.result() == RunEvent.NodeResult.INTERRUPTED && !done.isEmpty();
        String message = event.message() == null && cutOff ? Messages.text("PlanStream.stopped") : event.message();
        if (message != null) {
            // The summary has the command for that.
            String hint = Messages.text("Reason.fixCause").equals(event.hint()) ? null : event.hint();
            String result = event.result().name().toLowerCase(Locale.ROOT);
            end.failure(event.node(), new Failure(result, message, hint, dryRun ? null : steps, declared, done));
        }
    }

    private List<Part> parts(List<Block> blocks) {
        List<Part> parts = new ArrayList<>();
        for (Block block : blocks) {
            ChangeReport.Kind kind = block.kind();
            if (kind == ChangeReport.Kind.FAILURE) {
                parts.add(new Part(Kind.FAILURE, block.heading(), block.nodes(), errors.of(block)));
            } else if (!quiet || kind == ChangeReport.Kind.RISKS || kind == ChangeReport.Kind.ACCESS) {
                parts.add(new Part(
                        kind == ChangeReport.Kind.CHANGES ? Kind.CHANGES : Kind.OTHER,
                        block.heading(),
                        block.nodes(),
                        results.of(block)));
            }
        }
        return parts;
    }
}
