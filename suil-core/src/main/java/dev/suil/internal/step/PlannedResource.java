package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.Origin;
import dev.suil.internal.plan.PlanJson;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A resource to change, with its differences and operations.
 *
 * @param declared the resource with digests instead of secrets
 * @param changes the differences; empty if the operations only run because of {@code --force}
 * @param operations the operations that resolve the differences, in order; empty if an operation of another resource
 *     does that
 * @param with the earlier resource whose last operation also changes this one; null if this one has its own operations
 * @param notifies the handlers to run after the change
 * @param undecided whether the need for a change depends on earlier operations. For example, a package may install a
 *     file that should be absent, or start a service that should run
 * @param unsettles the facts that are unknown after the operations, until they are read again
 * @param risks what cannot be taken back or will stop working, without secrets. A module's first change also has the
 *     risks that the module declares
 */
public record PlannedResource(
        DeclaredResource declared,
        List<PlannedChange> changes,
        List<Operation> operations,
        @Nullable ResourceId with,
        List<HandlerRef> notifies,
        boolean undecided,
        Set<Fact<?, ?>> unsettles,
        List<String> risks) {

    public PlannedResource {
        changes = changes instanceof Step.Changes ? changes : List.copyOf(changes);
        operations = List.copyOf(operations);
        notifies = List.copyOf(notifies);
        risks = List.copyOf(risks);
    }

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

    @JsonValue
    Map<String, @Nullable Object> json() {
        return PlanJson.of(this);
    }
}
