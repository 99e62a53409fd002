package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.data.WrittenSequence;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the references in the merged data of one node with their values. Lookups stay. A reference that cannot be
 * resolved becomes an empty value, and is reported. Not thread-safe.
 */
public final class References {

    /** Its default is the name of the node. */
    private static final List<String> SSH_HOST = List.of("deployment", "ssh_host");

    /** The maximum number of references, lists and mappings that are being resolved at once. Protects the stack. */
    private static final int MAX_OPEN = 600;

    private static final Pattern POSITION = Pattern.compile("[0-9]{1,9}");

    private final Entries<Written> data;
    private final String node;
    private final String role;
    private final Map<String, String> labels;
    private final Map<List<String>, NearKeys> nearKeys;
    private final Set<List<String>> searched = new HashSet<>();

    /** The results for the references, lists and mappings that a reference leads to. */
    private @Nullable Map<Written, Written> known;

    /** The unresolved values that paths have continued in, by the reference that leads to them. */
    private @Nullable Map<Written, Written> targets;

    /** The references that no path can continue in. One whose value is only partly broken is not among them. */
    private @Nullable Map<Reference, Failure> deadEnds;

    /** How many references at the end of {@link #open} a path is passing through, without needing their whole value. */
    private int passing;

    private final List<Reference> open = new ArrayList<>();
    private final List<String> path = new ArrayList<>();
    private final List<Broken> broken = new ArrayList<>();
    private @Nullable Map<Reference, Failure> failed;
    private final ExpandedSize size = new ExpandedSize();
    private int depth;
    /** How many of {@link #broken} caused their own problem. */
    private int causes;

    private @Nullable Failure limit;

    /**
     * A reference without a value.
     *
     * @param problem has the path of this reference, and the place of the one that caused the problem
     * @param missing the path that has no value, if that is the cause
     */
    public record Broken(Problem problem, @Nullable KeyPath missing) {}

    private static final class Failure extends Exception {
        private static final long serialVersionUID = 1L;

        private final Problem problem;
        private final @Nullable KeyPath missing;

        Failure(Problem problem, @Nullable KeyPath missing) {
            super(null, null, false, false);
            this.problem = problem;
            this.missing = missing;
        }
    }

    public References(Entries<Written> data, String node, String role, Map<String, String> labels) {
        this(data, node, role, labels, new HashMap<>());
    }

    /** @param nearKeys by the path of their mapping; all nodes can share them */
    public References(
            Entries<Written> data,
            String node,
            String role,
            Map<String, String> labels,
            Map<List<String>, NearKeys> nearKeys) {
        this.nearKeys = nearKeys;
        this.data = data;
        this.node = node;
        this.role = role;
        this.labels = labels;
    }

    /** Returns the data without references; null if it has none. Call it once. */
    public @Nullable Entries<Written> resolve() {
        return entries(data, 1);
    }

    /** The references that {@link #resolve} could not resolve. The causes come first. */
    public List<Broken> broken() {
        return broken;
    }

    /** Returns the value of {@code reference}; null if it has none. */
    public @Nullable Written valueOf(Reference reference) {
        try {
            return value(reference);
        } catch (Failure e) {
            return null;
        }
    }

    /** The references in {@code value}, at any depth. */
    public static Stream<Reference> in(Written value) {
        return value instanceof Value
                ? Stream.empty()
                : Contents.leaves(value).filter(Reference.class::isInstance).map(Reference.class::cast);
    }

    /** Whether {@code path} names a property of the node, instead of a value in its data. */
    public static boolean isOfNode(KeyPath path) {
        String first = path.segments().get(0);
        return first.equals("labels")
                || (path.segments().size() == 1 && (first.equals("node") || first.equals("role")));
    }

    private @Nullable Entries<Written> entries(Entries<Written> entries, int around) {
        ArrayEntries.@Nullable Builder<Written> changed = null;
        for (int i = 0; i < entries.size(); i++) {
            if (!(entries.value(i) instanceof Value)) {
                path.add(entries.key(i));
                Written resolved = visit(entries.value(i), around);
                path.remove(path.size() - 1);
                if (resolved != null) {
                    changed = changed == null ? ArrayEntries.Builder.startingWith(entries, 0) : changed;
                    changed.set(i, resolved);
                }
            }
        }
        return changed == null ? null : changed.build();
    }

    /** Resolves a value at its own place in the data; null if it contains no reference. */
    private @Nullable Written visit(Written value, int around) {
        if (value instanceof Reference reference) {
            return placed(reference, around);
        } else if (value instanceof WrittenMapping mapping) {
            Entries<Written> resolved = entries(mapping.entries(), around + 1);
            return resolved == null ? null : Contents.mapping(resolved, value.origin());
        } else if (value instanceof WrittenSequence list) {
            List<Written> items = new ArrayList<>(list.items().size());
            boolean changed = false;
            for (Written item : list.items()) {
                Written resolved = visit(item, around + 1);
                changed |= resolved != null;
                items.add(resolved == null ? item : resolved);
            }
            return changed ? Contents.list(items, value.origin()) : null;
        }
        return null;
    }

    private Written placed(Reference reference, int around) {
        try {
            Written value = value(reference);
            if (reference.isWhole() && !size.add(value, around)) {
                throw tooLarge(reference);
            }
            return value;
        } catch (Failure e) {
            Broken one = new Broken(e.problem.withNode(node).withPath(new KeyPath(path)), e.missing);
            broken.add(reference.origin().equals(e.problem.place()) ? causes++ : broken.size(), one);
            return new Scalar(Scalar.Type.NULL, "", reference.origin());
        }
    }

    private Written value(Reference reference) throws Failure {
        enter(reference, failed, 0);
        try {
            return reference.isWhole() ? resolved(locate(reference, 0)) : text(reference);
        } catch (Failure e) {
            failed = failed == null ? new IdentityHashMap<>() : failed;
            failed.put(reference, e);
            throw e;
        } finally {
            open.remove(open.size() - 1);
        }
    }

    /** @param from the first position in {@link #open} at which the same reference means a cycle */
    @SuppressWarnings("ReferenceEquality") // equal references in two places are no cycle
    private void enter(Reference reference, @Nullable Map<Reference, Failure> failures, int from) throws Failure {
        Failure before = limit != null ? limit : failures == null ? null : failures.get(reference);
        if (before != null) {
            throw before;
        }
        for (int i = from; i < open.size(); i++) {
            if (open.get(i) == reference) {
                throw new Failure(ReferenceProblems.cycle(open.subList(i, open.size())), null);
            }
        }
        if (open.size() + depth >= MAX_OPEN) {
            throw tooLarge(reference);
        }
        open.add(reference);
    }

    /** Resolves a value that a reference leads to. */
    private Written resolved(Written value) throws Failure {
        if (value instanceof Value || value instanceof LookupMarker) {
            return value;
        }
        Map<Written, Written> results = known == null ? new IdentityHashMap<>() : known;
        known = results;
        Written result = results.get(value);
        if (result == null) {
            result = value instanceof Reference reference ? value(reference) : contents(value);
            results.put(value, result);
        }
        return result;
    }

    private Written contents(Written value) throws Failure {
        depth++;
        try {
            if (value instanceof WrittenMapping mapping) {
                ArrayEntries.Builder<Written> entries = ArrayEntries.Builder.startingWith(mapping.entries(), 0);
                for (int i = 0; i < mapping.entries().size(); i++) {
                    entries.set(i, resolved(mapping.entries().value(i)));
                }
                return Contents.mapping(entries.build(), value.origin());
            }
            List<Written> items = new ArrayList<>();
            for (Written item : Contents.items(value)) {
                items.add(resolved(item));
            }
            return Contents.list(items, value.origin());
        } finally {
            depth--;
        }
    }

    /** Joins the parts of a string. The result is a secret if one of them is. */
    private Value text(Reference reference) throws Failure {
        StringBuilder text = new StringBuilder(48).append(reference.literals().get(0));
        @Nullable List<SecretValue.Part> parts = null;
        for (int i = 0; i < reference.paths().size(); i++) {
            Written value = single(reference, i);
            if (!size.add(value, 0)) {
                throw tooLarge(reference);
            } else if (value instanceof Secret secret) {
                parts = parts == null ? new ArrayList<>() : parts;
                addPlain(text, parts);
                parts.addAll(SecretValue.parts(secret));
            } else {
                text.append(((Scalar) value).text());
            }
            text.append(reference.literals().get(i + 1));
        }
        if (parts == null) {
            return Scalar.text(text.toString(), reference.origin());
        }
        addPlain(text, parts);
        return new SecretValue(parts, reference.origin());
    }

    private static void addPlain(StringBuilder text, List<SecretValue.Part> parts) {
        if (!text.isEmpty()) {
            parts.add(new SecretValue.Plain(text.toString()));
            text.setLength(0);
        }
    }

    /** The scalar or secret at one of the paths of a longer string. */
    private Written single(Reference reference, int index) throws Failure {
        Written found = locate(reference, index);
        Written value = found instanceof Reference ? resolved(found) : found;
        KeyPath wanted = reference.paths().get(index);
        if (value instanceof Scalar scalar && scalar.isNull()) {
            throw new Failure(ReferenceProblems.empty(reference, wanted, value), wanted);
        } else if (!(value instanceof Scalar || value instanceof Secret)) {
            throw new Failure(ReferenceProblems.notSingle(reference, wanted, value), null);
        }
        return value;
    }

    private boolean hasDefaultAddress() {
        Written deployment = data.get(SSH_HOST.get(0));
        Entries<? extends Written> entries = deployment == null ? null : Contents.entries(deployment);
        return deployment == null || (entries != null && entries.get(SSH_HOST.get(1)) == null);
    }

    /** Finds the value at one of the paths of {@code reference}, without resolving the values beside it. */
    private Written locate(Reference reference, int index) throws Failure {
        KeyPath wanted = reference.paths().get(index);
        List<String> segments = wanted.segments();
        if (segments.equals(SSH_HOST) && hasDefaultAddress()) {
            return Scalar.text(node, reference.origin());
        }
        Written here = isOfNode(wanted) ? ofNode(segments.get(0), reference.origin()) : data.get(segments.get(0));
        if (here == null) {
            throw missing(reference, wanted, 0, data);
        }
        for (int i = 1; i < segments.size(); i++) {
            Written holder = followed(here);
            Entries<? extends Written> entries = Contents.entries(holder);
            here = entries != null ? entries.get(segments.get(i)) : item(holder, segments.get(i), reference, wanted);
            if (here == null) {
                throw missing(reference, wanted, i, entries);
            }
        }
        return here;
    }

    private Failure missing(Reference reference, KeyPath wanted, int found, @Nullable Entries<?> beside) {
        List<String> parent = wanted.segments().subList(0, found);
        NearKeys keys = nearKeys.computeIfAbsent(parent, any -> new NearKeys());
        if (beside != null && searched.add(parent)) {
            keys.add(beside);
        }
        Optional<String> similar = beside == null
                ? Optional.empty()
                : keys.nearest(wanted.segments().get(found), beside);
        return new Failure(ReferenceProblems.missing(reference, wanted, found, similar), wanted);
    }

    /** Follows references that are exactly one path, so that a path can continue inside their value. */
    private Written followed(Written value) throws Failure {
        if (!(value instanceof Reference reference) || !reference.isWhole()) {
            return value;
        }
        Map<Written, Written> results = targets == null ? new IdentityHashMap<>() : targets;
        targets = results;
        Written target = results.get(reference);
        if (target == null) {
            enter(reference, deadEnds, open.size() - passing);
            passing++;
            try {
                target = followed(locate(reference, 0));
            } catch (Failure e) {
                deadEnds = deadEnds == null ? new IdentityHashMap<>() : deadEnds;
                deadEnds.put(reference, e);
                throw e;
            } finally {
                passing--;
                open.remove(open.size() - 1);
            }
            results.put(reference, target);
        }
        return target;
    }

    private static @Nullable Written item(Written list, String segment, Reference reference, KeyPath wanted)
            throws Failure {
        if (!Contents.isListLike(list) || !POSITION.matcher(segment).matches()) {
            return null;
        }
        List<? extends Written> items = Contents.items(list);
        int position = Integer.parseInt(segment);
        for (int i = 0; !(list instanceof Value) && i <= position && i < items.size(); i++) {
            if (items.get(i) instanceof LookupMarker marker) {
                throw new Failure(ReferenceProblems.intoLookup(reference, wanted, marker), null);
            }
        }
        return position < items.size() ? items.get(position) : null;
    }

    private Value ofNode(String property, Origin place) {
        if (!property.equals("labels")) {
            return Scalar.text(property.equals("node") ? node : role, place);
        }
        ArrayEntries.Builder<Value> all = new ArrayEntries.Builder<>();
        labels.forEach((name, text) -> {
            List<String> list = LabelMap.list(labels, name);
            List<Value> items = new ArrayList<>();
            LabelMap.values(labels, name).forEach(item -> items.add(Scalar.text(item, place)));
            all.add(name, place, list == null ? Scalar.text(text, place) : new Sequence(items, place));
        });
        return new Mapping(all.build(), place);
    }

    /** Ends the work for this node: all further references fail with the same problem. */
    private Failure tooLarge(Reference reference) {
        Failure failure = new Failure(ReferenceProblems.tooLarge(reference, MAX_OPEN), null);
        limit = failure;
        return failure;
    }
}
