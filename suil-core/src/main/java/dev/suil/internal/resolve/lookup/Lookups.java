package dev.suil.internal.resolve.lookup;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.LookupMarker;
import dev.suil.data.LookupMarker.Self;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.explain.LookupAnswer;
import dev.suil.internal.support.data.AllBut;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the values of lookups. Nodes with the same marker share one result. Thread-safe. */
public final class Lookups {

    private final Supplier<? extends List<? extends SeenNode>> seen;
    private final Predicate<KeyPath> osLayers;
    private final @Nullable Lookups workspace;
    private final Map<LookupMarker, Gathered> gathered = new ConcurrentHashMap<>();
    private final Map<LookupMarker, EmptyLookup> empty = new ConcurrentHashMap<>();

    private Lookups(
            Supplier<? extends List<? extends SeenNode>> seen,
            Predicate<KeyPath> osLayers,
            @Nullable Lookups workspace) {
        this.seen = seen;
        this.osLayers = osLayers;
        this.workspace = workspace;
    }

    /**
     * Lookups that search every node of the workspace.
     *
     * @param nodes all nodes, sorted by name; only called if there is a lookup
     * @param osLayers whether a layer for any OS has a value at a path
     */
    public static Lookups ofWorkspace(Supplier<? extends List<? extends SeenNode>> nodes, Predicate<KeyPath> osLayers) {
        return new Lookups(nodes, osLayers, null);
    }

    /** Lookups that search only the nodes of a run, sorted by name. */
    public Lookups ofRun(List<? extends SeenNode> nodes) {
        return new Lookups(() -> nodes, osLayers, this);
    }

    /** Returns a copy that uses the given version of {@code node}. */
    public Lookups with(SeenNode node) {
        return new Lookups(
                () -> seen.get().stream()
                        .<SeenNode>map(one -> one.name().equals(node.name()) ? node : one)
                        .toList(),
                osLayers,
                workspace);
    }

    /** The lookups that search every node of the workspace; may be this object. */
    public Lookups workspace() {
        return workspace == null ? this : workspace;
    }

    boolean searchesWorkspace() {
        return workspace == null;
    }

    /** Whether a node may have a value in an OS layer that is left out because its OS is unknown. */
    boolean mayBeInOsLayer(LookupMarker marker, String asking) {
        Glob names = Glob.of(marker.nodes());
        boolean inLayer = osLayers.test(marker.field());
        return seen.get().stream()
                .anyMatch(node -> node.provisional()
                        && skipped(node, marker, names, asking) == null
                        && (inLayer || node.waitsForOs(marker.field())));
    }

    /** The nodes that are searched. */
    List<? extends SeenNode> nodes() {
        return seen.get();
    }

    /**
     * The values that all nodes have for a marker.
     *
     * @param all the values of all nodes, in order
     * @param sources the names of the nodes that have values
     * @param starts the position in {@code all} of the first value of each node
     * @param clean whether no value is refused and no node has problems, so that the individual results need not be
     *     checked
     */
    private record Gathered(
            Map<String, LookupResult> found,
            List<Value> all,
            List<String> sources,
            Map<String, Integer> starts,
            boolean clean) {

        /** The results that {@code self} allows for the node {@code asking}. */
        Collection<LookupResult> of(Self self, String asking) {
            if (self == Self.INCLUDE) {
                return found.values();
            } else if (self == Self.ONLY) {
                LookupResult own = found.get(asking);
                return own == null ? List.of() : List.of(own);
            }
            return found.values().stream()
                    .filter(one -> !one.node().name().equals(asking))
                    .toList();
        }

        /**
         * The values that {@code self} allows for the node {@code asking}. A view of {@code all} instead of a copy,
         * because every node may have the lookup.
         */
        List<Value> values(Self self, String asking) {
            LookupResult own = found.get(asking);
            if (self == Self.ONLY) {
                return own == null ? List.of() : own.values();
            } else if (self == Self.INCLUDE || own == null) {
                return all;
            }
            int start = starts.getOrDefault(asking, 0);
            return new AllBut<>(all, start, start + own.values().size());
        }

        List<String> sources(Self self, String asking) {
            int own = Collections.binarySearch(sources, asking);
            if (self == Self.ONLY) {
                return own < 0 ? List.of() : List.of(asking);
            }
            return self == Self.INCLUDE || own < 0 ? sources : new AllBut<>(sources, own, own + 1);
        }
    }

    private Gathered gathered(LookupMarker marker) {
        Gathered known = gathered.get(marker);
        return known != null ? known : gathered.computeIfAbsent(marker, this::gather);
    }

    private Gathered gather(LookupMarker marker) {
        Glob nodes = Glob.of(marker.nodes());
        Map<String, LookupResult> found = new LinkedHashMap<>();
        List<Value> all = new ArrayList<>();
        List<String> sources = new ArrayList<>();
        Map<String, Integer> starts = new HashMap<>();
        boolean clean = true;
        for (SeenNode node : seen.get()) {
            if (nodes.matches(node.name()) && mayBe(node, marker.role())) {
                LookupResult one = LookupResult.on(node, marker);
                found.put(node.name(), one);
                starts.put(node.name(), all.size());
                all.addAll(one.values());
                if (!one.values().isEmpty()) {
                    sources.add(node.name());
                }
                clean &=
                        one.refused().isEmpty() && node.problems(marker.field()).isEmpty();
            }
        }
        return new Gathered(found, List.copyOf(all), List.copyOf(sources), starts, clean);
    }

    /** The names of the nodes that supply a value when the node {@code asking} looks up {@code marker}. */
    public List<String> sources(LookupMarker marker, String asking) {
        return gathered(marker).sources(marker.self(), asking);
    }

    /**
     * The names in {@code nodes} that supply, or may supply, a value when the node {@code asking} looks up
     * {@code marker}. A value may be in a file that cannot be read, or in an OS layer if the OS is unknown. Nodes that
     * no longer exist are left out.
     */
    public List<String> mayHave(LookupMarker marker, String asking, Set<String> nodes) {
        Glob names = Glob.of(marker.nodes());
        return seen.get().stream()
                .filter(node -> nodes.contains(node.name())
                        && skipped(node, marker, names, asking) == null
                        && (!LookupResult.on(node, marker).values().isEmpty()
                                || !node.problems(marker.field()).isEmpty()
                                || node.waitsForOs(marker.field())
                                || node.provisional() && osLayers.test(marker.field())))
                .map(SeenNode::name)
                .toList();
    }

    /**
     * Returns the values for {@code marker} in the node {@code asking}. Reports values that cannot be looked up at the
     * marker, against that node.
     */
    List<Value> values(LookupMarker marker, String asking, KeyPath path, Problems problems) {
        Gathered gathering = gathered(marker);
        if (!gathering.clean() && refuse(marker, asking, path, gathering.of(marker.self(), asking), problems)) {
            return List.of();
        }
        List<Value> values = gathering.values(marker.self(), asking);
        if (values.isEmpty()) {
            problems.add(empty.computeIfAbsent(marker, one -> EmptyLookup.of(one, asking, this))
                    .problem(asking, path));
        } else if (marker.one() && values.size() > 1) {
            problems.add(Problem.of(
                            ProblemCode.LOOKUP_BAD_VALUE,
                            marker.origin(),
                            Messages.text("Lookups.expectedOneValue", marker.field(), values.size()))
                    .withNode(asking)
                    .withPath(path)
                    .withOther(values.get(1).origin())
                    .withHint(Messages.text("Lookups.narrowHint")));
        }
        return values;
    }

    /** Reports nodes with problems, and values that cannot be looked up. Returns whether there are any. */
    private static boolean refuse(
            LookupMarker marker, String asking, KeyPath path, Collection<LookupResult> found, Problems problems) {
        Set<Origin> places = new HashSet<>();
        boolean broken = false;
        for (LookupResult one : found) {
            List<Problem> own = one.node().problems(marker.field());
            broken |= !own.isEmpty();
            problems.addAll(own);
            for (LookupResult.Refused refused : one.refused()) {
                if (places.add(refused.origin())) {
                    problems.add(Problem.of(refused.code(), marker.origin(), refused.message())
                            .withNode(asking)
                            .withPath(path)
                            .withOther(refused.origin())
                            .withHint(
                                    refused.code() == ProblemCode.LOOKUP_NESTED
                                            ? Messages.text("Lookups.nestedLookupHint")
                                            : Messages.text("Lookups.innerFieldHint")));
                }
            }
        }
        return broken || !places.isEmpty();
    }

    /**
     * Returns each searched node's answer to {@code marker} in the node {@code asking}, sorted by name. Includes
     * skipped nodes.
     */
    public List<LookupAnswer> answers(LookupMarker marker, String asking) {
        Glob names = Glob.of(marker.nodes());
        List<LookupAnswer> answers = new ArrayList<>();
        for (SeenNode node : seen.get()) {
            LookupAnswer.Reason reason = skipped(node, marker, names, asking);
            answers.add(
                    reason == null
                            ? LookupResult.on(node, marker).answer(marker)
                            : new LookupAnswer(node.name(), List.of(), List.of(new LookupAnswer.Skip(reason, null))));
        }
        return answers;
    }

    /**
     * Returns why {@code marker} in the node {@code asking} does not read {@code node}; null if it does.
     *
     * @param names the glob of the marker
     */
    static LookupAnswer.@Nullable Reason skipped(SeenNode node, LookupMarker marker, Glob names, String asking) {
        if (!names.matches(node.name())) {
            return LookupAnswer.Reason.NAME;
        } else if (!mayBe(node, marker.role())) {
            return LookupAnswer.Reason.ROLE;
        }
        boolean same = node.name().equals(asking);
        return marker.self() == Self.EXCLUDE && same || marker.self() == Self.ONLY && !same
                ? LookupAnswer.Reason.SELF
                : null;
    }

    /** Whether {@code node} has {@code role}, or may have it because its own role cannot be read. */
    private static boolean mayBe(SeenNode node, @Nullable String role) {
        return role == null || role.equals(node.role()) || node.role().isEmpty();
    }

    /** Explains why a lookup finds nothing, and how to fix it. The same for every node that has the marker. */
    private record EmptyLookup(LookupMarker marker, String message, String hint) {

        /** @param lookups the lookups that found nothing for {@code marker} in the node {@code asking} */
        static EmptyLookup of(LookupMarker marker, String asking, Lookups lookups) {
            String wanted = marker.field() + filter(marker);
            String message = lookups.searchesWorkspace()
                    ? Messages.text("Lookups.emptyInWorkspace", wanted)
                    : Messages.text("Lookups.emptyInRun", wanted);
            return new EmptyLookup(marker, message, hint(marker, asking, lookups));
        }

        Problem problem(String asking, KeyPath path) {
            return Problem.of(ProblemCode.LOOKUP_EMPTY, marker.origin(), message)
                    .withNode(asking)
                    .withPath(path)
                    .withHint(hint);
        }

        private static String filter(LookupMarker marker) {
            List<String> filter = new ArrayList<>();
            if (marker.role() != null) {
                filter.add("role: " + marker.role());
            }
            if (!marker.nodes().equals("*")) {
                filter.add("nodes: " + marker.nodes());
            }
            if (marker.self() != Self.INCLUDE) {
                filter.add("self: " + marker.self().name().toLowerCase(Locale.ROOT));
            }
            if (marker.ip() != LookupMarker.Ip.ANY) {
                filter.add("ip: " + marker.ip().name().toLowerCase(Locale.ROOT));
            }
            return filter.isEmpty() ? "" : " (" + String.join(", ", filter) + ")";
        }

        private static String hint(LookupMarker marker, String asking, Lookups lookups) {
            Lookups workspace = lookups.workspace();
            List<String> others = workspace.sources(marker, asking);
            if (!others.isEmpty()) {
                return others.size() == 1
                        ? Messages.text("Lookups.otherNodeHasIt", others.get(0))
                        : Messages.text("Lookups.otherNodesHaveIt", others.get(0), others.size() - 1);
            }
            if (lookups.mayBeInOsLayer(marker, asking)) {
                return Messages.text("Lookups.unknownOsHint");
            } else if (workspace.mayBeInOsLayer(marker, asking)) {
                return Messages.text("Lookups.scopeHint");
            }
            return nearest(marker, workspace.nodes())
                    .map(near -> Messages.text("Suggest.didYouMean", near))
                    .orElse(
                            marker.self() == Self.ONLY
                                    ? Messages.text("Lookups.setHereHint", marker.field())
                                    : Messages.text("Lookups.noMatchHint", marker.field()));
        }

        /** Suggests the role, node or field with the most similar name, if the one in the marker does not exist. */
        private static Optional<String> nearest(LookupMarker marker, List<? extends SeenNode> nodes) {
            Set<String> roles = nodes.stream().map(SeenNode::role).collect(Collectors.toSet());
            String role = marker.role();
            if (role != null && !roles.contains(role)) {
                return Suggest.nearest(role, roles).map(near -> "role: " + near);
            }
            Glob glob = Glob.of(marker.nodes());
            if (nodes.stream().noneMatch(node -> glob.matches(node.name()))) {
                List<String> names = nodes.stream().map(SeenNode::name).toList();
                return Suggest.nearest(marker.nodes(), names).map(near -> "nodes: " + near);
            }
            return nearestField(
                    marker.field(),
                    nodes.stream()
                            .filter(node -> glob.matches(node.name()) && (role == null || role.equals(node.role())))
                            .toList());
        }

        private static Optional<String> nearestField(KeyPath field, List<? extends SeenNode> nodes) {
            List<Entries<? extends Written>> level = new ArrayList<>();
            nodes.forEach(node -> level.add(node.data()));
            KeyPath before = KeyPath.ROOT;
            for (String segment : field.segments()) {
                List<Entries<? extends Written>> below = new ArrayList<>();
                Set<String> keys = new LinkedHashSet<>();
                boolean exists = false;
                for (Entries<? extends Written> entries : level) {
                    keys.addAll(entries.keys());
                    Written value = entries.get(segment);
                    exists |= value != null;
                    Entries<? extends Written> inside = Contents.entries(value);
                    if (inside != null) {
                        below.add(inside);
                    }
                }
                if (!exists) {
                    KeyPath parent = before;
                    return Suggest.nearest(segment, keys).map(near -> "field: " + parent.child(near));
                }
                level.clear();
                level.addAll(below);
                before = before.child(segment);
            }
            return Optional.empty();
        }
    }

    /**
     * A lookup in a resolved node, and the nodes that supplied its values.
     *
     * @param path the path of the marker in the node's data; several markers in one list have the same path
     * @param marker as written
     * @param nodes the names of the nodes with values, sorted; unmodifiable, and often shared with other nodes
     */
    public record NodeLookup(KeyPath path, LookupMarker marker, List<String> nodes) {}
}
