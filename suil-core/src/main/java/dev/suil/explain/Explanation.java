package dev.suil.explain;

import java.util.List;

/**
 * Explains which layers and lookups a node's value comes from.
 *
 * @param node the node's name
 * @param layers every layer that the node may have, lowest first, including those that do not exist
 * @param root the explained value
 */
public record Explanation(String node, List<LayerLookup> layers, Part root) {

    public Explanation {
        layers = List.copyOf(layers);
    }

    /** Whether no layer has an effect on the value. */
    public boolean isEmpty() {
        return root.contributions().isEmpty();
    }
}
