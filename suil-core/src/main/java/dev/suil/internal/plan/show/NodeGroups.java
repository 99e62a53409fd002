package dev.suil.internal.plan.show;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.Scalar;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.step.NodeGroup;
import org.jspecify.annotations.Nullable;

/** Finds the environment and the role by which a report counts a node. */
public final class NodeGroups {

    private NodeGroups() {}

    /** @param data null for a run whose nodes come from no workspace */
    public static NodeGroup of(@Nullable WorkspaceData data, Node node) {
        Scalar label = data == null ? null : data.common().environmentLabel();
        return new NodeGroup(label == null ? "" : node.labels().getOrDefault(label.text(), ""), node.role());
    }

    public static NodeGroup of(Directory run, Node node) {
        return of(ResolvedRun.of(run).workspace(), node);
    }
}
