package dev.suil.ssh.internal.node;

import dev.suil.Node;
import dev.suil.internal.plan.PlanDigests;
import dev.suil.internal.problem.StoredFormat;
import dev.suil.internal.text.Messages;
import dev.suil.plan.NodePlan;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.record.OlderPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compares a node's planned changes with the reviewed plan. */
final class PlanReview {

    private static final int SHOWN = 5;

    private final RunContext context;
    private final Node node;
    private final SafeText safe;
    private final List<RunEvent> reported = new ArrayList<>();

    PlanReview(RunContext context, Node node, SafeText safe) {
        this.safe = safe;
        this.context = context;
        this.node = node;
    }

    /** The context for reporting the changes. It also collects them for {@link #check}. */
    RunContext context() {
        return context.with(event -> {
            reported.add(safe.all(event)); // the reviewed plan has no secrets either
            context.listener().on(event);
        });
    }

    /**
     * Compares the changes. Call this after all of them have been reported.
     *
     * @throws NodeFailure if they differ from the reviewed plan
     */
    void check(NodePlan planned, Supplier<Map<String, String>> digests) throws NodeFailure {
        @Nullable SavedPlan plan = context.settings().plan();
        if (plan == null && !context.settings().dryRun()) {
            return;
        }
        Map<String, String> current = digests.get();
        context().listener().on(new RunEvent.NodePlanned(node.name(), current));
        if (plan == null) {
            return;
        }
        PlannedNode now = PlannedNode.of(node.name(), node.phase(), "", null, reported);
        List<String> differences = plan.node(node.name())
                .map(reviewed -> plan.format() == 1
                        ? OlderPlan.updated(reviewed, current, PlanDigests.streamed(planned), now.risks())
                        : reviewed)
                .map(reviewed -> reviewed.differences(now))
                .orElse(List.of(Messages.text("PlanReview.nodeNotInPlan")));
        if (!differences.isEmpty()) {
            int more = differences.size() - SHOWN;
            String hint = Messages.text("PlanReview.newPlanHint");
            throw new NodeFailure(
                    Messages.text(
                            "PlanReview.nodeNoLongerMatches",
                            String.join("; ", differences.subList(0, Math.min(SHOWN, differences.size()))),
                            more > 0 ? Messages.text("PlanReview.more", more) : ""),
                    StoredFormat.VERSION.equals(plan.suil())
                            ? hint
                            : Messages.text("PlanReview.otherVersionHint", hint));
        }
    }
}
