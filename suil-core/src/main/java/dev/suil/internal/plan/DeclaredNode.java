package dev.suil.internal.plan;

import dev.suil.Node;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.stored.Probe;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node as its modules declare it on its host.
 *
 * @param node resolved with the host's actual OS
 * @param named the named facts of each module
 */
public record DeclaredNode(
        Node node, Probe probe, List<Desired> desired, Map<String, Map<String, @Nullable Object>> named) {}
