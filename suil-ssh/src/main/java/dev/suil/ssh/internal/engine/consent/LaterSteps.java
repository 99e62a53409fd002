package dev.suil.ssh.internal.engine.consent;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.show.ShownPlan;
import dev.suil.internal.plan.show.StepRows;
import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.Titles;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.journal.Journal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the steps that an apply finds necessary, like those of the node's plan. */
public final class LaterSteps {

    private final NodeSession session;
    private final CheckedPlan plan;
    private final Journal journal;
    private final Map<List<String>, StepSummary> planned;

    public LaterSteps(NodeSession session, CheckedPlan plan, Journal journal) {
        this.session = session;
        this.plan = plan;
        this.journal = journal;
        this.planned = plan.reported().steps();
    }

    /** Call this before the journal has them. A resource that the apply has changed already has its row. */
    public void report(List<Desired> desired, List<ModuleWork> parts) {
        NodeWork all = NodeWork.of(parts);
        NodeWork fresh = all.without(journal.done());
        all.resources().stream()
                .filter(step -> !step.undecided())
                .forEach(step -> session.notice(
                        NoticeCode.NEWLY_NEEDED, Messages.text("NodeApply.newlyNeeded", described(step))));
        note(session.context(), desired, fresh);
    }

    /**
     * Records the steps that were planned again at their turn. One is reported too if the plan took its item for right,
     * or did not know its access.
     */
    public void decided(
            List<Desired> desired, String module, List<PlannedResource> steps, List<PlannedHandler> handlers) {
        for (PlannedResource step : steps) {
            StepSummary before = planned.get(List.of(step.id().toString()));
            List<AccessChange> access = step.access();
            boolean right = before == null || before.certainty() == StepSummary.Certainty.RECHECKED;
            boolean news = right || before != null && before.access().isEmpty() && !access.isEmpty();
            List<PlannedHandler> unannounced = handlers.stream()
                    .filter(handler -> handler.notifiedBy().contains(step.id()))
                    .filter(handler -> Optional.ofNullable(planned.get(List.of(
                                    StepSummaries.shown(handler.handler().module()),
                                    handler.handler().name())))
                            .filter(one -> one.certainty() == StepSummary.Certainty.RECHECKED && one.outcome() == null)
                            .isPresent())
                    .toList();
            note(
                    news ? session.context() : session.context().with(event -> {}),
                    desired,
                    NodeWork.of(List.of(new ModuleWork(module, List.of(step), unannounced))));
        }
    }

    private void note(RunContext context, List<Desired> desired, NodeWork steps) {
        StepRows rows = new StepRows(
                session.safe(),
                plan.found().probe(),
                desired,
                steps,
                steps,
                session.reader().known(),
                context.showsAllDiffs());
        ShownPlan shown = ShownPlan.ofSteps(
                session.safe(), rows, steps, context.settings().handlersLater());
        new PlanReporter(context, session.name()).steps(shown);
        journal.reported(shown);
    }

    /** Its name, and what differs. */
    public static String described(PlannedResource step) {
        return Titles.beside(step.id(), step.declared().title()) + " (" + String.join(", ", differences(step)) + ")";
    }

    public static List<String> differences(PlannedResource step) {
        return step.changes().stream().map(change -> change.what().toString()).toList();
    }
}
