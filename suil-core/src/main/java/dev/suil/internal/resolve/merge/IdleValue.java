package dev.suil.internal.resolve.merge;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import org.jspecify.annotations.Nullable;

/**
 * A value in a higher layer that looks as if it took something away, but does not do that, or that may have been left
 * empty by accident.
 *
 * @param name the key, or the item that {@code !delete} names
 * @param below the value of the lower layers that stays or is lost; null if there is none
 * @param meant a name in the lower layers that is one slip from {@code name}; null for none
 */
public record IdleValue(
        Kind kind,
        KeyPath path,
        Origin place,
        String name,
        @Nullable Written below,
        @Nullable String meant) {

    public enum Kind {
        /** A {@code !delete} that no lower layer matches. */
        DELETE,
        /** A {@code !delete} of an item that no lower layer matches, unless a lookup or a reference brings it. */
        DELETE_COMPUTED,
        /** {@code []} over a list with items, which all stay. */
        EMPTY_LIST,
        /** A key without a value over a single value, which is lost. */
        NO_VALUE
    }
}
