package dev.suil.internal.resolve;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.problem.JudgedMistakes;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link Directory}. It can resolve a node again when its OS is known. */
public final class ResolvedRun implements Directory {

    private final Run run;
    private final List<Phase> phases;
    private final List<Node> nodes;
    private final List<String> seen;
    private final List<Problem> warnings;
    private final List<Problem> problems;
    private final Map<String, Node> byName = new HashMap<>();
    private final @Nullable RunData data;

    /** Casts {@code directory} to this class, its only implementation. */
    public static ResolvedRun of(Directory directory) {
        return (ResolvedRun) directory;
    }

    public ResolvedRun(
            Run run,
            List<Phase> phases,
            List<? extends Node> nodes,
            List<String> seen,
            List<Problem> warnings,
            List<Problem> problems,
            @Nullable RunData data) {
        this.run = run;
        this.phases = List.copyOf(phases);
        this.nodes = List.copyOf(nodes);
        this.seen = List.copyOf(seen);
        this.warnings = List.copyOf(warnings);
        this.problems = List.copyOf(problems);
        this.data = data;
        this.nodes.forEach(node -> byName.put(node.name(), node));
    }

    @Override
    public Run run() {
        return run;
    }

    @Override
    public List<Phase> phases() {
        return phases;
    }

    @Override
    public List<Node> nodes() {
        return nodes;
    }

    @Override
    public List<String> seen() {
        return seen;
    }

    @Override
    public List<Problem> warnings() {
        return warnings;
    }

    @Override
    public List<Problem> problems() {
        return problems;
    }

    @Override
    public Optional<Node> node(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    @Override
    public Node probed(String name, OsFacts os) {
        Node node = byName.get(name);
        if (node == null) {
            throw new IllegalArgumentException("the run has no node '" + name + "'");
        }
        return data == null ? ResolvedNode.of(node).on(os) : data.probed(name, os, run.job());
    }

    /**
     * Finds values that an apply of {@code node} would remove from the host, because the lookups of this run search
     * fewer nodes than the run that wrote them. These are reported as {@code lookup.narrowed}. Empty if the run has the
     * scope {@linkplain Run.Scope#RUN RUN}, which allows this. Nodes that have left the workspace, or no longer have a
     * value, do not count.
     *
     * @param node a node in this run
     * @param before for each lookup path, the nodes that supplied the host's current values
     */
    public List<Problem> narrowed(Node node, Map<String, Set<String>> before) {
        return data == null || run.scope() == Run.Scope.RUN
                ? List.of()
                : narrowed(ResolvedNode.of(node), data.lookups(), Set.copyOf(seen), before);
    }

    /**
     * The command that runs on other nodes before {@code node} is changed. Empty if its phase has none, or the node's
     * OS is unknown.
     *
     * @throws SuilException if the command selects no node, or cannot be rendered for this one
     */
    public Optional<NodeCommand> before(Node node) {
        return data == null ? Optional.empty() : data.commands().of(node, PhaseDefinition::before);
    }

    /** Like {@link #before}, for the command that runs after the node was changed successfully. */
    public Optional<NodeCommand> after(Node node) {
        return data == null ? Optional.empty() : data.commands().of(node, PhaseDefinition::after);
    }

    /**
     * Returns a copy with the given nodes.
     *
     * @param nodes nodes from this run, in run order; the others are left out
     * @param problems the problems found in the nodes that are left out
     */
    public ResolvedRun with(List<? extends Node> nodes, List<Problem> problems) {
        Set<String> names = nodes.stream().map(Node::name).collect(Collectors.toSet());
        List<Phase> these = phases.stream()
                .<Phase>map(phase -> new ResolvedPhase(
                        phase.name(),
                        phase.parallel(),
                        phase.maxFailures(),
                        phase.nodes().stream().filter(names::contains).toList()))
                .toList();
        return new ResolvedRun(run, these, nodes, seen, warnings, problems, data);
    }

    /** The workspace that the run was resolved from; null if the run was built by hand. */
    public @Nullable WorkspaceData workspace() {
        return data == null ? null : data.data();
    }

    /** The folder below {@code facts} for the address that the overrides of this run give {@code node}. */
    public String factsFolderAtAddress(String node) {
        RunData known = data();
        try (Cancellation cancellation = new Cancellation()) {
            return new NodeLoader(known.data(), Map.of(), known.overrides(), cancellation, run.job())
                    .atAddress(node)
                    .folder();
        }
    }

    /** The modules that {@code node} has only because of the run's job. */
    public Set<String> addedByJob(Node node) {
        OsFacts os = node.os().orElse(null);
        if (run.job() == null || data == null || os == null) {
            return Set.of();
        }
        Set<String> added = new HashSet<>(node.moduleNames());
        data.data().load(node.name(), Map.of(node.name(), os)).modules().forEach(own -> added.remove(own.name()));
        return added;
    }

    /** Whether the phase says how many of its nodes run at once. */
    @SuppressWarnings("ReferenceEquality") // a stated 1 equals the default
    public boolean setsParallel(Phase phase) {
        return data == null
                || data.rules().stream()
                        .anyMatch(rule ->
                                rule.name().equals(phase.name()) && rule.parallel() != PhaseDefinition.Amount.UNSET);
    }

    /** Whether its labels or its environment keep the node {@code other} out of a lookup at {@code path} in {@code node}. */
    public boolean excludes(Node node, KeyPath path, String other) {
        return data != null
                && ResolvedNode.of(node).lookups().stream()
                        .anyMatch(one -> one.path().equals(path)
                                && data.lookups().workspace().excludes(one.marker(), node.name(), other));
    }

    /** Whether other data of {@code node} reads the data of {@code module}. */
    public boolean isSharedData(Node node, String module) {
        NodeFiles files =
                new NodeFiles(node.name(), node.role(), node.labels(), node.os().orElse(null), NodeModule.of(node));
        return data != null
                && new UsedKeys(data.data().common(), data.data().nodeLayers().found(files)).isShared(module);
    }

    /**
     * The nodes of the whole workspace that look up one of the {@code changed} facts, sorted.
     *
     * @param changed the paths of the facts, by node
     */
    public List<String> lookingUp(Map<String, Set<KeyPath>> changed) {
        boolean inRun = nodes.stream()
                .flatMap(node -> ResolvedNode.of(node).lookups().stream())
                .anyMatch(one -> !one.facts().isEmpty());
        if (data == null || !inRun && !data.data().otherReaders().used().readsFacts()) {
            return List.of();
        }
        return data.everyNode().stream()
                .filter(node -> DeploymentReader.hasHost(node)
                        && node.lookups().stream()
                                .flatMap(one -> one.facts().stream())
                                .anyMatch(fact -> changed.getOrDefault(fact.node(), Set.of()).stream()
                                        .anyMatch(path -> path.isPrefixOf(fact.path()))))
                .map(Node::name)
                .sorted()
                .toList();
    }

    /** Returns a copy that warns of the unknown facts whose values its nodes lack. */
    ResolvedRun withUnknownFacts() {
        ProblemCollector all = new ProblemCollector();
        for (Node node : nodes) {
            for (NodeLookup lookup : ResolvedNode.of(node).lookups()) {
                all.addAll(lookup.unknown(node.name()));
                all.addAll(lookup.ambiguous(node.name()));
            }
        }
        return all.list().isEmpty()
                ? this
                : withWarnings(
                        Stream.concat(warnings.stream(), all.list().stream()).toList());
    }

    /** The mistakes in the input that no comment accepts. {@link #warnings} has all of them, also the refused ones. */
    public List<Mistake> mistakes() {
        return data == null ? List.of() : data.mistakes();
    }

    /** Returns a copy with more mistakes. They come before its other warnings. */
    public ResolvedRun withMistakes(List<Mistake> more) {
        if (more.isEmpty()) {
            return this;
        }
        List<Mistake> all = Stream.concat(mistakes().stream(), more.stream()).toList();
        List<Problem> others = new ArrayList<>(warnings);
        others.removeAll(JudgedMistakes.of(mistakes()).all());
        others.addAll(0, JudgedMistakes.of(all).all());
        return new ResolvedRun(run, phases, nodes, seen, others, problems, data == null ? null : data.with(all));
    }

    private RunData data() {
        return Objects.requireNonNull(data, "no workspace");
    }

    /** The nodes that the run selects, before their lookups are expanded. Those with problems are among them. */
    public List<LoadedNode> loaded() {
        return List.copyOf(data().loaded().values());
    }

    /** {@code node} before its lookups are expanded. Its OS may differ from the one that the run began with. */
    public LoadedNode loaded(Node node) {
        return data().load(node, List.of(), run.job());
    }

    /** The layers above all others. */
    public List<Layer> overrides() {
        return data().overrides();
    }

    /** All layers of {@code node}, lowest first. */
    public List<Layer> layers(Node node) {
        return Stream.concat(data().data().nodeLayers().found(loaded(node).files()).stream(), overrides().stream())
                .toList();
    }

    /** What {@code node} would be with another value at {@code path}; empty if it would have problems. */
    public Optional<ResolvedNode> replacing(Node node, KeyPath path, Value value) {
        Written replaced = new Tagged(Tag.REPLACE, value, value.origin());
        Layer layer = new Layer(value.origin().file(), LayeredWorkspace.nest(path, replaced), List.of());
        return data().resolved(data().load(node, List.of(layer), run.job()));
    }

    /** Whether lookups search all nodes of the workspace, and not only those of the run. */
    public boolean searchesWorkspace() {
        return data().lookups().searchesWorkspace();
    }

    /** The nodes on which a lookup of {@code node} has looked for its value. */
    public List<LoadedNode> searchedBy(Node node, LookupMarker marker) {
        return data().lookups().searched(marker, node.name()).stream()
                .map(LoadedNode.class::cast)
                .toList();
    }

    /**
     * Finds the lookups of ready modules that would find more in the whole workspace. Their user has not written them, and
     * so cannot know that the selection of nodes matters. Empty if the workspace or the run has chosen a scope.
     */
    public List<Problem> missedByScope(Node node, Predicate<String> applied) {
        if (data == null
                || run.isAll()
                || run.scope() != null
                || data.data().common().lookups() != null) {
            return List.of();
        }
        List<Problem> found = new ArrayList<>();
        for (NodeLookup lookup : ResolvedNode.of(node).lookups()) {
            LookupMarker marker = lookup.marker();
            List<String> missed = marker.self() != LookupMarker.Self.ONLY
                            && marker.origin().file().startsWith(ReadyModules.PLACE)
                            && applied.test(lookup.path().segments().get(0))
                    ? data.lookups().missed(marker, node.name())
                    : List.of();
            if (!missed.isEmpty()) {
                found.add(Problem.of(
                                ProblemCode.LOOKUP_NARROWED,
                                Origin.file(CommonFile.FILE),
                                Messages.text("ResolvedRun.missedByScope", marker.field(), NodeLookup.names(missed)))
                        .withNode(node.name())
                        .withHint(Messages.text("ResolvedRun.missedByScopeHint")));
            }
        }
        return found;
    }

    /** Returns a copy with other warnings. */
    public ResolvedRun withWarnings(List<Problem> others) {
        return new ResolvedRun(run, phases, nodes, seen, others, problems, data);
    }

    /** Returns a copy with each phase's parallelism set to {@code nodes}. */
    public ResolvedRun inParallel(int nodes) {
        List<Phase> these = phases.stream()
                .<Phase>map(phase -> new ResolvedPhase(phase.name(), nodes, phase.maxFailures(), phase.nodes()))
                .toList();
        return new ResolvedRun(run, these, this.nodes, seen, warnings, problems, data);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ResolvedRun that
                && run.equals(that.run)
                && phases.equals(that.phases)
                && nodes.equals(that.nodes)
                && seen.equals(that.seen)
                && warnings.equals(that.warnings)
                && problems.equals(that.problems);
    }

    @Override
    public int hashCode() {
        return Objects.hash(run, phases, nodes, seen, warnings, problems);
    }

    @Override
    public String toString() {
        return "Directory[" + run + ", " + nodes.size() + " nodes]";
    }

    /**
     * Finds the nodes whose values {@code node} would lose.
     *
     * @param lookups the lookups of the run
     * @param searched the names of the nodes that they search
     * @param before for each lookup path, the nodes that supplied the host's current values
     */
    private static List<Problem> narrowed(
            ResolvedNode node, Lookups lookups, Set<String> searched, Map<String, Set<String>> before) {
        Map<KeyPath, List<NodeLookup>> byPath = new LinkedHashMap<>();
        node.lookups()
                .forEach(one -> byPath.computeIfAbsent(one.path(), path -> new ArrayList<>())
                        .add(one));
        List<Problem> narrowed = new ArrayList<>();
        byPath.forEach((path, markers) -> {
            Set<String> missing = new HashSet<>(before.getOrDefault(path.toString(), Set.of()));
            markers.forEach(one -> one.nodes().forEach(missing::remove));
            // For the facts that this run has searched, the host has a record of its own.
            markers.forEach(one -> one.facts().forEach(fact -> missing.remove(fact.node())));
            if (!missing.isEmpty()) {
                Set<String> lost = new TreeSet<>();
                markers.forEach(one -> lost.addAll(lookups.workspace().mayHave(one.marker(), node.name(), missing)));
                if (!lost.isEmpty()) {
                    narrowed.add(narrowing(lost, searched)
                            .withPlace(markers.get(0).marker().origin())
                            .withNode(node.name())
                            .withPath(path));
                }
            }
        });
        return narrowed;
    }

    private static Problem narrowing(Set<String> lost, Set<String> searched) {
        Set<String> outside = new TreeSet<>(lost);
        outside.removeAll(searched);
        return outside.isEmpty()
                ? Problem.of(
                                ProblemCode.LOOKUP_NARROWED,
                                null,
                                Messages.text("ResolvedRun.lostByUnknownOs", NodeLookup.names(lost)))
                        .withHint(Messages.text("ResolvedRun.factsHint"))
                : Problem.of(
                                ProblemCode.LOOKUP_NARROWED,
                                null,
                                Messages.text("ResolvedRun.lostByScope", NodeLookup.names(outside)))
                        .withHint(Messages.text("ResolvedRun.scopeHint"));
    }
}
