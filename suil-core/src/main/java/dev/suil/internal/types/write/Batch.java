package dev.suil.internal.types.write;

import dev.suil.resource.Operation;
import java.util.Optional;

/**
 * Joins the operations of adjacent resources in a module into one, such as packages in one transaction. It contains
 * everything that its operation does, including its standard input. Implementations must compare by value.
 */
public interface Batch {

    /** Joins this batch with {@code next}; empty if their operations must run one after the other. */
    Optional<Batch> and(Batch next);

    /** The operation that does all the work of the batch. */
    Operation operation();

    /** Returns {@code operation}, which can then be joined with others through this batch. */
    default Operation on(Operation operation) {
        return ShellOperation.of(operation).withBatch(this);
    }
}
