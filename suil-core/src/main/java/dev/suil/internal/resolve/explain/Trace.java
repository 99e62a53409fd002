package dev.suil.internal.resolve.explain;

import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.resolve.merge.Merge;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.resolve.provenance.Contribution;
import dev.suil.internal.resolve.provenance.Contribution.Effect;
import dev.suil.internal.resolve.provenance.LayerLookup;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.data.WrittenMapping;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The effects of all layers on the value at one path, lowest first. */
final class Trace {

    private final List<Step> steps;

    /**
     * The effect of one layer.
     *
     * @param below the value merged from the lower layers; null if there is none
     * @param wrote the value in the layer; null if there is none
     * @param after the value merged from the lower layers and this one; null if there is none
     */
    private record Step(
            LayerLookup layer,
            @Nullable Written below,
            @Nullable Wrote wrote,
            @Nullable Written after) {}

    /**
     * A value in a layer, without its tag.
     *
     * @param tag the tag that applies to the value: its own, or that of an outer mapping that removes all values
     *     from lower layers
     * @param byName whether the value is a list that is merged by name
     */
    private record Wrote(Written value, @Nullable Tag tag, boolean byName, Origin place) {

        static Wrote of(Written written) {
            return written instanceof Tagged tagged
                    ? new Wrote(tagged.value(), tagged.tag(), tagged.tag() == Tag.MERGE, tagged.origin())
                    : new Wrote(written, null, false, written.origin());
        }

        /**
         * The value of {@code key} in this mapping; null if the layer does not affect it.
         *
         * @param below the value of the key from the lower layers
         */
        @Nullable
        Wrote key(String key, @Nullable Written below) {
            Written inner = Contents.entriesOrNone(value).get(key);
            boolean decides = (tag == Tag.DELETE || tag == Tag.REPLACE) && below != null;
            if (inner == null) {
                return decides ? this : null;
            }
            Wrote own = of(inner);
            return decides && own.tag != Tag.DELETE ? new Wrote(own.value, tag, own.byName, own.place) : own;
        }
    }

    private Trace(List<Step> steps) {
        this.steps = steps;
    }

    /** The effects on all data of a node. */
    public static Trace of(List<ExplainedLayer> layers) {
        List<Step> steps = new ArrayList<>();
        Merged merged = Merged.nothing();
        for (ExplainedLayer explained : layers) {
            if (explained.layer() != null) {
                Merged above = merged.over(explained.layer());
                steps.add(new Step(
                        explained.lookup(),
                        whole(merged.data()),
                        Wrote.of(whole(explained.layer().data())),
                        whole(above.data())));
                merged = above;
            }
        }
        return new Trace(steps);
    }

    private static Written whole(Entries<Written> data) {
        return new WrittenMapping(data, Origin.file(""));
    }

    /** The value merged from all layers; null if there is none. */
    @Nullable
    Written merged() {
        return steps.isEmpty() ? null : steps.get(steps.size() - 1).after();
    }

    /** The keys that the mapping has or had. Keys that still exist come first. */
    Set<String> keys() {
        List<Step> highestFirst = new ArrayList<>(steps);
        Collections.reverse(highestFirst);
        Set<String> keys = new LinkedHashSet<>();
        for (Step step : highestFirst) {
            Entries<? extends Written> entries = Contents.entries(step.after());
            if (entries == null) {
                break; // lower layers no longer matter, because the mapping was removed here
            }
            keys.addAll(entries.keys());
        }
        return keys;
    }

    /** The effects on the value of {@code key}. */
    Trace key(String key) {
        List<Step> inner = new ArrayList<>();
        for (Step step : steps) {
            Written below = Contents.entriesOrNone(step.below()).get(key);
            Wrote wrote = step.wrote() == null ? null : step.wrote().key(key, below);
            inner.add(new Step(
                    step.layer(),
                    below,
                    wrote,
                    Contents.entriesOrNone(step.after()).get(key)));
        }
        return new Trace(inner);
    }

    /** The effects on the item at {@code index} of the merged list, followed down to its lowest layer. */
    Trace item(int index) {
        List<Step> inner = new ArrayList<>();
        int at = index;
        for (int i = steps.size() - 1; i >= 0; i--) {
            Step step = steps.get(i);
            List<? extends Written> after = items(step.after());
            if (at < 0 || at >= after.size()) {
                inner.add(new Step(step.layer(), null, null, null));
                continue;
            }
            Written item = after.get(at);
            List<? extends Written> below = items(step.below());
            int lower = below(step, at, item, below);
            inner.add(new Step(step.layer(), lower < 0 ? null : below.get(lower), wrote(step, at, item, below), item));
            at = lower;
        }
        Collections.reverse(inner);
        return new Trace(inner);
    }

    /** The position of an item in the list from the lower layers; -1 if it comes from this layer. */
    private static int below(Step step, int at, Written item, List<? extends Written> below) {
        Wrote wrote = step.wrote();
        if (wrote == null || effect(step, wrote) == Effect.NOTHING) {
            return at;
        } else if (wrote.tag() == Tag.REPLACE) {
            return -1;
        } else if (wrote.byName()) {
            return position(below, Merge.itemName(item));
        }
        int source = source(at, below, Contents.items(wrote.value()));
        return source < below.size() ? source : -1;
    }

    /** The position in both lists, one after the other, of the item at {@code at} of their concatenation. */
    private static int source(int at, List<? extends Written> below, List<? extends Written> above) {
        boolean plain = above.stream().noneMatch(Tagged.class::isInstance);
        List<Integer> positions = plain ? List.of() : Merge.positions(below, above);
        return at < positions.size() ? positions.get(at) : at;
    }

    private static @Nullable Wrote wrote(Step step, int at, Written item, List<? extends Written> lower) {
        Wrote wrote = step.wrote();
        if (wrote == null || !Contents.isListLike(wrote.value())) {
            return null;
        }
        List<? extends Written> items = Contents.items(wrote.value());
        List<? extends Written> below = wrote.tag() == Tag.REPLACE ? List.of() : lower;
        int position = wrote.byName() ? position(items, Merge.itemName(item)) : source(at, below, items) - below.size();
        return position < 0 || position >= items.size() ? null : Wrote.of(items.get(position));
    }

    private static int position(List<? extends Written> items, @Nullable String name) {
        for (int i = 0; i < items.size() && name != null; i++) {
            if (name.equals(Merge.itemName(items.get(i)))) {
                return i;
            }
        }
        return -1;
    }

    private static List<? extends Written> items(@Nullable Written value) {
        return value != null && Contents.isListLike(value) ? Contents.items(value) : List.of();
    }

    /** The contributions of all layers that affect the value. */
    List<Contribution> contributions() {
        List<Contribution> contributions = new ArrayList<>();
        for (Step step : steps) {
            Wrote wrote = step.wrote();
            if (wrote != null) {
                contributions.add(
                        new Contribution(step.layer(), wrote.place(), wrote.tag(), effect(step, wrote), wrote.value()));
            }
        }
        return contributions;
    }

    private static Effect effect(Step step, Wrote wrote) {
        Written below = step.below();
        Written after = step.after();
        if (after == null) {
            return below == null ? Effect.NOTHING : Effect.DELETED;
        } else if (below == null) {
            return wrote.value() instanceof LookupMarker ? Effect.LOOKED_UP : Effect.SET;
        } else if (wrote.tag() == Tag.REPLACE) {
            return Effect.REPLACED;
        } else if (Contents.isNull(wrote.value()) && !Contents.isNull(after)) {
            return Effect.NOTHING;
        } else if (Contents.isNull(below)) {
            return Effect.REPLACED;
        } else if (Contents.entries(after) != null || wrote.byName()) {
            return Effect.MERGED;
        }
        return Contents.isListLike(after) ? Effect.APPENDED : Effect.REPLACED;
    }
}
