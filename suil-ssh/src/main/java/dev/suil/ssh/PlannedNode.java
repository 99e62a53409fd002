package dev.suil.ssh;

import dev.suil.plan.NodePlan;
import dev.suil.plan.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One node of a {@link SavedPlan}. It contains no secrets. Only suil implements this interface. */
public interface PlannedNode {

    String name();

    String phase();

    RunEvent.NodeResult result();

    /** Why the node failed. */
    Optional<RunResult.Failure> failure();

    /** The resources to change and the handlers to run, in order. */
    List<Step> steps();

    /** All that cannot be taken back or stops working, as {@code module: text}. Some risks belong to no step. */
    List<String> risks();

    /** What is no longer declared and still exists. */
    List<NodePlan.Leftover> leftovers();

    /** Whether it has no steps. */
    default boolean isEmpty() {
        return steps().isEmpty();
    }

    /** The node as its file has it, in plain maps and lists. Jackson writes this. */
    Map<String, @Nullable Object> toJava();
}
