package dev.suil.internal.resolve.lookup;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.resolve.provenance.LookupAnswer;
import dev.suil.internal.support.data.AllBut;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.Self;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ReadyModules;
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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the values of lookups. Nodes with the same marker and environments share one result. Thread-safe. */
public final class Lookups {

    private final Supplier<? extends List<? extends SeenNode>> seen;
    private final Predicate<KeyPath> osLayers;
    private final @Nullable Lookups workspace;
    private final Runnable searching;
    private final Map<String, SeenNode> loaded = new HashMap<>();
    private final Map<Object, Gathered> gathered = new ConcurrentHashMap<>();
    private final Map<Search, EmptyLookup> empty = new ConcurrentHashMap<>();
    private volatile @Nullable Map<String, SeenNode> byName;

    /** A marker in the nodes of some environments. The methods are written out, because Java would generate them in every run. */
    private record Search(LookupMarker marker, Environments environments) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Search that
                    && marker.origin().equals(that.marker.origin())
                    && Objects.equals(marker, that.marker)
                    && environments.equals(that.environments);
        }

        @Override
        public int hashCode() {
            return 31 * marker.hashCode() + environments.hashCode();
        }
    }

    private Lookups(
            Supplier<? extends List<? extends SeenNode>> seen,
            Predicate<KeyPath> osLayers,
            @Nullable Lookups workspace,
            Runnable searching) {
        this.searching = searching;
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
        return new Lookups(nodes, osLayers, null, () -> {});
    }

    /** Lookups that search only the nodes of a run, sorted by name. */
    public Lookups ofRun(List<? extends SeenNode> nodes) {
        return new Lookups(() -> nodes, osLayers, this, () -> {});
    }

    /**
     * Returns a copy that calls {@code search} whenever a lookup searches other nodes than its own.
     *
     * @param known nodes that can be found without loading all the others
     */
    public Lookups noting(Runnable search, List<? extends SeenNode> known) {
        Lookups copy = new Lookups(seen, osLayers, workspace, search);
        known.forEach(node -> copy.loaded.put(node.name(), node));
        return copy;
    }

    /** Returns a copy that uses the given version of {@code node}. */
    public Lookups with(SeenNode node) {
        return new Lookups(
                        () -> seen.get().stream()
                                .<SeenNode>map(one -> one.name().equals(node.name()) ? node : one)
                                .toList(),
                        osLayers,
                        workspace,
                        searching)
                .noting(searching, List.of(node));
    }

    /** The lookups that search every node of the workspace; may be this object. */
    public Lookups workspace() {
        return workspace == null ? this : workspace;
    }

    public boolean searchesWorkspace() {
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

    private @Nullable SeenNode node(String name) {
        Map<String, SeenNode> known = loaded.containsKey(name) ? loaded : byName;
        if (known == null) {
            known = new HashMap<>();
            for (SeenNode node : seen.get()) {
                known.put(node.name(), node);
            }
            byName = known;
        }
        return known.get(name);
    }

    Environments environments(String name) {
        SeenNode node = node(name);
        return node == null ? Environments.ANY : node.environments();
    }

    /** Whether only its labels or its environment keep the node {@code name} out of a lookup in the node {@code asking}. */
    public boolean excludes(LookupMarker marker, String asking, String name) {
        SeenNode node = node(name);
        LookupAnswer.Reason reason = node == null ? null : skipped(node, marker, Glob.of(marker.nodes()), asking);
        return marker.self() != Self.ONLY
                && (reason == LookupAnswer.Reason.LABELS || reason == LookupAnswer.Reason.ENVIRONMENT);
    }

    /** The nodes that are searched. */
    List<? extends SeenNode> nodes() {
        return seen.get();
    }

    /**
     * The values that all nodes have for a marker. With {@code self: only}, those of the node that asks.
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
            List<SuppliedFact> facts,
            boolean clean) {

        /** The results that {@code self} allows for the node {@code asking}. */
        Collection<LookupResult> of(Self self, String asking) {
            if (self != Self.EXCLUDE) {
                return found.values();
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
            if (self != Self.EXCLUDE || own == null) {
                return all;
            }
            int start = starts.getOrDefault(asking, 0);
            return new AllBut<>(all, start, start + own.values().size());
        }

        List<String> sources(Self self, String asking) {
            int own = Collections.binarySearch(sources, asking);
            return self != Self.EXCLUDE || own < 0 ? sources : new AllBut<>(sources, own, own + 1);
        }
    }

    private Gathered gathered(LookupMarker marker, String asking) {
        Search search = new Search(marker, environments(asking));
        if (marker.self() == Self.ONLY) {
            return gathered.computeIfAbsent(
                    List.of(search, asking),
                    any -> gather(search, Stream.ofNullable(node(asking)).toList()));
        }
        Gathered known = gathered.get(search);
        return known != null ? known : gathered.computeIfAbsent(search, any -> gather(search, searched()));
    }

    private List<? extends SeenNode> searched() {
        searching.run();
        return seen.get();
    }

    private Gathered gather(Search search, List<? extends SeenNode> among) {
        LookupMarker marker = search.marker();
        List<SuppliedFact> facts = new ArrayList<>();
        Glob nodes = Glob.of(marker.nodes());
        Map<String, LookupResult> found = new LinkedHashMap<>();
        List<Value> all = new ArrayList<>();
        List<String> sources = new ArrayList<>();
        Map<String, Integer> starts = new HashMap<>();
        boolean clean = true;
        for (SeenNode node : among) {
            if (filtered(node, marker, nodes) == null && search.environments().overlap(node.environments())) {
                LookupResult one = LookupResult.on(node, marker);
                found.put(node.name(), one);
                starts.put(node.name(), all.size());
                all.addAll(one.values());
                facts.addAll(one.facts());
                if (!one.values().isEmpty()) {
                    sources.add(node.name());
                }
                clean &= one.refused().isEmpty() && problems(node, marker).isEmpty();
            }
        }
        // A ready module collects a set. Otherwise, a value that all nodes have would make each node grow with the
        // fleet.
        boolean set = marker.self() == Self.INCLUDE && marker.origin().file().startsWith(ReadyModules.PLACE);
        List<Value> values = List.copyOf(set ? new LinkedHashSet<>(all) : all);
        return new Gathered(found, values, List.copyOf(sources), starts, List.copyOf(facts), clean);
    }

    /** The nodes on which the node {@code asking} looks for the value of {@code marker}. */
    public List<SeenNode> searched(LookupMarker marker, String asking) {
        return gathered(marker, asking).found().values().stream()
                .map(LookupResult::node)
                .toList();
    }

    /** The names of the other nodes of the workspace that have a value for {@code marker} which these lookups do not find. */
    public List<String> missed(LookupMarker marker, String asking) {
        Set<Value> found = new HashSet<>(gathered(marker, asking).all());
        return workspace().gathered(marker, asking).found().values().stream()
                .filter(one -> !found.containsAll(one.values()))
                .map(one -> one.node().name())
                .toList();
    }

    /** The saved facts that are read when the node {@code asking} looks up {@code marker}. */
    List<SuppliedFact> facts(LookupMarker marker, String asking) {
        Gathered all = gathered(marker, asking);
        return all.facts().isEmpty() || marker.self() == Self.INCLUDE
                ? all.facts()
                : all.of(marker.self(), asking).stream()
                        .flatMap(one -> one.facts().stream())
                        .toList();
    }

    /** The names of the nodes that supply a value when the node {@code asking} looks up {@code marker}. */
    public List<String> sources(LookupMarker marker, String asking) {
        return gathered(marker, asking).sources(marker.self(), asking);
    }

    /**
     * The names in {@code nodes} that supply, or may supply, a value when the node {@code asking} looks up
     * {@code marker}. A value may be in a file that cannot be read, or in an OS layer if the OS is unknown. Nodes that
     * no longer exist are left out.
     */
    public List<String> mayHave(LookupMarker marker, String asking, Set<String> nodes) {
        Glob names = Glob.of(marker.nodes());
        return searched().stream()
                .filter(node -> nodes.contains(node.name())
                        && skipped(node, marker, names, asking) == null
                        && (!LookupResult.on(node, marker).values().isEmpty()
                                || LookupResult.on(node, marker).facts().stream()
                                        .anyMatch(fact -> fact.value() == null)
                                || !problems(node, marker).isEmpty()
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
        Gathered gathering = gathered(marker, asking);
        if (!gathering.clean() && refuse(marker, asking, path, gathering.of(marker.self(), asking), problems)) {
            return List.of();
        }
        List<Value> values = gathering.values(marker.self(), asking);
        if (values.isEmpty() && !marker.optional()) {
            // A hint about facts names a node, which depends on who asks.
            EmptyLookup why = workspace().facts(marker, asking).isEmpty()
                    ? empty.computeIfAbsent(
                            new Search(marker, environments(asking)), search -> EmptyLookup.of(marker, asking, this))
                    : EmptyLookup.of(marker, asking, this);
            problems.add(why.problem(asking, path));
        } else if (marker.one()
                && values.stream().filter(value -> !UnknownFact.is(value)).count() > 1) {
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
            List<Problem> own = problems(one.node(), marker);
            broken |= !own.isEmpty();
            problems.addAll(own);
            for (LookupResult.Refused refused : one.refused()) {
                if (places.add(refused.origin())) {
                    problems.add(Problem.of(refused.code(), marker.origin(), refused.message())
                            .withNode(asking)
                            .withPath(path)
                            .withOther(refused.origin())
                            .withHint(refused.hint()));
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
    private LookupAnswer.@Nullable Reason skipped(SeenNode node, LookupMarker marker, Glob names, String asking) {
        LookupAnswer.Reason filtered = filtered(node, marker, names);
        if (filtered != null) {
            return filtered;
        } else if (!environments(asking).overlap(node.environments())) {
            return LookupAnswer.Reason.ENVIRONMENT;
        }
        boolean same = node.name().equals(asking);
        return marker.self() == Self.EXCLUDE && same || marker.self() == Self.ONLY && !same
                ? LookupAnswer.Reason.SELF
                : null;
    }

    /** Like {@link #skipped}, with only the reasons that are the same whichever node asks. */
    static LookupAnswer.@Nullable Reason filtered(SeenNode node, LookupMarker marker, Glob names) {
        if (!names.matches(node.name())) {
            return LookupAnswer.Reason.NAME;
        } else if (!mayBe(node, marker.role())) {
            return LookupAnswer.Reason.ROLE;
        }
        return node.mayHave(marker.labels()) ? null : LookupAnswer.Reason.LABELS;
    }

    /** The problems that may affect the answer of a node. A misspelt module would hide its facts. */
    private static List<Problem> problems(SeenNode node, LookupMarker marker) {
        return node.problems(marker.fact() ? KeyPath.of("modules") : marker.field());
    }

    private static boolean mayBe(SeenNode node, @Nullable String role) {
        return role == null || node.mayHaveRole(role);
    }
}
