package dev.suil.internal.diff;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.validate.Rendered;
import dev.suil.internal.validate.SavedFacts;
import dev.suil.internal.validate.WholeWorkspace;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.OsCache;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes and modules of one workspace, ready to be declared without hosts. Thread-safe. */
public final class Side {

    private static final Mapping EMPTY = new Mapping(Entries.empty(), Origin.file(""));

    private final LayeredWorkspace workspace;
    private final SavedFacts.Reader facts;
    private final Directory directory;
    private final List<String> read;
    private final Set<String> assumed = new HashSet<>();

    /** The nodes whose OS only the caller has named. */
    private final Set<String> named = new HashSet<>();

    /** The saved or assumed OS of each node. Resolving replaces those that the workspace pretends. */
    private final Map<String, OsFacts> systems = new HashMap<>();

    private final Map<String, ModuleCode> modules = new ConcurrentHashMap<>();
    private final Map<String, LoadedModule> correct = new ConcurrentHashMap<>();
    private @Nullable Directory everyNode;
    private final List<Problem> problems = new ArrayList<>();

    /**
     * @param os for nodes without a saved OS; null to assume one
     * @param other the other revision, if it exists already. Its OS of a node wins, and its ready modules serve both
     */
    public Side(LayeredWorkspace workspace, Run run, @Nullable OsFacts os, @Nullable Side other) {
        Map<String, OsFacts> others = other == null ? Map.of() : other.systems;
        this.workspace = workspace;
        this.facts = new SavedFacts.Reader(workspace);
        for (String node : workspace.nodeNames()) {
            OsFacts known = others.containsKey(node)
                    ? others.get(node)
                    : workspace.savedOs(node).orElse(os);
            systems.put(node, known == null ? OsCache.ASSUMED : known);
            if (!workspace.knowsOs(node)) {
                if (known == null) {
                    assumed.add(node);
                } else if (os != null && !others.containsKey(node)) {
                    named.add(node);
                }
            }
        }
        directory = workspace.resolveLeniently(run, systems);
        problems.addAll(directory.problems());
        ModuleHomes homes = workspace.moduleHomes();
        (other == null ? Map.<String, ModuleCode>of() : other.modules).forEach((code, module) -> {
            if (module.isReady()
                    && ModuleCode.folder(homes, code)
                            .filter(ModuleFolder::ready)
                            .isPresent()) {
                modules.put(code, module);
            }
        });
        problems.addAll(load(directory.nodes()));
        read = List.copyOf(workspace.data().revision().paths());
    }

    private List<Problem> load(List<Node> nodes) {
        Set<String> codes = new LinkedHashSet<>();
        nodes.forEach(node -> NodeModule.of(node).forEach(module -> codes.add(module.code())));
        if (modules.keySet().containsAll(codes)) {
            return List.of();
        }
        codes.removeIf(code -> modules.containsKey(code) && modules.get(code).isReady());
        ModuleLoader.Loaded loaded = new ModuleLoader(workspace)
                .forJob(directory.run().job() != null)
                .load(codes, true);
        codes.forEach(
                code -> modules.computeIfAbsent(code, any -> ModuleCode.of(workspace.moduleHomes(), loaded, code)));
        if (directory.run().job() == null) {
            correct.putAll(loaded.correct());
        }
        return loaded.problems();
    }

    /** What {@code validate} finds. Only the modules of these nodes are declared. */
    WholeWorkspace.Result validate(Set<String> nodes) {
        Map<String, OsFacts> given = new HashMap<>(systems);
        given.keySet().retainAll(named);
        return WholeWorkspace.check(workspace, nodes, correct, given);
    }

    synchronized Directory everyNode() {
        if (everyNode == null) {
            everyNode = workspace.resolveLeniently(Run.all(), systems);
        }
        return everyNode;
    }

    /** A node outside the run; empty if it is invalid. */
    synchronized Optional<Node> other(String name) {
        Optional<Node> node = everyNode().node(name);
        load(node.stream().toList());
        return node;
    }

    LayeredWorkspace workspace() {
        return workspace;
    }

    Directory directory() {
        return directory;
    }

    List<Problem> problems() {
        return problems;
    }

    /** The OS with which each node of the workspace is resolved. */
    Map<String, OsFacts> systems() {
        return systems;
    }

    /** The recorded read whose value is only assumed. A name such as {@code debian/12} gives no architecture. */
    Optional<String> assumedPath(String node) {
        return assumed.contains(node)
                ? Optional.of("os")
                : Optional.of("os/arch").filter(path -> named.contains(node));
    }

    boolean isOsAssumed(String node) {
        return assumed.contains(node);
    }

    /** The modules of a node by name, in run order, without those that are not made for its OS. */
    Map<String, ModuleCode> modules(Node node) {
        Map<String, ModuleCode> own = new LinkedHashMap<>();
        NodeModule.of(node)
                .forEach(module -> own.put(module.name(), Objects.requireNonNull(modules.get(module.code()))));
        own.keySet().removeIf(support(node)::isLeftOut);
        return own;
    }

    ModuleSupport support(Node node) {
        return ModuleSupport.of(node, node.os().orElse(null), loaded(node));
    }

    List<LoadedModule> loaded(Node node) {
        return NodeModule.of(node).stream()
                .flatMap(module -> Stream.ofNullable(
                        Objects.requireNonNull(modules.get(module.code())).loaded()))
                .toList();
    }

    /** The paths that were read to resolve the nodes and to load their modules. */
    List<String> read() {
        return read;
    }

    SavedFacts facts(String node) {
        return facts.read(workspace.factsFolder(node));
    }

    static Mapping configuration(Node node, String module) {
        return node.config(module).orElse(EMPTY);
    }

    static NodeContext context(Node node) {
        return Rendered.context(node, node.os().orElseThrow());
    }
}
