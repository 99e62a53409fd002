package dev.suil.ssh;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.suil.PhaseRule;
import dev.suil.Run;
import dev.suil.ssh.internal.stored.PlanFile;
import dev.suil.ssh.internal.stored.ReviewedPlan;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a dry run found. The user can review them and then apply exactly those changes. A plan contains no
 * secrets. Only suil implements this interface, and later versions may add methods.
 *
 * <pre>{@code
 * SavedPlan plan = SuilRun.of(workspace, run, settings).plan();
 * RunResult result = SuilRun.of(workspace, run, settings).apply(plan);
 * }</pre>
 */
@JsonDeserialize(as = ReviewedPlan.class)
public interface SavedPlan {

    /**
     * Reads a plan that {@link #write} wrote. A plan that another version of suil saved can be shown, but not applied.
     *
     * @throws IOException if {@code json} is not a plan, or has a newer format than this version reads
     */
    static SavedPlan read(byte[] json) throws IOException {
        return PlanFile.read(json);
    }

    /** The plan of each node, in run order. */
    List<PlannedNode> nodes();

    Optional<PlannedNode> node(String name);

    /** Whether every node could be planned. A plan without nodes is not OK, except for a shard. */
    boolean ok();

    /** Whether applying the plan would do anything. */
    boolean changes();

    /** Why nodes could not be planned, by node. An apply leaves them out. A plan stores no hints. */
    Map<String, RunResult.Failure> failures();

    /** What the dry run warned of. */
    List<String> warnings();

    /** The Git commit of the workspace. */
    Optional<String> commit();

    /**
     * Returns the part of the plan for these nodes, with all their steps, risks and warnings. Report, save and apply it
     * like the whole plan, with the same {@link Run}.
     *
     * @throws IllegalArgumentException if the plan lacks one of the nodes
     */
    SavedPlan only(Collection<String> nodes);

    /** Whether this version of suil saved the plan. Any other plan can be shown, but not applied. */
    boolean fromThisVersion();

    /** The run for which the plan was made. */
    Run selected();

    /**
     * The run that applies the plan. It selects only the nodes that could be planned, in the reviewed phases. If a
     * program's phases have {@linkplain PhaseRule#before commands}, pass them to {@link Run#phases} again.
     */
    Run applied();

    /**
     * Returns a copy of {@code others} with this plan and its options. A dry run stays a dry run, which tells whether the
     * plan is still valid. To apply the plan, use {@link SuilRun#apply(SavedPlan)}.
     */
    RunSettings settings(RunSettings others);

    /** The content of its file, in plain maps and lists. Jackson writes this, and reads it again. */
    Map<String, @Nullable Object> toJava();

    /** Writes the plan as JSON and flushes {@code out}, but does not close it. */
    void write(OutputStream out) throws IOException;
}
