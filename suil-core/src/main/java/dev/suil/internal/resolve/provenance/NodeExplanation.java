package dev.suil.internal.resolve.provenance;

import java.util.List;

/**
 * Explains which layers and lookups a node's value comes from.
 *
 * @param node the node's name
 * @param layers every layer that the node may have, lowest first, including those that do not exist
 * @param root the explained value
 * @param references the values that it refers to with {@code !REF}, directly or through other references; each once
 */
public record NodeExplanation(String node, List<LayerLookup> layers, Part root, List<Part> references) {

    public NodeExplanation {
        layers = List.copyOf(layers);
        references = List.copyOf(references);
    }

    /** Whether no layer has an effect on the value. */
    public boolean isEmpty() {
        return root.contributions().isEmpty();
    }
}
