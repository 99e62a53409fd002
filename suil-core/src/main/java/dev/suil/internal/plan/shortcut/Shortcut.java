package dev.suil.internal.plan.shortcut;

import dev.suil.plan.PlannedResource;
import dev.suil.resource.Operation;
import java.util.List;

/**
 * Consecutive operations that a host can do as one, with one save, one sync and one watchdog. A shortcut may fail
 * wherever the host is not as it expects: its unfinished operations then run one by one, and report their own failures.
 * A status below {@link #CUT_OFF} says that the operations after the first unfinished one have changed nothing.
 */
public interface Shortcut {

    /** The lowest status of a script that a signal has ended, or that cannot tell what it has done. */
    int CUT_OFF = 128;

    /** Starts a line of the output, which ends with the number of operations that are finished. */
    String FINISHED = "suil: finished ";

    /** An empty shortcut of each kind. */
    static List<Shortcut> kinds() {
        return List.of(new NewPaths(), new JoinedEdits(), new JoinedAccounts());
    }

    /** Takes the only operation of {@code changes} as its next one, or returns false and stays as it is. */
    boolean add(Operation operation, List<PlannedResource> changes);

    /** How many operations it must have. For fewer, a failure would cost more than a success saves. */
    default int fewest() {
        return 4;
    }

    /** The operation that does all the work. */
    Operation operation(String summary);
}
