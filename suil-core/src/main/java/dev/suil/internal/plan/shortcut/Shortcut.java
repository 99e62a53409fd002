package dev.suil.internal.plan.shortcut;

import dev.suil.plan.PlannedResource;
import dev.suil.resource.Operation;
import java.util.List;

/**
 * Consecutive operations that a host can do as one, with one save, one sync and one watchdog. A shortcut may fail
 * wherever the host is not as it expects: its operations then run one by one, and report their own failures.
 */
public interface Shortcut {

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
