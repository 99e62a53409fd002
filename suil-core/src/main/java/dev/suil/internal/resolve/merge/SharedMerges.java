package dev.suil.internal.resolve.merge;

import dev.suil.internal.workspace.Layer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Merges each layer over the same lower layers only once, for all nodes that share them. Thread-safe. */
public final class SharedMerges {

    private final Merged nothing = Merged.nothing();
    private final Map<Step, Merged> known = new ConcurrentHashMap<>();

    private record Step(Merged below, Layer layer) {

        Merged merge() {
            return below.over(layer);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Step that && below.equals(that.below) && layer.equals(that.layer);
        }

        @Override
        public int hashCode() {
            return 31 * below.hashCode() + layer.hashCode();
        }
    }

    /** The empty result that every node starts from. Must always be the same object. */
    public Merged nothing() {
        return nothing;
    }

    /** Returns {@code below} with {@code layer} merged over it. */
    public Merged over(Merged below, Layer layer) {
        return known.computeIfAbsent(new Step(below, layer), Step::merge);
    }
}
