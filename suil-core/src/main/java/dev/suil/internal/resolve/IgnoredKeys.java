package dev.suil.internal.resolve;

import dev.suil.Node.NodeModule;
import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the top-level keys in the data of a run that nothing reads: settings for a module that the node does not have,
 * and keys that belong to no module. Looks at other nodes only if it has found such a key.
 */
final class IgnoredKeys {

    /** A run of one node reads the other nodes only up to this number. Above it, it leaves doubtful keys to others. */
    private static final int MOST_OTHER_NODES = 300;

    /** A run reports one key in at most this many node files. */
    private static final int MOST_NODE_FILES = 5;

    private final WorkspaceData data;
    private final Run run;
    private final Collection<LoadedNode> nodes;
    private final Lazy<UsedKeys> readByShared;
    private final Lazy<Others> others;
    private final Lazy<Boolean> nix;
    private final Map<String, Boolean> read = new HashMap<>();
    private final Set<Kind> seen = new HashSet<>();
    private final Set<String> reported = new HashSet<>();
    private final List<Problem> warnings = new ArrayList<>();

    /** Compares module lists by their identity, which is much faster and at worst repeats a check. */
    private record Kind(String key, String role, List<NodeModule> modules) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Kind that
                    && key.equals(that.key)
                    && role.equals(that.role)
                    && modules == that.modules;
        }

        @Override
        public int hashCode() {
            return 31 * (31 * key.hashCode() + role.hashCode()) + System.identityHashCode(modules);
        }
    }

    /**
     * What the nodes of the workspace have and read.
     *
     * @param complete whether all nodes were read, and not only those of the run
     * @param modules the modules that any node of a role has or may have, by role
     */
    private record Others(boolean complete, UsedKeys read, Map<String, Set<String>> modules) {}

    /** @param shared the paths of the layers that belong to no single node */
    IgnoredKeys(WorkspaceData data, Run run, Collection<LoadedNode> nodes, List<String> shared) {
        this.data = data;
        this.run = run;
        this.nodes = nodes;
        this.readByShared = new Lazy<>(() -> readByShared(shared));
        this.others = new Lazy<>(this::readOthers);
        this.nix = new Lazy<>(this::goesToNix);
    }

    /** @param everyFile whether to report a key in each node file that has it, and not only in the first few */
    List<Problem> find(boolean everyFile) {
        Map<String, Integer> inNodeFiles = new HashMap<>();
        // Nodes with the same modules and OS share their list.
        IdentityHashMap<List<NodeModule>, Map<String, Boolean>> unused = new IdentityHashMap<>();
        for (LoadedNode node : nodes) {
            Map<String, Boolean> known = unused.computeIfAbsent(node.modules(), IgnoredKeys::usedByModules);
            Entries<Written> keys = node.data();
            OwnFile role = data.layers().own(data.roleFile(node.role()));
            OwnFile own = data.layers().own(data.nodeFile(node.name()));
            for (int i = 0; i < keys.size(); i++) {
                String key = keys.key(i);
                if (Boolean.FALSE.equals(known.get(key))
                        || isShared(key, role, own)
                        || !known.computeIfAbsent(key, unknown -> isUnused(node, key))) {
                    continue;
                }
                if (own != null
                        && own.layer().data().has(key)
                        && (everyFile || inNodeFiles.merge(key, 1, Integer::sum) <= MOST_NODE_FILES)) {
                    report(node, key, own.layer(), isModule(key), null);
                }
                if (seen.add(new Kind(key, node.role(), node.modules()))) {
                    checkShared(node, key, isModule(key));
                }
            }
        }
        return warnings;
    }

    private static Map<String, Boolean> usedByModules(List<NodeModule> modules) {
        Map<String, Boolean> unused = new HashMap<>();
        modules.forEach(module -> unused.put(module.name(), false));
        return unused;
    }

    /** Whether {@code key} is a module whose settings only come from layers that other roles share. */
    private boolean isShared(String key, @Nullable OwnFile role, @Nullable OwnFile own) {
        return !has(role, key) && !has(own, key) && data.modules().has(key);
    }

    private static boolean has(@Nullable OwnFile file, String key) {
        return file != null && file.layer().data().has(key);
    }

    private boolean isRead(String key) {
        return read.computeIfAbsent(
                key,
                unknown -> nix.get()
                        || readByShared.get().has(key)
                        || others.get().read().has(key));
    }

    /** A misspelt key does not count, because {@link RunWarnings} reports it. */
    private boolean isUnused(LoadedNode node, String key) {
        Set<String> modules = mayHave(node);
        return !modules.contains(key)
                && !Names.RESERVED.contains(key)
                && !isRead(key)
                && (isModule(key) || UsedKeys.meant(key, modules).isEmpty());
    }

    private boolean isModule(String key) {
        return data.modules().has(key)
                || others.get().modules().values().stream().anyMatch(names -> names.contains(key));
    }

    private void checkShared(LoadedNode node, String key, boolean module) {
        for (ExplainedLayer found : data.nodeLayers().explain(node.files(), List.of())) {
            Layer layer = found.layer();
            if (layer == null || !layer.data().has(key) || layer.file().equals(data.nodeFile(node.name()))) {
                continue;
            }
            String owner = found.lookup().module();
            if (!module && owner != null && !layer.data().has(owner)) {
                report(node, key, layer, false, owner);
            } else if (others.get().complete() && (!module || isUselessInRole(node, key, layer))) {
                report(node, key, layer, module, null);
            }
        }
    }

    /** Other shared layers may have settings for every node that has the module. */
    private boolean isUselessInRole(LoadedNode node, String module, Layer layer) {
        return layer.file().equals(data.roleFile(node.role()))
                && !others.get().modules().getOrDefault(node.role(), Set.of()).contains(module);
    }

    /** @param owner the module whose data file does not have its key; null for any other file */
    private void report(LoadedNode node, String key, Layer layer, boolean module, @Nullable String owner) {
        Origin place = layer.data().keyOrigin(layer.data().indexOf(key));
        if (UsedKeys.isForOthers(place) || !module && !reported.add(layer.file() + ":" + key)) {
            return;
        }
        Problem unused = UsedKeys.unused(key, place, Optional.empty());
        if (module) {
            warnings.add(Problem.of(ProblemCode.WORKSPACE_UNUSED_KEY, place, Messages.text("IgnoredKeys.lacks", key))
                    .withNode(node.name())
                    .withPath(KeyPath.of(key))
                    .withHint(unused.hint()));
        } else {
            warnings.add(
                    owner == null ? unused : unused.withHint(Messages.text("IgnoredKeys.belowModule", owner, key)));
        }
    }

    /** The node's modules. While its OS is unknown, also those that they require on any OS. */
    private Set<String> mayHave(LoadedNode node) {
        List<String> ahead =
                new ArrayList<>(node.modules().stream().map(NodeModule::name).toList());
        Set<String> names = new HashSet<>(ahead);
        while (node.provisional() && !ahead.isEmpty()) {
            data.layers().requires(ahead.remove(0)).value().anywhere().keySet().stream()
                    .filter(names::add)
                    .forEach(ahead::add);
        }
        return names;
    }

    private UsedKeys readByShared(List<String> shared) {
        LayerFiles files = data.layers();
        List<Layer> layers = new ArrayList<>(List.of(data.common().layer()));
        Stream.concat(shared.stream(), data.roles().stream().map(data::roleFile))
                .flatMap(path -> Stream.ofNullable(files.own(path)))
                .forEach(file -> layers.add(file.layer()));
        layers.addAll(ofModules(data));
        return new UsedKeys(data.common(), List.of(), layers);
    }

    /** The data files of all modules, for every OS. */
    static List<Layer> ofModules(WorkspaceData data) {
        LayerFiles files = data.layers();
        return data.modules().names().stream()
                .flatMap(module -> Stream.concat(files.moduleData(module).stream(), osData(data, module)))
                .flatMap(path -> Stream.ofNullable(files.ofModule(path)))
                .toList();
    }

    private static Stream<String> osData(WorkspaceData data, String module) {
        WorkspaceFiles files = data.layers().files();
        String folder = "modules/" + module + "/data/os";
        return files.names(folder).stream()
                .flatMap(family -> files.layerNames(folder + "/" + family).stream()
                        .filter(name -> name.endsWith(YamlFiles.YAML))
                        .map(name -> folder + "/" + family + "/" + name));
    }

    static boolean hasManyOthers(WorkspaceData data, Run run) {
        return run.kind() == Run.Kind.NODE
                && data.layers().files().hasMore(data.common().hierarchy().nodesFolder(), MOST_OTHER_NODES);
    }

    private Others readOthers() {
        boolean complete = !hasManyOthers(data, run);
        Map<String, LoadedNode> all = new HashMap<>();
        nodes.forEach(node -> all.put(node.name(), node));
        Map<String, Set<String>> modules = new HashMap<>();
        Set<Kind> kinds = new HashSet<>();
        List<Layer> layers = new ArrayList<>();
        boolean moreOwnLayers = data.common().hierarchy().patterns().stream()
                        .filter(pattern -> pattern.has("node"))
                        .count()
                > 1;
        try (Cancellation cancellation = new Cancellation()) {
            NodeLoader loader = new NodeLoader(data, Map.of(), List.of(), cancellation);
            if (complete) {
                data.nodeNames().stream()
                        .filter(Names::isNode)
                        .forEach(name -> all.computeIfAbsent(name, loader::load));
            }
        }
        for (LoadedNode node : all.values()) {
            if (kinds.add(new Kind("", node.role(), node.modules()))) {
                modules.computeIfAbsent(node.role(), role -> new HashSet<>()).addAll(mayHave(node));
            }
            if (moreOwnLayers && !node.role().isEmpty()) {
                layers.addAll(data.nodeLayers().found(node.files()));
            }
            Stream.ofNullable(data.layers().own(data.nodeFile(node.name()))).forEach(own -> layers.add(own.layer()));
        }
        return new Others(
                complete,
                new UsedKeys(
                        data.common(), List.of(), layers.stream().distinct().toList()),
                modules);
    }

    /** Nix gets all of the data, so it may read any key. */
    private boolean goesToNix() {
        return goesToNix(data)
                || nodes.stream()
                        .flatMap(node -> Stream.ofNullable(node.os()))
                        .anyMatch(os -> os.family().equals("nixos"));
    }

    static boolean goesToNix(WorkspaceData data) {
        return data.common().exports().values().stream()
                        .anyMatch(export -> CommonFile.nixFile(export).isPresent())
                || data.modules().names().stream().anyMatch(module -> hasNix(data, "modules/" + module, 1));
    }

    private static boolean hasNix(WorkspaceData data, String folder, int deeper) {
        return data.layers().files().names(folder).stream()
                .anyMatch(name -> name.endsWith(".nix")
                        || deeper > 0 && !name.contains(".") && hasNix(data, folder + "/" + name, deeper - 1));
    }
}
