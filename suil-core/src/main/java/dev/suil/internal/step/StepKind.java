package dev.suil.internal.step;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Change;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a step does to its thing. */
public enum StepKind {
    CREATE,
    CHANGE,
    REMOVE,
    RUN;

    private static final Set<String> RUNNING = Set.of("command", "wait_for", "http");

    /** These changes are about other things than the resource's own. */
    private static final Set<String> OF_OTHERS = Set.of("others", "old files");

    /**
     * The kind of a step as events, saved plans and records have it. Their changes have no aspect, but the values that
     * stand for one are the same in all releases.
     *
     * @param changes the changes of single values
     */
    public static StepKind of(String type, String name, List<Change.Attribute> changes) {
        if (type.equals(Step.LEFTOVER)) {
            return REMOVE;
        } else if (RUNNING.contains(type) || type.equals("upgrade") && name.equals("restart")) {
            return RUN;
        } else if (changes.isEmpty() || type.matches("upgrade|service|sysctl")) {
            return CHANGE;
        }
        Change.Attribute first = changes.get(0);
        if (isGone(first.to()) && !OF_OTHERS.contains(first.what()) && !"undeclared".equals(first.from())) {
            return REMOVE;
        }
        return isMissing(first.from()) ? CREATE : CHANGE;
    }

    /** Whether the new value of a change says that its thing goes. */
    public static boolean isGone(@Nullable String to) {
        return "absent".equals(to) || "purged".equals(to);
    }

    /** Whether the old value of a change says that its thing is not there, or not known to be. */
    public static boolean isMissing(@Nullable String from) {
        return "absent".equals(from) || isUnknown(from);
    }

    public static boolean isUnknown(@Nullable String from) {
        return Messages.text("Change.unknown").equals(from);
    }
}
