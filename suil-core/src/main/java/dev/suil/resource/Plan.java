package dev.suil.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The changes that a resource needs on a node.
 *
 * @param changes the differences in human-readable form; empty if there are none, even if the operations are forced
 * @param operations the operations that remove the differences, in order
 * @param predicted the facts that the operations change, with their new values; later resources are planned with them
 * @param unforeseen whether the operations may also change other objects, as a package installation or a command can. An
 *     apply then reads the facts for later resources again
 * @param risks what the operations do that cannot be taken back, or what stops working. A plan shows these first
 */
public record Plan(
        List<Change> changes,
        List<Operation> operations,
        Map<Fact<?, ?>, Object> predicted,
        boolean unforeseen,
        List<String> risks) {

    private static final Plan NOTHING = new Plan(List.of(), List.of(), Map.of());

    public Plan {
        changes = List.copyOf(changes);
        operations = List.copyOf(operations);
        predicted = Map.copyOf(predicted);
        risks = List.copyOf(risks);
    }

    /** A plan whose operations change only the predicted facts. */
    public Plan(List<Change> changes, List<Operation> operations, Map<Fact<?, ?>, Object> predicted) {
        this(changes, operations, predicted, false, List.of());
    }

    /** Returns a copy with one more risk, such as {@code the database shop is dropped}. It must hold no secret. */
    public Plan withRisk(String risk) {
        List<String> all = new ArrayList<>(risks);
        all.add(risk);
        return new Plan(changes, operations, predicted, unforeseen, all);
    }

    /** An empty plan: the node matches the resource. */
    public static Plan nothing() {
        return NOTHING;
    }
}
