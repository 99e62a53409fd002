package dev.suil.internal.resolve.provenance;

import dev.suil.data.KeyPath;
import dev.suil.data.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Explains where a value, or a part of it, comes from.
 *
 * @param path the path in the node's data, with list indexes as keys
 * @param contributions the effect of each layer that has one, lowest first
 * @param lookups the lookups that are this value, or items of this list
 * @param parts the entries of a mapping, with deleted ones last; or the items of a list
 * @param value the resolved value; null if there is none
 */
public record Part(
        KeyPath path,
        List<Contribution> contributions,
        List<Lookup> lookups,
        List<Part> parts,
        @Nullable Value value) {

    public Part {
        contributions = List.copyOf(contributions);
        lookups = List.copyOf(lookups);
        parts = List.copyOf(parts);
    }
}
