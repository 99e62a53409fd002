package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.data.KeyPath;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the lookups of a run that miss a node or a value because of a slip, or that name something that exists nowhere. */
final class LookupTypos {

    private final WorkspaceData data;
    private final ResolvedRun directory;
    private final LabelTypos labels;
    private final FieldSlips slips;
    private final Map<KeyPath, ReadKeys> fields = new HashMap<>();
    private final Set<List<Object>> judged = new HashSet<>();
    private final List<Mistake> found = new ArrayList<>();

    /** The lookups that search other nodes, and those nodes. */
    private final Set<LookupMarker> searching = new LinkedHashSet<>();

    private final Map<String, LoadedNode> searched = new TreeMap<>();

    LookupTypos(WorkspaceData data, ResolvedRun directory, List<Node> nodes) {
        this.data = data;
        this.directory = directory;
        this.labels = new LabelTypos(data, directory.seen());
        this.slips = new FieldSlips(data, directory.overrides());
        for (Node node : nodes) {
            ResolvedNode resolved = ResolvedNode.of(node);
            for (NodeLookup lookup : resolved.lookups()) {
                LookupMarker marker = lookup.marker();
                boolean own = marker.self() == LookupMarker.Self.ONLY;
                // A ready module looks up its own settings, which its schema checks.
                if (!(own && UsedKeys.isForOthers(marker.origin()))
                        && judged.add(List.of(marker.origin(), own ? node.name() : resolved.environments()))) {
                    check(node, lookup, directory.searchedBy(node, marker));
                }
            }
        }
    }

    private void check(Node node, NodeLookup lookup, List<LoadedNode> among) {
        LookupMarker marker = lookup.marker();
        boolean empty = lookup.nodes().isEmpty() && lookup.facts().isEmpty();
        List<Mistake> own = new ArrayList<>(labels.in(marker, node));
        if (own.isEmpty() && marker.optional() && empty && !UsedKeys.isForOthers(marker.origin())) {
            nowhere(marker, among)
                    .ifPresent(one -> own.add(
                            one.with(one.problem().withPath(lookup.path()).withNode(node.name()))));
        }
        own.forEach(mistake -> found.add(mistake.changing(lookup.path())));
        if (!marker.fact()) {
            ReadKeys field = fields.computeIfAbsent(marker.field(), path -> new ReadKeys(Set.of(path.segments())));
            for (LoadedNode other : among) {
                slips.of(other, field)
                        .forEach(slip -> found.add(slip.with(slip.problem().withOther(marker.origin()))));
            }
        }
        if (marker.self() != LookupMarker.Self.ONLY) {
            searching.add(marker);
            among.forEach(other -> searched.put(other.name(), other));
        }
    }

    List<Mistake> mistakes() {
        return found;
    }

    /** The nodes that the lookups have searched. Those of the run can be among them. */
    Collection<LoadedNode> searched() {
        return searched.values();
    }

    /** Whether a lookup searches other nodes at all. It may have found none. */
    boolean searchesOthers() {
        return !searching.isEmpty();
    }

    /** Whether a lookup would search another node with this role. */
    boolean wouldSearch(String role) {
        return searching.stream()
                .anyMatch(marker -> marker.role() == null || marker.role().equals(role));
    }

    /** Returns a slip on a node outside the run as a mistake of the first lookup whose values it changes. */
    Optional<Mistake> through(Mistake slip) {
        return searching.stream()
                .filter(marker -> slip.refused() && slip.changes().test(marker.field()))
                .findFirst()
                .map(marker -> slip.with(slip.problem()
                        .withMessage(Messages.text(
                                "LookupTypos.through", slip.problem().message(), marker.origin()))));
    }

    private Optional<Mistake> nowhere(LookupMarker marker, List<LoadedNode> among) {
        String role = marker.role();
        if (role != null && !data.roles().contains(role)) {
            return Optional.of(
                    Mistake.of(problem(marker, "role: " + role, Suggest.hint(role, data.roles())), true, role));
        }
        for (Map.Entry<String, String> label : marker.labels().entrySet()) {
            List<String> values = data.labelValues(label.getKey());
            if (!values.contains(label.getValue()) && !labels.hasLayer(label.getKey(), label.getValue())) {
                Problem problem = problem(
                        marker,
                        "labels: {" + label.getKey() + ": " + label.getValue() + "}",
                        Suggest.didYouMean(label.getValue(), values).orElse(Messages.text("LookupTypos.labelHint")));
                return Optional.of(Mistake.of(problem, false, label.getValue(), label.getKey()));
            }
        }
        List<String> keys = marker.field().segments();
        String[] names = Stream.concat(Stream.of(marker.field().toString()), keys.stream())
                .toArray(String[]::new);
        if (marker.fact()) {
            boolean slip = Stream.concat(Stream.of(FactFiles.HOST), data.modules().names().stream())
                    .anyMatch(name -> NameTypos.isSlip(keys.get(0), name));
            return Optional.of(problem(marker, "fact: " + marker.field(), Messages.text("LookupReader.factHint")))
                    .filter(any -> !keys.get(0).equals(FactFiles.HOST)
                            && !data.modules().has(keys.get(0)))
                    .map(problem -> Mistake.of(problem, slip, names));
        }
        boolean setting = keys.size() == 2
                && keys.get(0).equals("deployment")
                && DeploymentKey.of(keys.get(1)).isPresent();
        return Optional.of(problem(marker, "field: " + marker.field(), Messages.text("LookupTypos.fieldHint")))
                .filter(any -> !setting && !data.otherReaders().canFind(marker.field()))
                .map(problem -> Mistake.of(
                        problem, among.stream().anyMatch(other -> FieldSlips.isNear(other, marker.field())), names));
    }

    private static Problem problem(LookupMarker marker, String written, String hint) {
        return Problem.of(ProblemCode.LOOKUP_EMPTY, marker.origin(), Messages.text("LookupTypos.nowhere", written))
                .withHint(hint);
    }
}
