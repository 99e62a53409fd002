package dev.suil.internal.plan;

import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.write.Batch;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Joins the operations of consecutive resources into one operation if possible. */
final class Batcher {

    private final List<PlannedResource> joined = new ArrayList<>();
    private final List<PlannedResource> together = new ArrayList<>();
    private Optional<Batch> batch = Optional.empty();

    /**
     * A batch never spans another resource that changes, because a later package may depend on that change. An optional
     * resource is never batched, since it may fail.
     */
    void add(PlannedResource resource) {
        Optional<Batch> both = and(batch, resource);
        if (both.isEmpty()) {
            end();
        }
        together.add(resource);
        batch = both;
    }

    /** Returns the added resources in their order, with their operations batched. */
    List<PlannedResource> joined() {
        end();
        return joined.stream().toList();
    }

    private Optional<Batch> and(Optional<Batch> before, PlannedResource next) {
        if (together.isEmpty()
                || next.operations().size() != 1
                || next.declared().optional()
                || together.get(0).declared().optional()) {
            return Optional.empty();
        }
        List<Operation> operations = together.get(0).operations();
        if (operations.isEmpty()) {
            return Optional.empty();
        }
        ShellOperation last = ShellOperation.of(operations.get(operations.size() - 1));
        ShellOperation one = ShellOperation.of(next.operations().get(0));
        return before.isEmpty() ? last.and(one) : last.withBatch(before.get()).and(one);
    }

    /** Ends the current group. Its combined operation is created here, once all members are known. */
    private void end() {
        if (batch.isEmpty()) {
            joined.addAll(together);
        } else {
            PlannedResource first = together.get(0);
            Operation last = first.operations().get(first.operations().size() - 1);
            joined.add(withLast(first, ShellOperation.of(last).doing(batch.get())));
            together.stream()
                    .skip(1)
                    .map(other -> other.withOperations(List.of(), first.id()))
                    .forEach(joined::add);
        }
        together.clear();
    }

    private static PlannedResource withLast(PlannedResource resource, Operation last) {
        List<Operation> operations = new ArrayList<>(resource.operations());
        operations.set(operations.size() - 1, last);
        return resource.withOperations(operations, resource.with());
    }
}
