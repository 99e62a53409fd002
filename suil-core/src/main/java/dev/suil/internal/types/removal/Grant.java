package dev.suil.internal.types.removal;

import dev.suil.resource.Facts;
import java.util.List;

/**
 * Access that a host can have had before suil. The facts of these methods include {@link #readsToPrune}, and they may
 * throw like {@link #note}.
 */
public interface Grant extends Removable {

    @Override
    default boolean givesAccess() {
        return true;
    }

    /**
     * Whether {@code deployment.adopt_access} lets pruning end it. {@link #prune} then gets an empty {@link Past#found}.
     */
    default boolean isAdoptable(Facts facts) {
        return true;
    }

    /** The items that end it without pruning, as {@link ItemText}; empty if there are none. */
    List<String> endedBy(Facts facts);
}
