package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.suil.Run;
import dev.suil.problem.Problem;
import dev.suil.ssh.RunEvent.NodeResult;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run.
 *
 * @param nodes the result of every node, in run order
 * @param interrupted whether the run was stopped
 * @param problems the errors in the workspace's data. Only a run that reads facts continues if there are any
 * @param failures why nodes failed or were interrupted, by node and without secrets
 */
public record RunResult(
        Run run,
        Map<String, NodeResult> nodes,
        boolean interrupted,
        List<Problem> problems,
        Map<String, Failure> failures) {

    /**
     * Why a node failed.
     *
     * @param hint what the user can do about it; null if there is nothing to add
     */
    public record Failure(String message, @Nullable String hint) {}

    /** A result without the reasons of failures. */
    public RunResult(Run run, Map<String, NodeResult> nodes, boolean interrupted, List<Problem> problems) {
        this(run, nodes, interrupted, problems, Map.of());
    }

    public RunResult {
        failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
        nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
        problems = List.copyOf(problems);
    }

    /** Whether all nodes succeeded. A run without nodes is not OK, except for a shard, which may have none. */
    @JsonProperty
    public boolean ok() {
        return !interrupted
                && (!nodes.isEmpty() || run.shard() != null)
                && nodes.values().stream()
                        .allMatch(result -> result == NodeResult.UNCHANGED
                                || result == NodeResult.CHANGED
                                || result == NodeResult.WOULD_CHANGE);
    }

    /** Whether an apply changed something, or a dry run found differences. */
    @JsonProperty
    public boolean changes() {
        return nodes.containsValue(NodeResult.CHANGED) || nodes.containsValue(NodeResult.WOULD_CHANGE);
    }
}
