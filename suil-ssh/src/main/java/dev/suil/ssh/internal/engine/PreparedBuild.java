package dev.suil.ssh.internal.engine;

import dev.suil.Node;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.resource.Facts;
import dev.suil.ssh.RunEvent.NodeResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What a run has built for one node before the first phase. The defaults are those of a node without a build. */
public interface PreparedBuild {

    PreparedBuild NONE = new PreparedBuild() {};

    /** Returns the built form of {@code declared}, or {@code declared} itself if this is not its build. */
    default PreparedResource built(PreparedResource declared) {
        return declared;
    }

    /** Whether the build is still valid after the node was resolved again. */
    default boolean fits(Node before, Node now) {
        return true;
    }

    /** Returns the declarations to plan on a host with these facts. */
    default List<Desired> toPlan(List<Desired> desired, Facts facts) {
        return desired;
    }

    /** The time after which the host undoes an apply that is not confirmed; empty for the node's own setting. */
    default Optional<Duration> confirm() {
        return Optional.empty();
    }

    /** Returns details that the plan omits. */
    default Optional<String> notice(NodeResult result, Facts facts) {
        return Optional.empty();
    }
}
