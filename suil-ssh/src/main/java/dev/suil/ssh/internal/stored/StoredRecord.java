package dev.suil.ssh.internal.stored;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a run did on one node: the content of {@code record.json}. It contains no secrets: they are replaced by digests
 * and removed from output. Durations are in milliseconds, and timestamps are in ISO 8601 format.
 *
 * @param result a {@link dev.suil.ssh.RunEvent.NodeResult} constant, in lower case
 * @param os the OS facts, by field name; null if it is unknown
 * @param seen the nodes that were visible to lookups
 * @param planned how the node differed before the apply
 * @param resources the resources that each module declared, by module
 * @param digests the digest of each module's code, by module
 * @param remaining what still differed after the apply
 * @param lookups for each lookup path, the nodes that supplied the host's current values; null if the host was not
 *     reached
 * @param secrets the resources that may have left a secret on the host; null if unknown
 * @param risks what the plan said cannot be taken back or will stop working, as {@code module: text}
 * @param leftovers what was no longer declared and still existed
 * @param code that of the failure; null without one, and before format 3
 */
public record StoredRecord(
        String node,
        String role,
        String phase,
        String result,
        @Nullable String message,
        @Nullable String hint,
        String started,
        long took,
        @Nullable Map<String, String> os,
        List<String> seen,
        List<TimedStage> steps,
        List<Planned> planned,
        List<Operation> operations,
        List<Remaining> remaining,
        List<String> problems,
        Map<String, List<String>> resources,
        Map<String, String> digests,
        @Nullable Map<String, Set<String>> lookups,
        @Nullable List<String> secrets,
        List<String> risks,
        List<PlannedLeftover> leftovers,
        @Nullable String code) {

    public StoredRecord {
        planned = planned == null ? List.of() : planned; // a record file may omit these fields
        risks = risks == null ? List.of() : risks;
        leftovers = leftovers == null ? List.of() : leftovers;
    }

    /** The results that mean a node matches its configuration. */
    public static final Set<String> SUCCESS = Set.of("changed", "unchanged");

    /** A stage and its duration. A failed stage is the last one. */
    public record TimedStage(String step, String started, long took) {}

    /**
     * A resource with planned changes.
     *
     * @param place where in the module it is declared; null if unknown
     * @param changes how the node differed, with long diffs truncated; empty if the operation is only repeated
     * @param title the title of its item; null if it has none
     */
    public record Planned(
            String module,
            String resource,
            @Nullable String place,
            List<ChangeRow> changes,
            @Nullable String title) {}

    /**
     * An operation that was sent to the node.
     *
     * @param outcome {@code done}, {@code failed}, {@code timed out}, or {@code unknown} if the connection was lost
     * @param status the exit status; null if there is none
     * @param output the last part of its output
     */
    public record Operation(
            String module,
            String resource,
            String summary,
            String outcome,
            @Nullable Integer status,
            String output,
            long took) {

        public static Operation of(RunEvent.OperationEnded ended) {
            int status = ended.status();
            String outcome = status == 0 ? "done" : status == -1 ? "unknown" : status == -2 ? "timed out" : "failed";
            return new Operation(
                    ended.module(),
                    ended.resource(),
                    ended.summary(),
                    outcome,
                    status < 0 ? null : status,
                    ended.output(),
                    ended.took().toMillis());
        }
    }

    /** A resource that still differs, and the attributes that differ. */
    public record Remaining(String module, String resource, List<String> differs) {}
}
