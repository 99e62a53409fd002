package dev.suil.internal.resolve.lookup;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.NothingFound;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;

/** Replaces the lookup markers in a node's data with their values, and remembers the sources. Not thread-safe. */
public final class Expansion {

    private final Lookups lookups;
    private final String asking;
    private final Problems problems;
    private final List<NodeLookup> found = new ArrayList<>();

    /**
     * @param asking the node whose data is expanded
     * @param problems receives the problems found in its lookups
     */
    public Expansion(Lookups lookups, String asking, Problems problems) {
        this.lookups = lookups;
        this.asking = asking;
        this.problems = problems;
    }

    /** The lookups that have found values, have read facts or may be empty, in data order. */
    public List<NodeLookup> found() {
        return List.copyOf(found);
    }

    /** Returns the data at {@code path} without markers. */
    public Value expand(Written value, KeyPath path) {
        if (value instanceof Value plain) {
            return plain;
        }
        if (value instanceof LookupMarker marker) {
            List<Value> values = values(marker, path);
            if (values.isEmpty() && marker.optional()) {
                return marker.one() ? NothingFound.single(marker.origin()) : NothingFound.list(marker.origin());
            }
            if (!marker.one() || values.isEmpty()) {
                return new Sequence(values, marker.origin());
            }
            return values.size() == 1 && !marker.optional()
                    ? values.get(0)
                    : UnknownFact.anyOf(values).orElse(values.get(0));
        }
        Entries<? extends Written> entries = Contents.entries(value);
        if (entries != null) {
            return Contents.changed(entries, value.origin(), (key, inner) -> expand(inner, path.child(key)));
        }
        List<Value> items = new ArrayList<>();
        for (Written item : Contents.items(value)) {
            if (item instanceof LookupMarker marker) {
                items.addAll(values(marker, path));
            } else {
                items.add(expand(item, path));
            }
        }
        boolean emptied = items.isEmpty()
                && Contents.items(value).stream()
                        .allMatch(item -> item instanceof LookupMarker marker && marker.optional());
        return emptied ? NothingFound.list(value.origin()) : new Sequence(items, value.origin());
    }

    private List<Value> values(LookupMarker marker, KeyPath path) {
        List<SuppliedFact> facts = lookups.facts(marker, asking);
        if ((marker.fact() || !facts.isEmpty()) && KeyPath.of("deployment").isPrefixOf(path)) {
            problems.add(Problem.of(
                            ProblemCode.LOOKUP_BAD_VALUE, marker.origin(), Messages.text("Expansion.factInDeployment"))
                    .withNode(asking)
                    .withPath(path)
                    .withHint(Messages.text("Expansion.factInDeploymentHint")));
            return List.of();
        }
        List<Value> values = lookups.values(marker, asking, path, problems);
        if (!values.isEmpty() || marker.optional() || !facts.isEmpty()) {
            NodeLookup lookup = new NodeLookup(path, marker, lookups.sources(marker, asking), facts);
            found.add(lookup);
            problems.addAll(lookup.unknown(asking));
        }
        return values;
    }
}
