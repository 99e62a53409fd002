package dev.suil.module;

import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import java.util.Map;
import java.util.Set;

/**
 * A module written in Java: it gets its configuration, and declares the resources that a node should have. It never
 * reads the node itself.
 *
 * @param <C> the type of its configuration: a record whose components are its keys, or {@link Map}
 */
public interface Module<C> {

    /** The type of the configuration. */
    Class<C> configuration();

    /** The systems that the module is made for. By default, it runs on all without a message. */
    default Supports supports() {
        return Supports.ALL;
    }

    /**
     * The facts that must be read from the node before {@link #declare}, which gets them from
     * {@code resources.node().facts()}. They must not depend on a secret. None by default, because each resource
     * reads the facts that it needs itself. With probes, suil can only declare the resources after it has connected to
     * the node, which takes one extra read.
     */
    default Set<Fact<?, ?>> probes(C configuration, NodeContext node) {
        return Set.of();
    }

    /** Declares the resources of the node. Called several times in a run, so it must depend only on its arguments. */
    void declare(C configuration, Resources resources);
}
