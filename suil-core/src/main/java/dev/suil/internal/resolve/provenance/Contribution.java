package dev.suil.internal.resolve.provenance;

import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The effect of one layer on a value.
 *
 * @param layer the layer
 * @param place the location of the value in the layer, or of its tag if it has one
 * @param tag the tag that caused the effect, which may belong to a mapping that contains the value; null for none
 * @param written the value in the layer, without its tag; not a value for this path if the layer
 *     {@linkplain #deletes deletes} it
 */
public record Contribution(
        LayerLookup layer, Origin place, @Nullable Tag tag, Effect effect, Written written) {

    /** Whether the layer removes the value. {@link #written} is then not a value for this path. */
    public boolean deletes() {
        return effect == Effect.DELETED || effect == Effect.NOTHING && tag != null;
    }

    /** The possible effects of a layer on a value. */
    public enum Effect {
        /** Lower layers do not have the value. */
        SET,
        /** The mapping was merged with the one from lower layers, or the list was merged by name. */
        MERGED,
        /** The items were appended to the list from lower layers. */
        APPENDED,
        /** The value replaces the one from lower layers. */
        REPLACED,
        /** The value from lower layers was removed. */
        DELETED,
        /** The value is a lookup, so it comes from other nodes. Lower layers do not have the value. */
        LOOKED_UP,
        /** The layer has an empty value, which changes nothing, or deletes a value that does not exist. */
        NOTHING
    }
}
