package dev.suil.ssh.internal.node;

import dev.suil.Node;
import dev.suil.internal.plan.Desired;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Facts;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.internal.remote.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The information gathered about a node so far. The node's record is built from it, even if the run ends early. */
final class NodeState {

    /** The node, resolved with its actual OS. */
    Node node;

    @Nullable
    Probe probe;

    List<Desired> desired = List.of();

    @Nullable
    Facts facts;

    /** The named facts of each module. */
    Map<String, Map<String, @Nullable Object>> named = Map.of();

    /** Null until the modules have declared their resources. */
    @Nullable
    NodeLeftovers pruning;

    List<PlannedLeftover> leftovers = List.of();
    List<String> risks = List.of();
    List<NodeRecord.Planned> planned = List.of();
    List<NodeRecord.Operation> operations = List.of();
    List<NodeRecord.Remaining> remaining = List.of();

    /** For each lookup path, the nodes that supplied the host's current values; null until the host is read. */
    @Nullable
    Map<String, Set<String>> lookups;

    /** The resources that may have left a secret on the host; null until the host is read. */
    @Nullable
    Set<String> secrets;

    /** What the host is to remember of its assertions. */
    Map<String, Set<String>> asserts = Map.of();

    int changed;

    /** Whether the phase's {@code after} command must run once the node matches its configuration. */
    boolean afterPending;

    /** The resources changed so far, as {@code module: resource}. */
    final List<String> changedResources = new ArrayList<>();

    /** The handlers that have run so far, as {@code module/handler}. */
    final List<String> handlers = new ArrayList<>();

    NodeState(Node node) {
        this.node = node;
    }

    /** Call this just before resources are changed. */
    void changing(List<PlannedResource> resources) {
        if (pruning != null) {
            pruning.changing(resources);
        }
    }
}
