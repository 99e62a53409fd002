package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Tagged;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Walks merged trees. */
final class MergedTrees {

    private MergedTrees() {}

    /** Visits every value, parents before children. Also visits every key, passing its mapping and index. */
    static void all(
            Entries<? extends Written> entries,
            Consumer<Written> values,
            BiConsumer<Entries<? extends Written>, Integer> keys) {
        for (int i = 0; i < entries.size(); i++) {
            keys.accept(entries, i);
            visit(entries.value(i), values, keys);
        }
    }

    private static void visit(
            Written value, Consumer<Written> values, BiConsumer<Entries<? extends Written>, Integer> keys) {
        values.accept(value);
        Entries<? extends Written> entries = Contents.entries(value);
        if (entries != null) {
            all(entries, values, keys);
        } else if (value instanceof Tagged tagged) {
            visit(tagged.value(), values, keys);
        } else if (!(value instanceof Scalar || value instanceof Secret || value instanceof LookupMarker)) {
            Contents.items(value).forEach(item -> visit(item, values, keys));
        }
    }

    /** Renders the tree with the location of every key and value. */
    static String withPlaces(Entries<? extends Written> entries) {
        StringBuilder text = new StringBuilder();
        all(
                entries,
                value -> text.append(
                                value instanceof Scalar
                                        ? value
                                        : value.getClass().getSimpleName())
                        .append('@')
                        .append(value.origin())
                        .append('\n'),
                (all, position) -> text.append(all.key(position))
                        .append('@')
                        .append(all.keyOrigin(position))
                        .append(": "));
        return text.toString();
    }
}
