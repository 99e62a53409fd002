package dev.suil.internal.plan.node;

import dev.suil.internal.step.Step;
import dev.suil.internal.support.text.Message;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import java.util.List;
import java.util.function.UnaryOperator;

/** Changed copies of the parts of a plan. */
final class PlanEdits {
    private PlanEdits() {}

    static List<ModulePlan> each(NodePlan plan, UnaryOperator<PlannedResource> change) {
        return plan.modules().stream()
                .map(module -> new ModulePlan(
                        module.module(), module.resources().stream().map(change).toList(), module.handlers()))
                .toList();
    }

    static PlannedResource withRisks(PlannedResource resource, List<Message> more) {
        return more.isEmpty() ? resource : Step.of(resource).withRisks(more).view();
    }
}
