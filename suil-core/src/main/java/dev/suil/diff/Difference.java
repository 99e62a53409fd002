package dev.suil.diff;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One thing that differs between two workspaces, in the same way on all of {@code nodes}. Secrets appear as digests.
 *
 * @param module the module that declares it; empty for what belongs to the node itself
 * @param subject a resource such as {@code file /etc/motd}, {@code handler NAME} or {@code module NAME}; or the words node,
 *     deployment, phases, OS layers or order of MODULE
 * @param handlers the handlers that the change notifies
 * @param doubt why it only may change; null if the declaration certainly does
 * @param risk such as that someone's access ends; null for none
 * @param causes the edits behind it, which can be in the files of other nodes
 * @param nodes sorted
 */
public record Difference(
        Kind kind,
        String module,
        String subject,
        List<Detail> details,
        List<String> handlers,
        @Nullable String doubt,
        @Nullable String risk,
        List<Cause> causes,
        List<String> nodes) {

    public Difference {
        details = List.copyOf(details);
        handlers = List.copyOf(handlers);
        causes = List.copyOf(causes);
        nodes = List.copyOf(nodes);
    }

    /** What happens to the declaration. {@code REMOVED} is also a thing that is now declared absent. */
    public enum Kind {
        REMOVED,
        CHANGED,
        ADDED;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A field that differs.
     *
     * @param from null if it had no value, or if there is a diff
     * @param to null if it has no value, or if there is a diff
     * @param diff a unified diff without its two header lines; null for a short value
     */
    public record Detail(
            String what,
            @Nullable String from,
            @Nullable String to,
            @Nullable String diff) {}

    /**
     * An edited place.
     *
     * @param line 0 for the file as a whole
     * @param old whether the place is in the old workspace, because the new one no longer has what was written there
     */
    public record Cause(String file, int line, boolean old) {

        @Override
        public String toString() {
            String place = line == 0 ? file : file + ":" + line;
            return old ? Messages.text("Difference.old", place) : place;
        }
    }
}
