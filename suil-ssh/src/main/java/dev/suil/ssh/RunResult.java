package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Run;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.support.problem.KeptCauses;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.ssh.RunEvent.NodeResult;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run.
 *
 * @param nodes the result of every node, in run order
 * @param interrupted whether the run was stopped
 * @param problems the errors in the workspace's data. Only a run that reads facts continues if there are any
 * @param failures an entry for every node that did not succeed, without secrets
 * @param changed the nodes for which {@link #changes} is true, in run order
 */
public record RunResult(
        Run run,
        Map<String, NodeResult> nodes,
        boolean interrupted,
        List<Problem> problems,
        Map<String, Failure> failures,
        List<String> changed) {

    /**
     * Why a node failed.
     *
     * @param hint what the user can do about it; null if there is nothing to add
     * @param code the first cause
     */
    public record Failure(String message, @Nullable String hint, FailureCode code) {

        public Failure {
            code = Objects.requireNonNullElse(code, FailureCode.OTHER);
        }

        /**
         * The exception from your own code that failed the node. It is not compared, and a stored plan does not have it.
         */
        public Optional<Throwable> cause() {
            return Optional.ofNullable(KeptCauses.of(this));
        }
    }

    /**
     * The kind of a failure. Unlike its message, a code stays the same in later releases. They may add codes.
     */
    public enum FailureCode {
        /** The name cannot be resolved, or the host does not answer. */
        UNREACHABLE,
        /** The host's key is unknown, changed or revoked. */
        HOST_KEY,
        /** The host refused the login, or a private key cannot be used. */
        LOGIN,
        /** sudo or doas denied access. */
        SUDO,
        /** The connection broke. The outcome of a running step is unknown. */
        CONNECTION_LOST,
        /** Another run holds the lock of the node. Try again later. */
        LOCKED,
        /** The machine or its changes differ from the reviewed plan. Nothing was changed; plan again. */
        PLAN_DIFFERS,
        /** The plan leaves the node out, because its dry run failed. */
        NOT_PLANNED,
        /** The changes need consent or a reviewed plan. Nothing was changed. */
        NEEDS_REVIEW,
        /** The changes were made, but access that has left the data is still open. */
        REMOVAL_WAITS,
        /** The node's data or modules are invalid for this host. */
        INVALID_DATA,
        /** A fact of the host cannot be read. */
        UNREADABLE,
        /** The host lacks something that the changes need. */
        WOULD_FAIL,
        /** An operation, a handler or a command failed. */
        STEP_FAILED,
        /** An operation or a command took too long. */
        TIMED_OUT,
        /** An assertion is false, a service has crashed, or a resource still differs after the apply. */
        CHECK_FAILED,
        /** suil could not log in after the changes. */
        LOCKED_OUT,
        /** The run was stopped. */
        INTERRUPTED,
        /** The facts, the record or the state on the host cannot be written. */
        NOT_RECORDED,
        /** A jar on the class path is older than suil needs. */
        LIBRARY_CONFLICT,
        /** Any other cause. */
        OTHER,
        /** The run ended before it started the node, as after a failure of another node. */
        NOT_REACHED,
        /** Your own module, type or connector threw an exception: see {@link Failure#cause}. */
        OWN_CODE;

        static FailureCode named(@Nullable String name) {
            return Stream.of(values())
                    .filter(code -> code.toString().equals(name))
                    .findFirst()
                    .orElse(OTHER);
        }

        /** The code in JSON, such as {@code plan_differs}. */
        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public RunResult {
        Map<String, Failure> all = new LinkedHashMap<>(failures);
        nodes.forEach((node, result) -> all.computeIfAbsent(node, unexplained -> failureOf(result, interrupted)));
        failures = Collections.unmodifiableMap(all);
        nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
        problems = List.copyOf(problems);
        Set<String> partly = Set.copyOf(changed);
        changed = nodes.entrySet().stream()
                .filter(node -> node.getValue() == NodeResult.CHANGED
                        || node.getValue() == NodeResult.WOULD_CHANGE
                        || partly.contains(node.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static @Nullable Failure failureOf(NodeResult result, boolean interrupted) {
        return switch (result) {
            case UNCHANGED, CHANGED, WOULD_CHANGE -> null;
            case FAILED -> new Failure(Messages.text("RunResult.failed"), null, FailureCode.OTHER);
            case INTERRUPTED -> new Failure(Messages.text("NodeRun.interrupted"), null, FailureCode.INTERRUPTED);
            case NOT_REACHED ->
                new Failure(
                        Messages.text("RunResult.notReached"),
                        null,
                        interrupted ? FailureCode.INTERRUPTED : FailureCode.NOT_REACHED);
        };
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

    /**
     * Whether an apply changed something, or a dry run found differences, also on a node that then failed. A step with
     * an unknown outcome counts. A step that failed, or was taken back, does not.
     */
    @JsonProperty
    public boolean changes() {
        return !changed.isEmpty();
    }

    /**
     * The result in plain maps and lists. Results, codes and problems are spelled as in the JSON of the command line.
     */
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> ProgressJson.result(this, json));
    }
}
