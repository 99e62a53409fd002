package dev.suil.internal.plan;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.Work;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.resource.Resource;

/** A change that a plan is going to make, with what it predicts. Its work may hold secrets. */
public record DueChange(Desired.Item item, Work work) {

    /** The resource with its secrets, and without those that only adapt it. */
    public Resource resource() {
        return BuiltInResource.innermost(item.applied());
    }

    public boolean changes(String field) {
        return work.changes().stream().anyMatch(change -> change.isOf(field));
    }

    /** Does not show the work. */
    @Override
    public String toString() {
        return item.toString();
    }
}
