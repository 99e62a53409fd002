package dev.suil.ssh;

import dev.suil.Run;
import dev.suil.problem.Problem;
import dev.suil.ssh.RunEvent.NodeResult;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a run.
 *
 * @param nodes the result of every node, in run order
 * @param interrupted whether the run was stopped
 * @param problems the errors in the workspace's data. Only a run that reads facts continues if there are any
 */
public record RunResult(Run run, Map<String, NodeResult> nodes, boolean interrupted, List<Problem> problems) {

    public RunResult {
        nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
        problems = List.copyOf(problems);
    }

    /** Whether all nodes succeeded. A run without nodes is not OK, except for a shard, which may have none. */
    public boolean ok() {
        return !interrupted
                && (!nodes.isEmpty() || run.shard() != null)
                && nodes.values().stream()
                        .allMatch(result -> result == NodeResult.UNCHANGED
                                || result == NodeResult.CHANGED
                                || result == NodeResult.WOULD_CHANGE);
    }

    /** Whether an apply changed something, or a dry run found differences. */
    public boolean changes() {
        return nodes.containsValue(NodeResult.CHANGED) || nodes.containsValue(NodeResult.WOULD_CHANGE);
    }
}
