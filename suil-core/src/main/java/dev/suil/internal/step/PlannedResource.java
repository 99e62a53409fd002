package dev.suil.internal.step;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Message;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a node's plan does to one resource. It can hold secrets, so readers get only its {@link PlanRow}.
 *
 * @param declared the resource with digests instead of secrets
 * @param changes the differences; empty if the operations only run because of {@code --force}
 * @param operations in order; empty if an operation of another resource does the work
 * @param with the earlier resource whose last operation also changes this one; null if this one has its own operations
 * @param notifies the handlers to run after the change
 * @param undecided whether the need for a change depends on earlier operations
 * @param unsettles the facts that are unknown after the operations, until they are read again
 * @param risks what cannot be taken back or will stop working. A module's first change also has the risks that the
 *     module declares
 * @param recheckedAfter if the resource is right now, the step after which it is read again; otherwise null
 */
public record PlannedResource(
        DeclaredResource declared,
        List<StepChange> changes,
        List<Operation> operations,
        @Nullable ResourceId with,
        List<HandlerRef> notifies,
        boolean undecided,
        Set<Fact<?, ?>> unsettles,
        List<Message> risks,
        List<AccessChange> access,
        @Nullable ResourceId recheckedAfter) {
    /** The type of the resources that prune. */
    public static final String LEFTOVER = "leftover";

    public ResourceId id() {
        return declared.resource().id();
    }

    /** The location of the declaration in the module; null if unknown. */
    public @Nullable Origin place() {
        return declared.place();
    }

    /** The facts that the plan is based on. */
    public Set<Fact<?, ?>> reads() {
        return declared.resource().reads();
    }

    public boolean changes(StepChange.Aspect aspect) {
        return changes.stream().anyMatch(change -> change.aspect() == aspect);
    }

    /** @param first the earlier resource whose last operation does the work of this one; null for none */
    public PlannedResource withOperations(List<Operation> others, @Nullable ResourceId first) {
        return new PlannedResource(
                declared, changes, others, first, notifies, undecided, unsettles, risks, access, recheckedAfter);
    }

    public PlannedResource withRisks(List<Message> more) {
        if (more.isEmpty()) {
            return this;
        }
        List<Message> all = Stream.concat(risks.stream(), more.stream()).toList();
        return new PlannedResource(
                declared, changes, operations, with, notifies, undecided, unsettles, all, access, recheckedAfter);
    }

    public PlannedResource asUndecided() {
        return new PlannedResource(
                declared, changes, operations, with, notifies, true, unsettles, risks, access, recheckedAfter);
    }
}
