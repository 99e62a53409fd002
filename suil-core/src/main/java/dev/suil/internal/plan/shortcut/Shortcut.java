package dev.suil.internal.plan.shortcut;

import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.write.GroupReports;
import dev.suil.resource.Operation;
import java.util.List;

/**
 * Consecutive operations that a host can do as one, with one save, one sync and one watchdog. Its script reports the
 * finished resources with {@code suil_finished N} of {@link GroupReports}; printing that line is not enough. Nothing that
 * it has tried is repeated. If it fails, the next resource has failed with this status and output, and the later ones
 * were not started. Two kinds of status mean something else: {@link #DECLINED} and {@link #CUT_OFF}.
 */
public interface Shortcut {

    /** The status of a script that has tried nothing after its last report. The rest then runs one by one. */
    int DECLINED = 75;

    /** From this status on, the outcome of the unreported resources is unknown, as after a timeout. */
    int CUT_OFF = 128;

    /** Starts the line that follows the output of the finished resources, and ends with their number. */
    String FINISHED = "suil: finished ";

    /** Makes a script decline if it fails. It must change either everything or nothing. */
    static String declining(String script) {
        return "trap 'status=$?; [ $status = 0 ] || [ $status -ge " + CUT_OFF + " ] || exit " + DECLINED + "' EXIT\n"
                + "trap 'exit 143' HUP INT TERM\n(\n" + script + "\n)\n";
    }

    /** An empty shortcut of each kind. */
    static List<Shortcut> kinds() {
        return List.of(new JoinedPaths(), new JoinedAccounts(), new JoinedRemovals());
    }

    /** Takes the only operation of {@code changes} as its next one, or returns false and stays as it is. */
    boolean add(Operation operation, List<PlannedResource> changes);

    /** How many operations it must have. For fewer, it saves too little. */
    default int fewest() {
        return 4;
    }

    /** The operation that does all the work. */
    Operation operation(String summary);
}
