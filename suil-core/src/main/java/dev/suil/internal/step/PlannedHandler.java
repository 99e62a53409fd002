package dev.suil.internal.step;

import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * A handler that may run on a node.
 *
 * @param notifiedBy the resources that notify it if they change
 * @param pending whether an earlier apply left it pending; it then runs even if none of those resources changes
 */
public record PlannedHandler(HandlerRef handler, Operation operation, Set<ResourceId> notifiedBy, boolean pending) {

    public PlannedHandler {
        notifiedBy = Set.copyOf(notifiedBy);
    }

    /** Whether the handler must run after the resources in {@code changed} were changed. */
    public boolean isDue(Set<ResourceId> changed) {
        return pending || !Collections.disjoint(notifiedBy, changed);
    }

    /** Whether {@code other} is unnecessary if this handler runs: a restart also does what a reload would do. */
    public boolean covers(PlannedHandler other) {
        return HandlerRef.covers(handler.name(), other.handler.name());
    }

    PlannedHandler without(Set<ResourceId> left) {
        Set<ResourceId> others = new HashSet<>(notifiedBy);
        others.removeAll(left);
        return new PlannedHandler(handler, operation, others, pending);
    }
}
