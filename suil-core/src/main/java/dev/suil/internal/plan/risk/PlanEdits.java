package dev.suil.internal.plan.risk;

import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Message;
import java.util.List;
import java.util.function.UnaryOperator;

/** Changed copies of the parts of a plan. */
public final class PlanEdits {
    private PlanEdits() {}

    public static List<ModuleWork> each(NodeWork plan, UnaryOperator<PlannedResource> change) {
        return plan.modules().stream()
                .map(module -> new ModuleWork(
                        module.module(), module.resources().stream().map(change).toList(), module.handlers()))
                .toList();
    }

    static PlannedResource withRisks(PlannedResource resource, List<Message> more) {
        return more.isEmpty() ? resource : resource.withRisks(more);
    }
}
