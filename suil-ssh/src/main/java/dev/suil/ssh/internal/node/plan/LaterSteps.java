package dev.suil.ssh.internal.node.plan;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.plan.Titles;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.internal.node.NodeSession;
import dev.suil.ssh.internal.node.journal.Journal;
import java.util.List;
import java.util.Set;

/** Reports the steps that an apply finds necessary, like those of the node's plan. */
public record LaterSteps(NodeSession session, CheckedPlan plan, Journal journal) {

    /** Call this before the journal has them. A resource that the apply has changed already has its row. */
    public void report(List<Desired> desired, List<ModulePlan> parts) {
        NodePlan all = new NodePlan(parts, Set.of(), List.of(), List.of());
        NodePlan fresh = all.without(journal.done());
        all.resources().stream()
                .filter(step -> !step.undecided())
                .forEach(step -> session.notice(
                        NoticeCode.NEWLY_NEEDED, Messages.text("NodeApply.newlyNeeded", described(step))));
        ShownChanges shown = new ShownChanges(
                session.context(),
                session.safe(),
                plan.found().probe().memory().secrets(),
                desired,
                fresh,
                fresh,
                Message.TODAY);
        journal.reported(new PlanReporter(session.context(), shown, Message.TODAY).steps(session.name(), fresh));
    }

    /** Its name, and what differs. */
    public static String described(PlannedResource step) {
        return Titles.beside(step.id(), step.declared().title()) + " (" + String.join(", ", differences(step)) + ")";
    }

    public static List<String> differences(PlannedResource step) {
        return step.changes().stream().map(change -> change.change().what()).toList();
    }
}
