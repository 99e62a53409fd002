package dev.suil.internal.step;

import dev.suil.internal.support.text.Message;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a built-in resource has to do on a host. {@link Plan} is its public view, and describes its parts. */
public record Work(
        List<StepChange> changes,
        List<Operation> operations,
        Map<Fact<?, ?>, Object> predicted,
        boolean unforeseen,
        List<Message> risks) {
    private static final Work NOTHING = new Work(List.of(), List.of(), Map.of());

    public Work {
        changes = List.copyOf(changes);
        operations = List.copyOf(operations);
        predicted = Map.copyOf(predicted);
        risks = List.copyOf(risks);
    }

    public Work(
            List<StepChange> changes,
            List<Operation> operations,
            Map<Fact<?, ?>, Object> predicted,
            boolean unforeseen) {
        this(changes, operations, predicted, unforeseen, List.of());
    }

    public Work(List<StepChange> changes, List<Operation> operations, Map<Fact<?, ?>, Object> predicted) {
        this(changes, operations, predicted, false);
    }

    public static Work nothing() {
        return NOTHING;
    }

    /** The work of a custom type. Its text stays as it is. */
    public static Work of(Plan plan) {
        return new Work(
                plan.changes().stream().map(StepChange::of).toList(),
                plan.operations(),
                plan.predicted(),
                plan.unforeseen(),
                plan.risks().stream().map(Message::from).toList());
    }

    public Work withRisk(Message risk) {
        return new Work(
                changes,
                operations,
                predicted,
                unforeseen,
                Stream.concat(risks.stream(), Stream.of(risk)).toList());
    }

    public boolean isNothing() {
        return changes.isEmpty() && operations.isEmpty();
    }

    public boolean changes(StepChange.Aspect aspect) {
        return changes.stream().anyMatch(change -> change.aspect() == aspect);
    }

    public Plan view() {
        return new Plan(
                changes.stream().map(StepChange::view).toList(),
                operations,
                predicted,
                unforeseen,
                risks.stream().map(Message::toString).toList());
    }
}
