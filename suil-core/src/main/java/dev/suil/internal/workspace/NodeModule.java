package dev.suil.internal.workspace;

import dev.suil.Node;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A module assigned to a node.
 *
 * @param requiredBy the module that requires it; null if the node lists it directly
 * @param requires the modules that it requires on this node
 * @param code the name of its code: the module name, unless {@code modules.yaml} chooses a version for this node
 */
public record NodeModule(String name, @Nullable String requiredBy, Set<String> requires, String code) {

    public NodeModule {
        requires = Set.copyOf(requires);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeModule that
                && name.equals(that.name)
                && Objects.equals(requiredBy, that.requiredBy)
                && requires.equals(that.requires)
                && code.equals(that.code);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, requiredBy, requires, code);
    }

    /** A {@link Node} that knows these details. Each one does. */
    public interface Owner extends Node {
        /** The modules in run order. */
        List<NodeModule> modules();
    }

    /** The modules of {@code node}, in run order. */
    public static List<NodeModule> of(Node node) {
        return ((Owner) node).modules();
    }
}
