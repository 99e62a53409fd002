package dev.suil.internal.step;

import dev.suil.plan.StepInfo;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a step. Events, saved plans, records and diffs have it, and reports decide by it alone.
 *
 * @param type empty for a handler
 * @param path the file of which it edits a part; null for other steps
 * @param after for a step that is only rechecked, the resource of the step that causes that
 */
public record StepFacts(
        String module,
        String resource,
        String type,
        String name,
        Kind kind,
        StepRole role,
        @Nullable String path,
        Certainty certainty,
        @Nullable String after,
        List<ChangeFacts> changes,
        List<AccessChange> access,
        List<String> risks,
        @Nullable Outcome outcome)
        implements StepInfo {

    public StepFacts {
        changes = List.copyOf(changes);
        access = List.copyOf(access);
        risks = List.copyOf(risks);
    }

    /** A certain step without changes, access and risks. */
    public static StepFacts of(String module, String type, String name, Kind kind, StepRole role) {
        String resource = role == StepRole.HANDLER ? "handler " + name : (type + " " + name).strip();
        return new StepFacts(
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

    public static StepFacts handler(String module, String name) {
        return of(module, "", name, Kind.RUN, StepRole.HANDLER);
    }

    /** Its type and its name. */
    public String subject() {
        return (type + " " + name).strip();
    }

    public StepFacts named(String id, @Nullable String file) {
        return new StepFacts(
                module, id, type, name, kind, role, file, certainty, after, changes, access, risks, outcome);
    }

    public StepFacts with(Kind other) {
        return new StepFacts(
                module, resource, type, name, other, role, path, certainty, after, changes, access, risks, outcome);
    }

    public StepFacts with(Certainty other, @Nullable String cause) {
        return new StepFacts(
                module, resource, type, name, kind, role, path, other, cause, changes, access, risks, outcome);
    }

    public StepFacts with(Outcome other) {
        return new StepFacts(
                module, resource, type, name, kind, role, path, certainty, after, changes, access, risks, other);
    }

    public StepFacts withChanges(List<ChangeFacts> others) {
        return new StepFacts(
                module, resource, type, name, kind, role, path, certainty, after, others, access, risks, outcome);
    }

    public StepFacts withDangers(List<AccessChange> itsAccess, List<String> itsRisks) {
        return new StepFacts(
                module, resource, type, name, kind, role, path, certainty, after, changes, itsAccess, itsRisks,
                outcome);
    }

    /** Returns a copy with {@code mask} over all its text that can come from the data. */
    public StepFacts masked(UnaryOperator<String> mask) {
        UnaryOperator<List<String>> each = texts -> texts.stream().map(mask).toList();
        return new StepFacts(
                module,
                resource,
                type,
                mask.apply(name),
                kind,
                role,
                path,
                certainty,
                after,
                changes.stream()
                        .map(one -> one.items() == null
                                ? one
                                : new ChangeFacts(
                                        one.traits(),
                                        new ListChange(
                                                each.apply(one.items().added()),
                                                each.apply(one.items().removed()))))
                        .toList(),
                access.stream().map(one -> one.withWhat(mask.apply(one.what()))).toList(),
                each.apply(risks),
                outcome);
    }
}
