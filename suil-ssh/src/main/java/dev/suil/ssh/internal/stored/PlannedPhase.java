package dev.suil.ssh.internal.stored;

import dev.suil.ssh.SavedPlan;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A phase of a {@link SavedPlan}. Each {@link StoredNode} names its phase.
 *
 * @param parallel how many of its nodes may run at the same time; null if the dry run's settings replaced the limit in
 *     common.yaml
 * @param failures how many nodes may fail before no more are started
 * @param custom whether a program defined it, instead of common.yaml
 */
public record PlannedPhase(String name, @Nullable Integer parallel, int failures, boolean custom) {

    public PlannedPhase {
        Objects.requireNonNull(name, "name");
    }
}
