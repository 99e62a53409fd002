package dev.suil.ssh.internal.stored;

import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run and its results: the content of {@code run.json}.
 *
 * @param run the selection: the role, the node or all nodes, and the options that narrow it
 * @param by who ran it
 * @param commit the Git commit of the workspace; null if it has none, or if no host was written to
 * @param dirty whether the workspace differed from the commit; null without a commit
 * @param ended null while the run is in progress, or if it was killed
 * @param phases the names of the phases and their nodes, in order
 * @param nodes the result of each node, in run order; {@code not_reached} until the node finishes
 * @param approver as given to {@link dev.suil.ssh.RunSettings#withApproval}; null for none
 * @param reason the reason of the approval; null for none
 */
public record StoredRun(
        Map<String, Object> run,
        String by,
        @Nullable String commit,
        @Nullable Boolean dirty,
        String started,
        @Nullable String ended,
        boolean interrupted,
        List<Phase> phases,
        Map<String, String> nodes,
        @Nullable String approver,
        @Nullable String reason) {

    /** A time that was edited by hand counts as the oldest, so that one damaged record does not hide the others. */
    public static Instant time(String stored) {
        try {
            return Instant.parse(stored);
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** A result that this version does not know counts as a failure. */
    static NodeResult result(String stored) {
        return Stream.of(NodeResult.values())
                .filter(one -> one.name().equalsIgnoreCase(stored))
                .findFirst()
                .orElse(NodeResult.FAILED);
    }

    /** A phase and its nodes. */
    public record Phase(String name, List<String> nodes) {}

    /** The workspace's commit and whether it had uncommitted changes; empty if there is no commit. */
    public String workspace() {
        return commit == null ? "" : new WorkspaceCommit(commit, Boolean.TRUE.equals(dirty)).toString();
    }

    StoredRun withNodes(Map<String, String> results) {
        return new StoredRun(run, by, commit, dirty, started, ended, interrupted, phases, results, approver, reason);
    }

    /** Returns a copy in which unchanged nodes count as changed if the earlier attempt changed them. */
    public StoredRun withChangesOf(StoredRun earlier) {
        Map<String, String> results = new LinkedHashMap<>(nodes);
        results.replaceAll((node, result) ->
                result.equals("unchanged") && "changed".equals(earlier.nodes.get(node)) ? "changed" : result);
        return withNodes(results);
    }

    /**
     * Merges the shards of a run.
     *
     * @param parts at least one
     */
    public static StoredRun joined(List<StoredRun> parts) {
        Map<String, Object> run = new LinkedHashMap<>(parts.get(0).run());
        run.put(
                "shard",
                parts.stream()
                        .map(part -> String.valueOf(part.run().get("shard")))
                        .sorted()
                        .collect(Collectors.joining(", ")));
        Map<String, List<String>> phases = new LinkedHashMap<>();
        Map<String, String> results = new LinkedHashMap<>();
        for (StoredRun part : parts) {
            part.phases()
                    .forEach(phase -> phases.computeIfAbsent(phase.name(), name -> new ArrayList<>())
                            .addAll(phase.nodes()));
            results.putAll(part.nodes());
        }
        Map<String, String> ordered = new LinkedHashMap<>();
        List<Phase> joined = new ArrayList<>();
        phases.forEach((name, nodes) -> {
            List<String> sorted = List.copyOf(new TreeSet<>(nodes));
            joined.add(new Phase(name, sorted));
            sorted.forEach(node -> ordered.put(node, Objects.requireNonNullElse(results.get(node), "not_reached")));
        });
        return new StoredRun(
                run,
                parts.stream().map(StoredRun::by).distinct().collect(Collectors.joining(", ")),
                parts.get(0).commit(),
                parts.get(0).dirty(),
                parts.stream().map(StoredRun::started).min(String::compareTo).orElseThrow(),
                parts.stream().anyMatch(part -> part.ended() == null)
                        ? null
                        : parts.stream()
                                .map(part -> Objects.requireNonNull(part.ended()))
                                .max(String::compareTo)
                                .orElseThrow(),
                parts.stream().anyMatch(StoredRun::interrupted),
                joined,
                ordered,
                all(parts.stream().map(StoredRun::approver)),
                all(parts.stream().map(StoredRun::reason)));
    }

    private static @Nullable String all(Stream<@Nullable String> values) {
        String all = values.filter(Objects::nonNull).distinct().collect(Collectors.joining(", "));
        return all.isEmpty() ? null : all;
    }
}
