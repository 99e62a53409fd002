package dev.suil.internal.diff;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.text.Messages;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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
public record FoundDifference(
        Kind kind,
        String module,
        String subject,
        List<ChangeRow> details,
        List<String> handlers,
        @Nullable String doubt,
        @Nullable String risk,
        List<Cause> causes,
        List<String> nodes) {

    public FoundDifference {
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

    /** One that has no handlers, risk, causes and nodes yet. */
    static FoundDifference plain(
            Kind kind, String module, String subject, List<ChangeRow> details, @Nullable String doubt) {
        return new FoundDifference(kind, module, subject, details, List.of(), doubt, null, List.of(), List.of());
    }

    static FoundDifference doubted(FoundDifference one, String doubt) {
        return one.doubt() == null ? withDoubt(one, doubt) : one;
    }

    static FoundDifference withDoubt(FoundDifference one, @Nullable String doubt) {
        return new FoundDifference(
                one.kind(),
                one.module(),
                one.subject(),
                one.details(),
                one.handlers(),
                doubt,
                one.risk(),
                one.causes(),
                one.nodes());
    }

    static FoundDifference withDetails(FoundDifference one, List<ChangeRow> details) {
        return new FoundDifference(
                one.kind(),
                one.module(),
                one.subject(),
                details,
                one.handlers(),
                one.doubt(),
                one.risk(),
                one.causes(),
                one.nodes());
    }

    static FoundDifference placed(FoundDifference one, Collection<Cause> causes, Collection<String> nodes) {
        return new FoundDifference(
                one.kind(),
                one.module(),
                one.subject(),
                one.details(),
                one.handlers(),
                one.doubt(),
                one.risk(),
                List.copyOf(causes),
                List.copyOf(nodes));
    }

    static List<FoundDifference> caused(List<FoundDifference> differences, List<Edits.Edit> edits) {
        Causes causes = new Causes();
        causes.add(edits);
        return causes.assign(differences, subject -> Set.of());
    }

    static FoundDifference withEffects(FoundDifference one, List<String> handlers, List<String> risks) {
        return new FoundDifference(
                one.kind(),
                one.module(),
                one.subject(),
                one.details(),
                handlers,
                one.doubt(),
                risks.isEmpty() ? null : String.join("; ", risks),
                one.causes(),
                one.nodes());
    }
}
