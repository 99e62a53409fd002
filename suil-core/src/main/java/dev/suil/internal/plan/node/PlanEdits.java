package dev.suil.internal.plan.node;

import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Changed copies of the parts of a plan. */
final class PlanEdits {
    private PlanEdits() {}

    static List<ModulePlan> each(NodePlan plan, UnaryOperator<PlannedResource> change) {
        return plan.modules().stream()
                .map(module -> new ModulePlan(
                        module.module(), module.resources().stream().map(change).toList(), module.handlers()))
                .toList();
    }

    static PlannedResource withRisks(PlannedResource resource, List<String> more) {
        return copy(
                resource,
                resource.undecided(),
                Stream.concat(resource.risks().stream(), more.stream()).toList());
    }

    static PlannedResource undecided(PlannedResource resource) {
        return copy(resource, true, resource.risks());
    }

    private static PlannedResource copy(PlannedResource old, boolean undecided, List<String> risks) {
        return new PlannedResource(
                old.declared(),
                old.changes(),
                old.operations(),
                old.with(),
                old.notifies(),
                undecided,
                old.unsettles(),
                risks);
    }
}
