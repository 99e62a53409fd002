package dev.suil.internal.validate.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.KeyPath;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.workspace.Layer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of the search for mistakes that needs the code of modules: their settings and their conditions. */
public final class ModuleMistakes {

    private final WorkspaceData data;
    private final ResolvedRun directory;
    private final Function<Node, List<LoadedModule>> modules;
    private final List<Mistake> found = new ArrayList<>();

    /** The nodes of each module. */
    private final Map<String, List<Node>> users = new HashMap<>();

    private final Map<String, LoadedModule> loaded = new LinkedHashMap<>();

    private ModuleMistakes(WorkspaceData data, ResolvedRun directory, Function<Node, List<LoadedModule>> modules) {
        this.data = data;
        this.directory = directory;
        this.modules = modules;
    }

    /** The mistakes of the nodes of a run, also those that a comment accepts. {@link NotATypo} settles them. */
    public static List<Mistake> of(Directory directory, Function<Node, List<LoadedModule>> modules) {
        ResolvedRun run = ResolvedRun.of(directory);
        WorkspaceData data = run.workspace();
        return data == null
                ? List.of()
                : new ModuleMistakes(data, run, modules)
                        .find(directory.nodes(), !data.otherReaders().isSlowFor(directory.run()));
    }

    /** The mistakes of one node of the run, as it is on its host's OS. */
    public static List<Mistake> of(ResolvedRun directory, Node node, List<LoadedModule> modules) {
        WorkspaceData data = Objects.requireNonNull(directory.workspace());
        return new NotATypo(data).settle(new ModuleMistakes(data, directory, any -> modules).find(List.of(node), true));
    }

    private List<Mistake> find(List<Node> nodes, boolean warns) {
        UnreadKeys unread = new UnreadKeys(data, directory, warns);
        UnrenderedText texts = new UnrenderedText();
        IdleValues idle = new IdleValues(data);
        Map<String, List<LoadedModule>> byNode = new HashMap<>();
        List<LoadedNode> read = new ArrayList<>();
        for (Node node : nodes) {
            List<LoadedModule> own = modules.apply(node);
            LoadedNode merged = directory.loaded(node);
            byNode.put(node.name(), own);
            read.add(merged);
            List<Mistake> ofNode = new ArrayList<>(idle.of(directory, merged, node, own));
            ofNode.addAll(texts.of(node, "deployment", node.deployment(), ReadKeys.ALL));
            for (LoadedModule module : own) {
                loaded.putIfAbsent(module.name() + module.digest(), module);
                users.computeIfAbsent(module.name(), name -> new ArrayList<>()).add(node);
                ofNode.addAll(unread.of(node, module, own));
                node.config(module.name()).ifPresent(config -> {
                    ofNode.addAll(texts.of(
                            node, module.name(), config, ModuleValues.of(module).reads()));
                    ofNode.addAll(ModuleWarnings.of(module).mistakes(config));
                });
            }
            ofNode.forEach(mistake -> found.add(mistake.withNode(node.name())));
        }
        TopLevelSlips.Settings settings = (node, key) -> byNode.getOrDefault(node.name(), List.of()).stream()
                .filter(module -> ModuleValues.of(module).knows(key))
                .map(LoadedModule::name);
        found.addAll(new TopLevelSlips(data, read, directory.overrides(), settings).mistakes());
        inReferences(read);
        inCode(new LabelTypos(data, nodes.stream().map(Node::name).toList()));
        return found;
    }

    /** A reference finds the value of a lower layer if the key that should replace it is misspelt. */
    private void inReferences(List<LoadedNode> nodes) {
        Set<Layer> layers = Collections.newSetFromMap(new IdentityHashMap<>());
        nodes.forEach(node -> layers.addAll(data.nodeLayers().found(node.files())));
        ReadKeys paths = new ReadKeys(new UsedKeys(data.common(), layers).referred());
        if (!paths.isNothing()) {
            FieldSlips slips = new FieldSlips(data, directory.overrides());
            nodes.forEach(node -> found.addAll(slips.of(node, paths)));
        }
    }

    private void inCode(LabelTypos labels) {
        for (LoadedModule module : loaded.values()) {
            List<Node> nodes = users.getOrDefault(module.name(), List.of());
            Set<String> names = nodes.stream().map(Node::name).collect(Collectors.toSet());
            List<PathUse> uses = ModuleValues.of(module).uses();
            Stream.of(ImpossibleValues.of(uses, data), labels.in(uses, names::contains), guards(module, nodes))
                    .flatMap(List::stream)
                    .forEach(mistake -> found.add(mistake.changing(KeyPath.of(module.name()))));
        }
    }

    private List<Mistake> guards(LoadedModule module, List<Node> nodes) {
        return ModuleWarnings.of(module)
                .mistakes(
                        new Lazy<>(() -> nodes.stream()
                                .flatMap(node -> node.config(module.name()).stream())
                                .flatMap(config -> config.entries().keys().stream())
                                .collect(Collectors.toCollection(TreeSet::new))),
                        key -> Stream.of(module.name(), RoleDefaults.VARS)
                                .anyMatch(top -> data.otherReaders().canFind(KeyPath.of(top, key))));
    }
}
