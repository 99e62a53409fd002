package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.plan.Step.Kind;
import dev.suil.plan.Step.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a step. Events, saved plans, records and diffs have it, and reports decide by it alone.
 *
 * @param type empty for a handler
 * @param path the file of which it edits a part; null for other steps
 * @param after for a step that is only rechecked, the resource of the step that causes that
 */
public record StepSummary(
        String module,
        String resource,
        String type,
        String name,
        Kind kind,
        StepRole role,
        @Nullable String path,
        Certainty certainty,
        @Nullable String after,
        List<ChangeSummary> changes,
        List<AccessChange> access,
        List<String> risks,
        @Nullable Outcome outcome) {

    public enum Certainty {
        /** It happens, unless the apply fails or the host changes first. */
        CERTAIN,
        /** Only the host or an earlier step can tell. */
        UNDECIDED,
        /** The item is right now. It is read again after an earlier step, and changed only if that has made it wrong. */
        RECHECKED;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public StepSummary {
        changes = List.copyOf(changes);
        access = List.copyOf(access);
        risks = List.copyOf(risks);
    }

    /** A certain step without changes, access and risks. */
    public static StepSummary of(String module, String type, String name, Kind kind, StepRole role) {
        String resource = role == StepRole.HANDLER ? "handler " + name : (type + " " + name).strip();
        return new StepSummary(
                module,
                resource,
                type,
                name,
                kind,
                role,
                null,
                Certainty.CERTAIN,
                null,
                List.of(),
                List.of(),
                List.of(),
                null);
    }

    public static StepSummary handler(String module, String name) {
        return of(module, "", name, Kind.RUN, StepRole.HANDLER);
    }

    /** Its type and its name. */
    public String subject() {
        return (type + " " + name).strip();
    }

    public StepSummary named(String id, @Nullable String file) {
        return new StepSummary(
                module, id, type, name, kind, role, file, certainty, after, changes, access, risks, outcome);
    }

    public StepSummary with(Kind other) {
        return new StepSummary(
                module, resource, type, name, other, role, path, certainty, after, changes, access, risks, outcome);
    }

    public StepSummary with(Certainty other, @Nullable String cause) {
        return new StepSummary(
                module, resource, type, name, kind, role, path, other, cause, changes, access, risks, outcome);
    }

    public StepSummary with(Outcome other) {
        return new StepSummary(
                module, resource, type, name, kind, role, path, certainty, after, changes, access, risks, other);
    }

    public StepSummary withChanges(List<ChangeSummary> others) {
        return new StepSummary(
                module, resource, type, name, kind, role, path, certainty, after, others, access, risks, outcome);
    }

    public StepSummary withDangers(List<AccessChange> itsAccess, List<String> itsRisks) {
        return new StepSummary(
                module, resource, type, name, kind, role, path, certainty, after, changes, itsAccess, itsRisks,
                outcome);
    }

    /** Returns a copy with {@code mask} over all its text that can come from the data. */
    public StepSummary masked(UnaryOperator<String> mask) {
        return new StepSummary(
                module,
                resource,
                type,
                mask.apply(name),
                kind,
                role,
                path,
                certainty,
                after,
                changes.stream().map(one -> one.masked(mask)).toList(),
                access.stream().map(one -> one.withWhat(mask.apply(one.what()))).toList(),
                risks.stream().map(mask).toList(),
                outcome);
    }
}
