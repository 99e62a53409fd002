package dev.suil.ssh.internal.node;

import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changed copies of the parts of a saved plan, for a comparison. */
public final class PlanCopies {
    private PlanCopies() {}

    public static PlannedNode of(
            PlannedNode node,
            List<PlannedNode.Resource> resources,
            List<PlannedNode.Handler> handlers,
            List<String> risks) {
        return new PlannedNode(
                node.name(), node.phase(), node.result(), node.message(), node.commands(), resources, handlers, risks);
    }

    public static PlannedNode.Resource of(
            PlannedNode.Resource step, List<ShownChange> changes, boolean undecided, @Nullable String digest) {
        return new PlannedNode.Resource(
                step.module(), step.resource(), step.place(), changes, step.operations(), undecided, digest);
    }
}
