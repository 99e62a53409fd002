package dev.suil.internal.resolve.provenance;

import org.jspecify.annotations.Nullable;

/**
 * A layer that a node may have, and whether it exists.
 *
 * @param file its path in the workspace, or the name of another source; contains placeholders that have no value for
 *     the node
 * @param pattern the hierarchy pattern that produced the path; null for a module's own data and for layers added by the
 *     run
 * @param module the module that it belongs to; null for none
 * @param requiredBy the module that requires that module; null if the node lists it directly
 * @param state whether the layer is used, or why not
 */
public record LayerLookup(
        String file,
        @Nullable String pattern,
        @Nullable String module,
        @Nullable String requiredBy,
        State state) {

    /** Whether a layer is used, or why not. */
    public enum State {
        FOUND,
        /** The file does not exist. */
        ABSENT,
        /** The layer is left out because the OS of the node is unknown. */
        OS_UNKNOWN,
        /** The layer is left out because the node does not have the label. */
        NO_LABEL
    }
}
