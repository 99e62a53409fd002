package dev.suil.plan;

import dev.suil.SuilException;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes that an apply would make on a node, with the rows, masks and warnings of a dry run. {@code toString} gives
 * them as text. Only suil implements this interface, and later versions may add methods.
 */
public interface NodePlan {

    /** An object that suil applied earlier, that has left the data, and that is still on the host. */
    interface Leftover {
        /** The module that declared it. */
        String module();

        /** Such as {@code file /etc/motd}. */
        String name();

        /** Whether it lets a user log in or gives a right. */
        boolean access();

        /** Whether the plan removes it. */
        boolean pruned();

        /** Whether a run with pruning would remove it. */
        boolean prunable();

        /** Whether pruning keeps it, because it may have left the data by mistake. */
        boolean waits();

        /** Why it stays, or why a part of it does. */
        Optional<String> reason();
    }

    /** The resources to change and the handlers to run, in the order of a dry run. */
    List<Step> steps();

    /** The {@link #steps} without the handlers. */
    List<Step> resources();

    /** The steps by module, in the order of the apply. A module that runs handlers between resources has several parts. */
    List<ModulePlan> modules();

    List<Leftover> leftovers();

    /** All that cannot be taken back or stops working, as {@code module: text}. Some risks belong to no step. */
    List<String> risks();

    /** Why resources would fail. The plan does not have these resources, and must not be applied. */
    List<Problem> problems();

    /** What a dry run warns of. The plan can still be applied. */
    List<Problem> warnings();

    /** What may go wrong or could not be known, one sentence each. */
    List<String> notes();

    /** Whether there is nothing to do. If there are no {@link #problems} either, the node matches its data. */
    boolean isEmpty();

    /**
     * Returns this plan if it can be applied.
     *
     * @throws SuilException if a resource would fail, with every such problem
     */
    default NodePlan orThrow() {
        SuilException.throwIfAny(problems());
        return this;
    }

    /** The plan in plain maps and lists. Jackson writes this. */
    Map<String, @Nullable Object> toJava();

    /** Writes {@link #toJava} as JSON and flushes {@code out}, but does not close it. */
    void write(OutputStream out) throws IOException;
}
