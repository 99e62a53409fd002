package dev.suil.ssh.internal.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Run;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The result of a run. A node that did not succeed always has a failure. */
public record EndedRun(
        Run run,
        Map<String, NodeResult> nodes,
        boolean interrupted,
        List<Problem> problems,
        Map<String, Failure> failures,
        List<String> changed)
        implements RunResult {

    public record Failed(String message, Optional<String> hint, FailureCode code, Optional<Throwable> cause)
            implements Failure {

        public Failed(String message, FailureCode code) {
            this(message, Optional.empty(), code, Optional.empty());
        }

        /** @param code as files have it */
        public static Failure stored(
                String message, @Nullable String hint, @Nullable String code, @Nullable Throwable cause) {
            FailureCode known = Stream.of(FailureCode.values())
                    .filter(one -> one.toString().equals(code))
                    .findFirst()
                    .orElse(FailureCode.OTHER);
            return new Failed(message, Optional.ofNullable(hint), known, Optional.ofNullable(cause));
        }

        @JsonValue
        Map<String, @Nullable Object> toJava() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("message", message);
            json.put("hint", hint.orElse(null));
            json.put("code", code.toString());
            return json;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Failed that && toJava().equals(that.toJava());
        }

        @Override
        public int hashCode() {
            return message.hashCode();
        }

        @Override
        public String toString() {
            return toJava().toString();
        }
    }

    public EndedRun {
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
            case FAILED -> new Failed(Messages.text("RunResult.failed"), FailureCode.OTHER);
            case INTERRUPTED -> new Failed(Messages.text("NodeRun.interrupted"), FailureCode.INTERRUPTED);
            case NOT_REACHED ->
                new Failed(
                        Messages.text("RunResult.notReached"),
                        interrupted ? FailureCode.INTERRUPTED : FailureCode.NOT_REACHED);
        };
    }

    @Override
    @JsonProperty
    public boolean ok() {
        return !interrupted
                && (!nodes.isEmpty() || run.shard() != null)
                && nodes.values().stream().allMatch(result -> failureOf(result, false) == null);
    }

    @Override
    @JsonProperty
    public boolean changes() {
        return !changed.isEmpty();
    }

    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> EventJson.result(this, json));
    }
}
