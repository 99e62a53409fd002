package dev.suil.internal.diff;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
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

        Step.Kind ofStep() {
            return switch (this) {
                case ADDED -> Step.Kind.CREATE;
                case CHANGED -> Step.Kind.CHANGE;
                case REMOVED -> Step.Kind.REMOVE;
            };
        }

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

    FoundDifference doubted(String reason) {
        return doubt == null ? withDoubt(reason) : this;
    }

    FoundDifference withDoubt(@Nullable String other) {
        return new FoundDifference(kind, module, subject, details, handlers, other, risk, causes, nodes);
    }

    FoundDifference withDetails(List<ChangeRow> others) {
        return new FoundDifference(kind, module, subject, others, handlers, doubt, risk, causes, nodes);
    }

    FoundDifference placed(Collection<Cause> edits, Collection<String> names) {
        return new FoundDifference(
                kind, module, subject, details, handlers, doubt, risk, List.copyOf(edits), List.copyOf(names));
    }

    /** Equal for the same difference on other nodes, or with other causes. */
    FoundDifference unplaced() {
        return placed(List.of(), List.of());
    }

    List<FoundDifference> causedBy(List<Edits.Edit> edits) {
        Causes all = new Causes();
        all.add(edits);
        return all.assign(List.of(this), subject -> Set.of());
    }

    FoundDifference withEffects(List<String> notified, List<String> risks) {
        String all = risks.isEmpty() ? null : String.join("; ", risks);
        return new FoundDifference(kind, module, subject, details, notified, doubt, all, causes, nodes);
    }

    /** Changes the two texts that can have the name of its resource. */
    FoundDifference renamed(UnaryOperator<String> change) {
        String named = risk == null ? null : change.apply(risk);
        return new FoundDifference(kind, module, change.apply(subject), details, handlers, doubt, named, causes, nodes);
    }
}
