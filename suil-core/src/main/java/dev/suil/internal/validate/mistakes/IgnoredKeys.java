package dev.suil.internal.validate.mistakes;

import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.resolve.LayerFiles;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.OtherReaders;
import dev.suil.internal.resolve.OwnFile;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns about the top-level keys that nothing reads: keys that resemble a module, settings for a module that the node does not have, and
 * keys that belong to no module. Looks at other nodes only if it has found such a key.
 */
final class IgnoredKeys {

    /** A run reports one key in at most this many node files. */
    private static final int MOST_NODE_FILES = 5;

    private final WorkspaceData data;
    private final Collection<LoadedNode> nodes;
    private final boolean everything;
    private final Lazy<Boolean> nix;

    /** Whether it may read all nodes. If not, it leaves doubtful keys to larger runs. */
    private final Lazy<Boolean> complete;

    private final Lazy<List<OwnFile>> shared;
    private final Lazy<UsedKeys> readByShared;
    private final Lazy<UsedKeys> readByNodes = new Lazy<>(this::readByNodes);

    /** The modules that any node of a role has or may have, by role. */
    private final Lazy<Map<String, Set<String>>> modules = new Lazy<>(this::readModules);

    /** Nodes with the same merged value, role and labels have it from the same layers. */
    private final IdentityHashMap<Written, Set<List<Object>>> judged = new IdentityHashMap<>();

    private final Map<String, Boolean> read = new HashMap<>();
    private final Map<String, Integer> inNodeFiles = new HashMap<>();
    private final Set<String> reported = new HashSet<>();
    private final List<Mistake> misspelt = new ArrayList<>();
    private final List<Mistake> unused = new ArrayList<>();

    /**
     * @param shared the paths of the layers that belong to no single node
     * @param code null unless the whole workspace is searched
     */
    IgnoredKeys(
            WorkspaceData data,
            Run run,
            Collection<LoadedNode> nodes,
            List<String> shared,
            MistakeSearch.@Nullable Code code) {
        OtherReaders readers = data.otherReaders();
        this.data = data;
        this.nodes = nodes;
        this.everything = code != null;
        this.nix = new Lazy<>(() -> code != null
                ? code.nix()
                : readers.includeNix()
                        || nodes.stream()
                                .flatMap(node -> Stream.ofNullable(node.os()))
                                .anyMatch(os -> os.family().equals("nixos")));
        this.complete = new Lazy<>(() -> !readers.isSlowFor(run));
        this.shared = new Lazy<>(
                () -> Stream.concat(shared.stream(), data.roles().stream().map(data::roleFile))
                        .flatMap(path -> Stream.ofNullable(data.layers().own(path)))
                        .toList());
        this.readByShared =
                new Lazy<>(() -> readers.used(this.shared.get().stream().map(OwnFile::layer)));
        // Nodes with the same modules and OS share their list.
        IdentityHashMap<List<NodeModule>, Map<String, Consumer<LoadedNode>>> checks = new IdentityHashMap<>();
        for (LoadedNode node : nodes) {
            Map<String, Consumer<LoadedNode>> known = checks.computeIfAbsent(node.modules(), list -> new HashMap<>());
            for (String key : keys(node)) {
                known.computeIfAbsent(key, unknown -> check(key, mayHave(data, node)))
                        .accept(node);
            }
        }
    }

    /** For the whole workspace, also those that a layer deletes. */
    private Collection<String> keys(LoadedNode node) {
        return everything
                ? data.nodeLayers().found(node.files()).stream()
                        .flatMap(layer -> layer.data().keys().stream())
                        .distinct()
                        .toList()
                : node.data().keys();
    }

    /** The keys that have almost the name of one of their node's modules, or of a special key. */
    List<Mistake> misspelt() {
        return misspelt;
    }

    List<Mistake> others() {
        return unused;
    }

    /** Whether {@code key} names a module, or something else reads it. */
    boolean isUsed(String key) {
        return isListed(key) || isRead(key);
    }

    /** What to do for each node that has {@code key} and the modules {@code own}. */
    private Consumer<LoadedNode> check(String key, Set<String> own) {
        if (own.contains(key) || Names.RESERVED.contains(key)) {
            return node -> {};
        } else if (everything && !nix.get() && !allModules().contains(key)) {
            // Here, a lookup in a layer that no node has does not count.
            return readByNodes.get().has(key) ? node -> {} : node -> unknown(node, key);
        } else if (!data.modules().has(key) && isRead(key)) {
            return node -> {};
        }
        Optional<String> meant = isListed(key) ? Optional.empty() : meant(key, own);
        if (meant.isPresent()) {
            return node -> place(node.data(), key)
                    .filter(place ->
                            data.nodeLayers().found(node.files()).stream().noneMatch(layer -> holdsAnchor(layer, key)))
                    .ifPresent(place -> misspelt.add(
                            near(key, unused(key, place, meant), meant.get()).withNode(node.name())));
        } else if (data.modules().has(key)) {
            return node -> lacking(node, key);
        } else if (nix.get()) {
            return node -> {};
        } else if (allModules().contains(key)) {
            return node -> lacking(node, key);
        }
        // A run does not take the module of a role without nodes for a typo.
        return meant(key, own).isEmpty() ? node -> unknown(node, key) : node -> {};
    }

    /** Other layers than those of the node and its role may have settings for every node that has the module. */
    private void lacking(LoadedNode node, String module) {
        Optional<Origin> inNode = place(data.nodeFile(node.name()), module);
        Optional<Origin> inRole = place(data.roleFile(node.role()), module);
        if (!node.data().has(module) || (inNode.isEmpty() && inRole.isEmpty()) || nix.get() || isRead(module)) {
            return;
        }
        boolean useless = inRole.isPresent()
                && complete.get()
                && !modules.get().getOrDefault(node.role(), Set.of()).contains(module);
        Stream.concat(inNode.filter(place -> isAmongFirst(module)).stream(), inRole.filter(place -> useless).stream())
                .filter(place -> reported.add(place + module))
                .forEach(place -> unused.add(Mistake.of(
                        unused(module, place, Optional.empty())
                                .withMessage(Messages.text("IgnoredKeys.lacks", module))
                                .withNode(node.name()),
                        false,
                        module)));
    }

    private void unknown(LoadedNode node, String key) {
        if (node.data().has(key)
                && !judged.computeIfAbsent(node.data().get(key), value -> new HashSet<>())
                        .add(List.of(key, node.role(), node.labels()))) {
            return;
        } else if (data.modules().has(key)) {
            lacking(node, key);
        }
        for (Layer layer : data.nodeLayers().found(node.files())) {
            Origin place = place(layer.data(), key).orElse(null);
            boolean ofNode = place != null && layer.file().equals(data.nodeFile(node.name()));
            if (place == null
                    || ofNode && !isAmongFirst(key)
                    || !reported.add(place + key)
                    || holdsAnchor(layer, key)) {
                continue;
            }
            Optional<String> meant = everything ? meant(key, allModules()) : Optional.empty();
            Problem warning = unused(key, place, meant);

            String owner = meant.isPresent() || data.modules().has(key) ? null : owner(data, node, layer);
            if (owner != null && !layer.data().has(owner)) {
                unused.add(near(key, warning.withHint(Messages.text("IgnoredKeys.belowModule", owner, key)), owner));
            } else if (ofNode || complete.get()) {
                unused.add(after(node, layer, key)
                        .map(module -> near(key, warning, module))
                        .orElse(Mistake.of(warning, false, key)));
            }
        }
    }

    /** A warning about a key that may be meant for {@code name}, which is a module or a special key. */
    private static Mistake near(String key, Problem warning, String name) {
        return Mistake.of(warning, false, key)
                .changing(LayerFiles.OWN.contains(name) ? KeyPath.ROOT : KeyPath.of(name));
    }

    /** The module right above {@code key}, if the key looks like one of its settings without indentation. */
    private Optional<String> after(LoadedNode node, Layer layer, String key) {
        Entries<Written> entries = layer.data();
        int index = entries.indexOf(key);
        Entries<? extends Written> inside = Contents.entries(entries.value(index));
        return Optional.ofNullable(index == 0 ? null : entries.key(index - 1))
                .filter(module -> Contents.isNull(entries.get(module))
                        || !data.modules().has(key)
                                && (inside == null
                                        || inside.keys().stream()
                                                .anyMatch(
                                                        name -> has(node.data().get(module), name))));
    }

    private static boolean has(@Nullable Written value, String key) {
        Entries<? extends Written> entries = Contents.entriesOrNone(value);
        for (int i = 0; i < entries.size(); i++) {
            if (entries.key(i).equals(key) || has(entries.value(i), key)) {
                return true;
            }
        }
        return false;
    }

    private boolean holdsAnchor(Layer layer, String key) {
        int index = layer.data().indexOf(key);
        return index >= 0
                && new WrittenKey(layer, layer.data(), index)
                        .holdsAnchor(data.layers().files());
    }

    /** The module for which the node reads {@code layer}. */
    static @Nullable String owner(WorkspaceData data, LoadedNode node, Layer layer) {
        return layer.file().equals(data.nodeFile(node.name()))
                ? null
                : data.nodeLayers().explain(node.files(), List.of()).stream()
                        .filter(one -> layer.equals(one.layer()))
                        .findFirst()
                        .map(one -> one.lookup().module())
                        .orElse(null);
    }

    private boolean isAmongFirst(String key) {
        return everything || inNodeFiles.merge(key, 1, Integer::sum) <= MOST_NODE_FILES;
    }

    private Optional<Origin> place(String file, String key) {
        return Optional.ofNullable(data.layers().own(file))
                .flatMap(own -> place(own.layer().data(), key));
    }

    private static Optional<Origin> place(Entries<Written> entries, String key) {
        return entries.has(key)
                ? Optional.of(entries.keyOrigin(entries.indexOf(key))).filter(place -> !UsedKeys.isForOthers(place))
                : Optional.empty();
    }

    private boolean isRead(String key) {
        return read.computeIfAbsent(
                key,
                unknown -> readByShared.get().has(key)
                        || (complete.get() ? data.otherReaders().used() : readByNodes.get()).has(key));
    }

    private UsedKeys readByNodes() {
        Set<Layer> layers = Collections.newSetFromMap(new IdentityHashMap<>());
        nodes.forEach(node -> layers.addAll(data.nodeLayers().found(node.files())));
        return new UsedKeys(data.common(), layers);
    }

    private boolean isListed(String module) {
        return data.modules().has(module)
                || data.common().modules().names().containsKey(module)
                || shared.get().stream().anyMatch(file -> file.modules().names().containsKey(module));
    }

    private Set<String> allModules() {
        return modules.get().values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    private Map<String, Set<String>> readModules() {
        Map<String, LoadedNode> all = new HashMap<>();
        nodes.forEach(node -> all.put(node.name(), node));
        if (complete.get()) {
            data.nodeNames().stream()
                    .filter(Names::isNode)
                    .forEach(name -> all.computeIfAbsent(name, other -> data.load(name, Map.of())));
        }
        Map<String, Set<String>> byRole = new HashMap<>();
        IdentityHashMap<List<NodeModule>, Set<String>> names = new IdentityHashMap<>();
        for (LoadedNode node : all.values()) {
            byRole.computeIfAbsent(node.role(), role -> new HashSet<>())
                    .addAll(names.computeIfAbsent(node.modules(), list -> mayHave(data, node)));
        }
        return byRole;
    }

    /** The node's modules. While its OS is unknown, also those that they require on any OS. */
    static Set<String> mayHave(WorkspaceData data, LoadedNode node) {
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

    /** A suggestion for {@code key}: one of {@code modules}, or a special key such as {@code modules}. */
    static Optional<String> meant(String key, Collection<String> modules) {
        Set<String> known = new TreeSet<>(modules);
        known.addAll(LayerFiles.OWN);
        known.add("deployment");
        if (key.equals("roles") || key.equals("classes")) {
            return Optional.of("modules"); // Ansible and Puppet terms
        }
        int colons = key.indexOf("::");
        if (colons > 0) {
            return Suggest.nearest(key.substring(0, colons), modules);
        }
        return setting(key).isPresent() ? Optional.of("deployment") : Suggest.nearest(key, known);
    }

    /**
     * The connection setting that {@code key} was probably meant to set. Outside {@code deployment}, it has no effect.
     */
    private static Optional<DeploymentKey> setting(String key) {
        return key.startsWith("ssh_") ? DeploymentKey.of(key) : DeploymentKey.ofAnsible(key);
    }

    /** The hint for a key that is a whole path, such as {@code app.port}, or Puppet's {@code app::port}. */
    static String nested(String key) {
        String[] names = key.split("::|\\.", -1);
        return Messages.text("UsedKeys.nested", String.join(": {", names), "}".repeat(names.length - 1));
    }

    /** @param meant the suggestion for {@code key} */
    static Problem unused(String key, Origin place, Optional<String> meant) {
        return Problem.of(ProblemCode.WORKSPACE_UNUSED_KEY, place, Messages.text("UsedKeys.unusedKey", key))
                .withPath(KeyPath.of(key))
                .withHint(setting(key)
                        .map(setting -> Messages.text("UsedKeys.belowDeployment", setting.key()))
                        .or(() -> Optional.of(key)
                                .filter(name -> name.contains("::"))
                                .map(IgnoredKeys::nested))
                        .or(() -> meant.map(near -> Messages.text("Suggest.didYouMean", near)))
                        .orElse(Messages.text("UsedKeys.unusedModuleHint", key)));
    }
}
