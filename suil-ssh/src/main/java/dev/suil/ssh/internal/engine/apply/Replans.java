package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.PathScript;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.shell.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The edits that the host has refused because their file had changed. They are read and planned again. */
final class Replans {

    /** How often one resource is planned again before it fails. */
    static final int MOST = 3;

    private final Map<ResourceId, Integer> times = new HashMap<>();
    private boolean due;

    static boolean isOutdated(Task task, int status) {
        return status == PathScript.OUTDATED && Effect.edits(task.request().operation());
    }

    /** Whether the task is planned again instead of failing. The tasks after it must then not run. */
    boolean takes(Task task, Outcome outcome) {
        boolean again = isOutdated(task, outcome.status())
                && !task.changes().isEmpty()
                && times.merge(task.changes().get(0).id(), 1, Integer::sum) <= MOST;
        due |= again;
        return again;
    }

    /** Whether a task was taken since the last call. */
    boolean takeDue() {
        boolean was = due;
        due = false;
        return was;
    }

    /** The resources that were taken. The host has marked their handlers as pending, even if nothing is left to do. */
    Set<ResourceId> resources() {
        return times.keySet();
    }
}
