package dev.suil.internal.types.contract;

import dev.suil.resource.Operation;

/** A resource whose change cannot be taken back by restoring files, such as an application of containers. */
public interface CustomRollback {

    /**
     * Takes back this apply's change after it, or a later check, has failed. It prints one of {@code restored},
     * {@code removed}, {@code unknown} and {@code final SERVICES}, or nothing if nothing changed. Resources with equal
     * operations roll back together.
     */
    Operation rollback();
}
