package dev.suil.internal.resolve;

import dev.suil.Directory;
import dev.suil.Directory.Phase;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.Resolution.Tolerance;
import dev.suil.internal.resolve.explain.Explainer;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.resolve.phase.AssignedPhases;
import dev.suil.internal.resolve.phase.Phases;
import dev.suil.internal.resolve.provenance.Explanations;
import dev.suil.internal.resolve.provenance.NodeExplanation;
import dev.suil.internal.resolve.provenance.Part;
import dev.suil.internal.secret.SuppliedSecret;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Overrides;
import dev.suil.internal.support.data.Shard;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.module.Module;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Resolves runs from the layers of a workspace. {@code OpenWorkspace} documents the methods that it passes on. */
public final class LayeredWorkspace {

    private final WorkspaceData data;

    private final @Nullable AssignedPhases assigned;
    private final Search search;

    /**
     * The nodes with readable files.
     *
     * @param roles the role of each, sorted by the node's name
     * @param problems the problems of the other nodes
     */
    public record NodeNames(Map<String, String> roles, List<Problem> problems) {}

    /**
     * A module in the workspace.
     *
     * @param requires the modules that it requires, on any OS
     * @param source where it comes from: a workspace folder, a Git URL, or {@code data only}
     */
    public record ModuleName(String name, List<String> requires, String source) {}

    /** Finds the mistakes in the input of a run. */
    public interface Search {

        Search NONE = directory -> List.of();

        List<Mistake> of(ResolvedRun directory);
    }

    /** @throws SuilException if {@code data/common.yaml} is missing or invalid */
    public LayeredWorkspace(Path root, Surroundings surroundings, Search search) {
        this(new WorkspaceData(ModuleHomes.read(root, surroundings)), null, search);
    }

    private LayeredWorkspace(WorkspaceData data, @Nullable AssignedPhases assigned, Search search) {
        this.data = data;
        this.assigned = assigned;
        this.search = search;
    }

    public WorkspaceData data() {
        return data;
    }

    /** The folders of the modules, and the files read from them. */
    public ModuleHomes moduleHomes() {
        return data.modules().homes();
    }

    public Path root() {
        return data.layers().files().root();
    }

    public Surroundings surroundings() {
        return data.surroundings();
    }

    /** The folder whose {@code facts} has those of {@code node}. */
    public Path withFactsOf(String node) {
        return data.layers().files().withFactsOf(node);
    }

    /** Reads the layers that a run may need later, when it learns the OS of a host or asks other hosts. */
    public void secure() {
        data.revision().secure("data");
        data.modules().names().forEach(module -> data.revision().secure("modules/" + module + "/data"));
    }

    public LayeredWorkspace with(String module, Module<?> code) {
        return new LayeredWorkspace(data.with(moduleHomes().with(module, code)), assigned, search);
    }

    /** Returns this workspace with {@code phases} joined to those in common.yaml, until one of its files changes. */
    public LayeredWorkspace with(AssignedPhases phases) {
        return new LayeredWorkspace(data, phases, search);
    }

    public LayeredWorkspace searching(Search other) {
        return new LayeredWorkspace(data, assigned, other);
    }

    /** A warning if the phases of {@code run} come from a Nix plan that was not evaluated. */
    public Optional<Problem> unknownPhases(Run run) {
        return Optional.ofNullable(data.common().nixPlan())
                .filter(plan -> assigned == null && run.phases().isEmpty())
                .map(plan -> Problem.of(
                                ProblemCode.PHASE_UNKNOWN,
                                plan.origin(),
                                Messages.text("LayeredWorkspace.unknownPhases"))
                        .withHint(Messages.text("LayeredWorkspace.unknownPhasesHint")));
    }

    private List<PhaseDefinition> phases() {
        List<PhaseDefinition> declared = data.common().phases();
        return assigned == null ? declared : assigned.joined(declared);
    }

    public LayeredWorkspace refresh() {
        WorkspaceData now = data.refreshed();
        return now == data ? this : new LayeredWorkspace(now, null, search);
    }

    public Directory resolve(Run run, Map<String, OsFacts> probed) {
        return complete(run, probed, Tolerance.NONE);
    }

    public Directory resolveProvisionally(Run run, Map<String, OsFacts> probed) {
        return complete(run, probed, Tolerance.UNKNOWN_OS);
    }

    private Directory complete(Run run, Map<String, OsFacts> probed, Tolerance tolerance) {
        Directory directory = resolve(run, probed, tolerance).directory();
        SuilException.throwIfAny(directory.problems());
        return directory;
    }

    /** Resolves the nodes that have no problems in {@code part} of their data. The result lists the problems of the others. */
    public Directory resolveForReading(Run run, KeyPath part) {
        if (!part.isRoot()) {
            return resolve(run, Map.of(), Tolerance.outside(part)).directory();
        }
        return resolveForReading(run, Map.of());
    }

    /** Resolves the nodes that have no problems. {@code systems} win over their saved OS. */
    public Directory resolveForReading(Run run, Map<String, OsFacts> systems) {
        return resolve(run, systems, Tolerance.WAITING_REFERENCES).directory().withUnknownFacts();
    }

    /** Resolves the nodes that have no problems, each with the given OS. */
    public Directory resolveLeniently(Run run, Map<String, OsFacts> systems) {
        return resolve(run, systems, Tolerance.UNKNOWN_FACTS).directory();
    }

    /** The OS that the last run has saved for a node, or that a source has. */
    public Optional<OsFacts> savedOs(String node) {
        return Names.isNode(node)
                ? data.layers()
                        .os(node)
                        .value()
                        .or(() -> data.layers().os(factsFolder(node)).value())
                : Optional.empty();
    }

    /** Whether the OS of a node is saved or pretended, so that none must be assumed. */
    public boolean knowsOs(String node) {
        return surroundings().systems().of(node, savedOs(node).orElse(null)) != null;
    }

    /** The folder below {@code facts} that serves {@code node} in a run without overrides. */
    public String factsFolder(String node) {
        return data.layers().facts().lastSetAddress(node) == null
                ? node
                : data.load(node, Map.of()).factsFolder();
    }

    /** The layers for any OS, of the site and of the modules. */
    public List<Layer> osLayers() {
        return data.osLayers().all();
    }

    /** The files from which a node gets its data and its modules. Some may not exist. */
    public List<String> filesOf(String node, Map<String, OsFacts> systems) {
        LoadedNode loaded = data.load(node, systems);
        List<String> files =
                new ArrayList<>(List.of(data.nodeFile(node), data.roleFile(loaded.role()), CommonFile.FILE));
        loaded.modules().forEach(module -> files.add("modules/" + module.name() + "/requires.yaml"));
        files.replaceAll(data.revision().files()::stored);
        data.nodeLayers().found(loaded.files()).forEach(layer -> files.add(layer.file()));
        return files;
    }

    /** A resolved run, with the layers and lookups that it was resolved from. */
    private record Resolved(ResolvedRun directory, Selection.Nodes nodes, List<Layer> overrides) {}

    /** @throws SuilException if an assignment is invalid */
    private Resolved resolve(Run run, Map<String, OsFacts> probed, Tolerance tolerance) {
        Problems wrong = new Problems();
        List<Layer> overrides = overrides(run.overrides(), wrong);
        SuilException.throwIfAny(wrong.list());
        try (Cancellation cancellation = new Cancellation()) {
            ProblemCollector reported = new ProblemCollector();
            reported.addAll(data.modules().problems());
            reported.addAll(surroundings().systems().unmatched(data::nodeNames));
            NodeLoader loader = new NodeLoader(data, probed, overrides, cancellation, run.job());
            Selection selection = new Selection(data, loader, reported);
            selection.checkModules(run, this::moduleNames);
            Selection.Nodes nodes = selection.of(run);
            List<PhaseDefinition> rules = run.phases().isEmpty() ? phases() : PhaseDefinition.of(run);
            Map<PhaseDefinition, List<ResolvedNode>> byPhase = new Resolution(
                            data,
                            rules,
                            nodes.lookups(),
                            reported,
                            tolerance,
                            cancellation,
                            surroundings().workers())
                    .resolve(nodes.touched(), run.where());
            reported.addAll(unknownNames(rules, byPhase.values()));
            List<Phase> phases = new ArrayList<>();
            List<Node> ordered = new ArrayList<>();
            selection.inPhase(run.phase(), byPhase).forEach((rule, all) -> {
                List<ResolvedNode> members = Shard.of(run).select(all);
                ordered.addAll(members);
                phases.add(new ResolvedPhase(
                        rule.name(),
                        rule.parallel().of(members.size()),
                        rule.maxFailures(),
                        members.stream().map(Node::name).toList()));
            });
            ResolvedRun directory = new ResolvedRun(
                    run,
                    phases,
                    ordered,
                    nodes.searched(),
                    assigned == null ? List.of() : assigned.warnings(),
                    reported.list(),
                    new RunData(data, rules, overrides, nodes));
            return new Resolved(directory.withMistakes(search.of(directory)), nodes, overrides);
        }
    }

    /**
     * Finds names in the phase conditions that no node and no module has. Reads other nodes only if the nodes of this
     * run do not have all names.
     */
    private List<Problem> unknownNames(List<PhaseDefinition> rules, Collection<List<ResolvedNode>> nodes) {
        if (Phases.check(rules, Set.of()).isEmpty()) {
            return List.of(); // the conditions read no data
        }
        Set<String> known = new HashSet<>(data.modules().names());
        known.add("deployment");
        nodes.stream().flatMap(List::stream).forEach(node -> {
            known.addAll(node.moduleNames());
            known.addAll(node.data().entries().keys());
        });
        if (Phases.check(rules, known).isEmpty()) {
            return List.of();
        }
        data.layers().all().forEach(file -> {
            known.addAll(file.layer().data().keys());
            known.addAll(file.modules().names().keySet());
        });
        return Phases.check(rules, known);
    }

    public NodeNames nodes() {
        try (Cancellation cancellation = new Cancellation()) {
            ProblemCollector reported = new ProblemCollector();
            NodeLoader loader = new NodeLoader(data, Map.of(), List.of(), cancellation);
            Map<String, String> nodes = new LinkedHashMap<>();
            for (String name : new Selection(data, loader, reported).names()) {
                OwnFile own = data.layers().own(data.nodeFile(name));
                if (own != null && own.role() != null && own.problems().isEmpty()) {
                    nodes.put(name, own.role().text());
                } else {
                    reported.addAll(
                            own == null || own.problems().isEmpty()
                                    ? loader.load(name).problems()
                                    : own.problems());
                }
            }
            return new NodeNames(nodes, reported.list());
        }
    }

    /** The names of all node files, valid or not, sorted. Does not read the files. */
    public List<String> nodeNames() {
        return data.nodeNames();
    }

    public List<String> roles() {
        return data.roles();
    }

    /** The modules in run order, also those that only one OS requires. */
    public List<ModuleName> modules() {
        SuilException.throwIfAny(data.modules().problems());
        return data.modules().all(listedModules());
    }

    /** The names of the modules with a folder, those in modules.yaml, and those that any list names. */
    public SortedSet<String> moduleNames() {
        SortedSet<String> names = new TreeSet<>(data.modules().names());
        names.addAll(listedModules());
        for (String module : List.copyOf(names)) {
            names.addAll(requiredOnAnyOs(module));
        }
        return names;
    }

    public Set<String> requiredOnAnyOs(String module) {
        return data.layers().requires(module).value().anywhere().keySet();
    }

    /** The modules listed in common.yaml, the roles, the nodes and the layers of labels, in that order. */
    private Set<String> listedModules() {
        Set<String> names = new LinkedHashSet<>(data.common().modules().names().keySet());
        List<String> files = new ArrayList<>();
        roles().forEach(role -> files.add(data.roleFile(role)));
        nodeNames().stream().filter(Names::isNode).forEach(node -> files.add(data.nodeFile(node)));
        for (String file : files) {
            OwnFile own = data.layers().own(file);
            if (own != null) {
                names.addAll(own.modules().names().keySet());
            }
        }
        names.addAll(data.nodeLayers().modulesOfLabels());
        return names;
    }

    /** The exports in common.yaml, by name. Each is a jq expression, or a mapping with the key {@code nix}. */
    public Map<String, Value> exports() {
        return data.common().exports();
    }

    public Explanations explain(Run run, KeyPath path) {
        Resolved resolved = searching(Search.NONE)
                .resolve(run, Map.of(), Tolerance.outside(path).and(Tolerance.UNKNOWN_OS));
        Map<String, LoadedNode> states = new HashMap<>();
        resolved.nodes().touched().forEach(state -> states.put(state.name(), state));
        List<NodeExplanation> explanations = new ArrayList<>();
        for (Node one : resolved.directory().nodes()) {
            ResolvedNode node = ResolvedNode.of(one);
            LoadedNode state = states.get(node.name());
            if (state != null) {
                List<ExplainedLayer> layers = data.nodeLayers().explain(state.files(), resolved.overrides());
                NodeExplanation whole = explain(node, path, layers, resolved.nodes());
                if (path.isRoot()) { // lookups are expanded only under some keys
                    List<Part> parts = whole.root().parts().stream()
                            .map(part -> explain(node, part.path(), layers, resolved.nodes())
                                    .root())
                            .toList();
                    whole = new NodeExplanation(
                            node.name(),
                            whole.layers(),
                            new Part(
                                    path,
                                    whole.root().contributions(),
                                    List.of(),
                                    parts,
                                    whole.root().value()),
                            List.of());
                }
                explanations.add(whole);
            }
        }
        return new Explanations(explanations, resolved.directory().problems(), false);
    }

    private static NodeExplanation explain(
            ResolvedNode node, KeyPath path, List<ExplainedLayer> layers, Selection.Nodes nodes) {
        boolean expanded = !path.isRoot() && node.isExpanded(path.segments().get(0));
        return Explainer.explain(
                node.name(),
                merged -> new References(merged, node.name(), node.role(), node.labels()),
                path,
                layers,
                node.whole(),
                expanded ? marker -> nodes.lookups().answers(marker, node.name()) : null);
    }

    private List<Layer> overrides(List<String> assignments, Problems problems) {
        List<Layer> overrides = new ArrayList<>();
        for (SuppliedSecret supplied : surroundings().secrets()) {
            Secret secret = supplied.secret();
            String key = supplied.path().segments().get(0);
            if (LayerFiles.OWN.contains(key)) {
                problems.add(LayerFiles.notOwn(key, secret.origin()));
            }
            overrides.add(new Layer(secret.origin().file(), nest(supplied.path(), secret), List.of()));
        }
        for (String assignment : assignments) {
            int equals = assignment.indexOf('=');
            Optional<KeyPath> path = equals < 0 ? Optional.empty() : KeyPath.parse(assignment.substring(0, equals));
            if (path.isEmpty()) {
                problems.add(Problem.of(
                                ProblemCode.SELECTOR_NOTHING,
                                null,
                                Messages.text("LayeredWorkspace.invalidOverride", assignment))
                        .withHint(Messages.text("LayeredWorkspace.overrideHint")));
                continue;
            }
            String key = path.get().segments().get(0);
            if (LayerFiles.OWN.contains(key)) {
                problems.add(LayerFiles.notOwn(key, Origin.file(Overrides.SOURCE + path.get())));
                continue;
            }
            String source = Overrides.SOURCE + path.get();
            ReadFile read = YamlReader.readValue(assignment.substring(equals + 1), source);
            read.problems()
                    .forEach(problem -> problems.add(problem.withPath(path.get().join(problem.path()))));
            if (read.root() != null) {
                overrides.add(new Layer(source, nest(path.get(), read.root()), List.of()));
            }
        }
        return overrides;
    }

    static Entries<Written> nest(KeyPath path, Written value) {
        Written nested = value;
        Origin origin = value.origin();
        List<String> segments = path.segments();
        for (int i = segments.size() - 1; i > 0; i--) {
            nested = Contents.mapping(
                    new ArrayEntries.Builder<Written>()
                            .add(segments.get(i), origin, nested)
                            .build(),
                    origin);
        }
        return new ArrayEntries.Builder<Written>()
                .add(segments.get(0), origin, nested)
                .build();
    }
}
