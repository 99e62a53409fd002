package dev.suil.internal.resolve.explain;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.resolve.provenance.LayerLookup;
import dev.suil.internal.resolve.provenance.Lookup;
import dev.suil.internal.resolve.provenance.LookupAnswer;
import dev.suil.internal.resolve.provenance.NodeExplanation;
import dev.suil.internal.resolve.provenance.Part;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.workspace.Layer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the explanation of a value, from the layers, the merged data and the resolved data. */
public final class Explainer {

    private final @Nullable Function<LookupMarker, List<LookupAnswer>> answers;
    private final Map<LookupMarker, Lookup> lookups = new IdentityHashMap<>();

    private final References references;
    /** The paths that the explained values refer to, in order of appearance. */
    private final Set<KeyPath> referred = new LinkedHashSet<>();

    private final Deque<KeyPath> pending = new ArrayDeque<>();

    /** @param answers returns the answers of the searched nodes to a lookup; null if lookups are not expanded */
    private Explainer(@Nullable Function<LookupMarker, List<LookupAnswer>> answers, References references) {
        this.answers = answers;
        this.references = references;
    }

    /**
     * Explains the value at {@code path} of a node.
     *
     * @param references creates the node's references for its merged data
     * @param layers every layer that the node may have, lowest first
     * @param resolved the resolved data of the node, including {@code deployment}
     * @param answers returns the answers of the searched nodes to a lookup; null if lookups are not expanded there
     */
    public static NodeExplanation explain(
            String node,
            Function<Entries<Written>, References> references,
            KeyPath path,
            List<ExplainedLayer> layers,
            Mapping resolved,
            @Nullable Function<LookupMarker, List<LookupAnswer>> answers) {
        Trace trace = Trace.of(layers);
        Entries<Written> data = trace.merged() instanceof WrittenMapping all ? all.entries() : Entries.empty();
        Explainer explainer = new Explainer(answers, references.apply(data));
        explainer.referred.add(path);
        Part root = explainer.explain(trace, path, resolved);
        List<Part> followed = new ArrayList<>();
        while (!explainer.pending.isEmpty()) {
            followed.add(explainer.explain(trace, explainer.pending.remove(), resolved));
        }
        return new NodeExplanation(
                node, layers.stream().map(ExplainedLayer::lookup).toList(), root, followed);
    }

    /** Remembers to explain the values that {@code reference} names, or their parts at {@code inner}. */
    private void follow(Reference reference, List<String> inner) {
        // A broken reference can lead to ever longer paths.
        KeyPath rest = references.valueOf(reference) == null ? null : new KeyPath(inner);
        for (KeyPath path : reference.paths()) {
            KeyPath target = reference.isWhole() ? path.join(rest) : path;
            if (!References.isOfNode(path) && referred.add(target)) {
                pending.add(target);
            }
        }
    }

    private Part explain(Trace whole, KeyPath path, Mapping resolved) {
        Trace trace = whole;
        Value value = resolved;
        List<String> inner = new ArrayList<>();
        for (String segment : path.segments()) {
            if (trace.merged() instanceof Reference reference && reference.isWhole()) {
                inner.add(segment);
                value = (Value) Contents.child(value, segment);
            } else if (value instanceof Sequence sequence) {
                int index = Contents.position(segment, sequence.items().size());
                value = index < 0 ? null : sequence.items().get(index);
                trace = index < 0 ? trace.key(segment) : item(trace, index);
            } else {
                value = (Value) Contents.child(value, segment);
                trace = trace.key(segment);
            }
        }
        if (!inner.isEmpty() && trace.merged() instanceof Reference reference) {
            follow(reference, inner);
            return new Part(path, trace.contributions(), List.of(), List.of(), value);
        }
        return part(trace, path, value);
    }

    /** Finds the item in the merged list that produced the item at {@code index} in the resolved list. */
    private Trace item(Trace list, int index) {
        Written merged = list.merged();
        if (merged == null || merged instanceof LookupMarker) {
            return list; // all items come from the marker
        }
        int resolved = 0;
        List<? extends Written> items = Contents.items(merged);
        for (int i = 0; i < items.size(); i++) {
            resolved += width(items.get(i));
            if (index < resolved) {
                return list.item(i);
            }
        }
        return list.key(Integer.toString(index));
    }

    /** The number of items in the resolved list that come from an item of the merged list. */
    private int width(Written written) {
        Written item = written instanceof Reference reference ? references.valueOf(reference) : written;
        Lookup lookup = item instanceof LookupMarker marker ? lookup(marker) : null;
        return lookup == null ? 1 : lookup.count();
    }

    private @Nullable Lookup lookup(LookupMarker marker) {
        return answers == null ? null : lookups.computeIfAbsent(marker, m -> new Lookup(m, answers.apply(m)));
    }

    private Part part(Trace trace, KeyPath path, @Nullable Value value) {
        Written merged = trace.merged();
        List<Lookup> here = new ArrayList<>();
        List<Part> parts = new ArrayList<>();
        if (merged instanceof Reference reference) {
            follow(reference, List.of());
        } else if (merged != null && Contents.isListLike(merged)) {
            for (Written item : Contents.items(merged)) {
                Lookup lookup = item instanceof LookupMarker marker ? lookup(marker) : null;
                if (lookup != null) {
                    here.add(lookup);
                }
            }
            if (!(merged instanceof LookupMarker) && value instanceof Sequence sequence) {
                for (int i = 0; i < sequence.items().size(); i++) {
                    parts.add(part(
                            item(trace, i),
                            path.child(Integer.toString(i)),
                            sequence.items().get(i)));
                }
            }
        } else if (value instanceof Mapping mapping) {
            for (String key : trace.keys()) {
                parts.add(
                        part(trace.key(key), path.child(key), mapping.entries().get(key)));
            }
        }
        return new Part(path, trace.contributions(), here, parts, value);
    }

    /**
     * A layer with its content, for an explanation.
     *
     * @param layer null if its file does not exist
     */
    public record ExplainedLayer(
            LayerLookup lookup, @Nullable Layer layer) {}
}
