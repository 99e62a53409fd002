package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.resolve.merge.NearKeys;
import dev.suil.internal.resolve.merge.SharedMerges;
import dev.suil.internal.resolve.provenance.LayerLookup;
import dev.suil.internal.resolve.provenance.LayerLookup.State;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.ModuleNames;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NodeModule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Defines the order of layers. The same code finds a node's layers, lowest first, to merge them and to explain them.
 * Nodes with the same role, OS, modules and labels share all layers below the first one whose path contains the node
 * name. These are merged only once. Thread-safe.
 */
public final class NodeLayers {

    private final LayerFiles files;
    private final CommonFile common;
    /** The patterns before the first one with {@code {node}}. {@link #own} has the others. */
    private final List<LayerPattern> shared;

    private final List<LayerPattern> own;
    /** The labels in shared patterns. */
    private final List<String> labels;

    /** The patterns whose layers may list modules. */
    private final List<LayerPattern> ofLabels;

    private final SharedMerges merges = new SharedMerges();
    private final Map<List<String>, NearKeys> nearKeys = new ConcurrentHashMap<>();
    private final Map<Kind, List<Layer>> sharedLayers = new ConcurrentHashMap<>();
    private final Map<Kind, Merged> merged = new ConcurrentHashMap<>();

    /** The properties of a node that decide which shared layers it has. */
    private record Kind(String role, @Nullable OsFacts os, List<NodeModule> modules, List<List<String>> labels) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Kind that
                    && role.equals(that.role)
                    && Objects.equals(os, that.os)
                    && modules.equals(that.modules)
                    && labels.equals(that.labels);
        }

        @Override
        public int hashCode() {
            return Objects.hash(role, os, modules, labels);
        }
    }

    /** Receives a node's layers, lowest first. */
    private interface Visitor {
        /**
         * A layer that the node has if the file exists.
         *
         * @param pattern the hierarchy pattern that produced the path; null for a module's own data and
         *     {@code common.yaml}
         * @param module the module that it belongs to; null for none
         * @param layer null if the file does not exist
         */
        void layer(String path, @Nullable LayerPattern pattern, @Nullable String module, @Nullable Layer layer);

        /** A layer that the node does not have, because a placeholder in its path has no value. */
        default void leftOut(LayerPattern pattern, NodeFiles node, @Nullable String module) {}

        /** A module's OS-specific data, skipped because the node's OS is unknown. */
        default void withoutOs(String module) {}
    }

    NodeLayers(LayerFiles files, CommonFile common) {
        this.files = files;
        this.common = common;
        List<LayerPattern> patterns = common.hierarchy().patterns();
        int first = 0;
        while (first < patterns.size() && !patterns.get(first).has("node")) {
            first++;
        }
        shared = patterns.subList(0, first);
        own = patterns.subList(first, patterns.size());
        ofLabels = patterns.stream().filter(LayerPattern::hasOnlyLabels).toList();
        labels = shared.stream()
                .flatMap(pattern -> pattern.placeholders().stream())
                .map(LayerPattern::label)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private void visitShared(NodeFiles node, Visitor visitor) {
        EachFileOnce once = new EachFileOnce();
        visitAllShared(node, once);
        once.replay(visitor);
    }

    private void visitAllShared(NodeFiles node, Visitor visitor) {
        visitor.layer(common.layer().file(), null, null, common.layer());
        OsFacts os = node.os();
        for (NodeModule module : node.modules()) {
            String name = module.name();
            List<String> paths = files.moduleData(module.code());
            paths.stream()
                    .filter(path -> !RoleDefaults.isFile(path))
                    .forEach(path -> visitor.layer(path, null, name, files.ofModule(path)));
            if (paths.isEmpty()) {
                visitor.layer(moduleFolder(module.code()) + "/*.yaml", null, name, null);
            }
            if (os == null) {
                visitor.withoutOs(name);
            } else {
                String folder = moduleFolder(module.code()) + "/os/" + os.family() + "/";
                String exact = folder + os.release() + ".yaml";
                String major = folder + os.major() + ".yaml";
                String path = files.ofModule(exact) == null && files.ofModule(major) != null ? major : exact;
                visitor.layer(path, null, name, files.ofModule(path));
            }
        }
        shared.forEach(pattern -> visit(pattern, node, visitor));
    }

    private void visitOwn(NodeFiles node, Visitor visitor) {
        if (own.size() == 1) {
            visit(own.get(0), node, visitor);
            return;
        }
        EachFileOnce once = new EachFileOnce();
        own.forEach(pattern -> visit(pattern, node, once));
        once.replay(visitor);
    }

    /** The module lists in the layers of {@code labels}, lowest first. */
    public List<ModuleNames> modulesOfLabels(Map<String, String> labels) {
        List<ModuleNames> lists = new ArrayList<>();
        for (LayerPattern pattern : ofLabels) {
            for (Map<String, String> choice : pattern.choices(labels)) {
                String path = pattern.path(placeholder -> {
                    String value = choice.get(LayerPattern.label(placeholder));
                    return value != null && Names.isName(value) ? value : null;
                });
                LayerFiles.LabelFile file = path == null ? null : files.ofLabel("data/" + path);
                if (file != null) {
                    lists.add(file.modules());
                }
            }
        }
        return lists;
    }

    /** The modules that any layer of a label lists. */
    Set<String> modulesOfLabels() {
        Set<String> names = new LinkedHashSet<>();
        if (!ofLabels.isEmpty()) {
            DataFiles data = DataFiles.of(files.files());
            for (String path : data.layers()) {
                if (ofLabels.stream().anyMatch(pattern -> data.values(pattern, path) != null)) {
                    Optional.ofNullable(files.ofLabel("data/" + path))
                            .ifPresent(
                                    file -> names.addAll(file.modules().names().keySet()));
                }
            }
        }
        return names;
    }

    private void visit(LayerPattern pattern, NodeFiles node, Visitor visitor) {
        if (node.labels() instanceof LabelMap) {
            pattern.choices(node.labels()).forEach(choice -> visitModules(pattern, node.labelled(choice), visitor));
        } else {
            visitModules(pattern, node, visitor);
        }
    }

    private void visitModules(LayerPattern pattern, NodeFiles node, Visitor visitor) {
        if (pattern.has("module")) {
            node.modules().forEach(module -> visit(pattern, node, module.name(), visitor));
        } else {
            visit(pattern, node, null, visitor);
        }
    }

    private void visit(LayerPattern pattern, NodeFiles node, @Nullable String module, Visitor visitor) {
        String below = pattern.path(placeholder -> node.value(placeholder, module));
        if (below == null) {
            visitor.leftOut(pattern, node, module);
            return;
        }
        String path = orMajor("data/" + below, pattern, node, module);
        if (common.hierarchy().isOwnFile(pattern)) {
            OwnFile file = files.own(path);
            OwnFile generated = file == null ? null : file.generated();
            if (generated != null) {
                visitor.layer(generated.layer().file(), pattern, module, generated.layer());
            }
            visitor.layer(path, pattern, module, file == null ? null : file.layer());
        } else if (ofLabels.contains(pattern)) {
            LayerFiles.LabelFile file = files.ofLabel(path);
            visitor.layer(path, pattern, module, file == null ? null : file.layer());
        } else {
            visitor.layer(path, pattern, module, files.site(path));
        }
    }

    /** Returns the path for the major version if only that file exists, and no other pattern reads it. */
    private String orMajor(String path, LayerPattern pattern, NodeFiles node, @Nullable String module) {
        if (!pattern.has("release") || files.site(path) != null) {
            return path;
        }
        String major = pattern.path(name -> node.value(name.equals("release") ? "major" : name, module));
        boolean wanted = files.site("data/" + major) != null
                && common.hierarchy().patterns().stream()
                        .noneMatch(other -> Objects.equals(major, other.path(name -> node.value(name, module))));
        return wanted ? "data/" + major : path;
    }

    /** Records a walk, and repeats it with each file only in its highest place. */
    private final class EachFileOnce implements Visitor {
        private final Map<Object, Consumer<Visitor>> steps = new LinkedHashMap<>();

        @Override
        public void layer(String path, @Nullable LayerPattern pattern, @Nullable String module, @Nullable Layer layer) {
            Object key = layer == null ? new Object() : files.files().stored(path);
            steps.remove(key);
            steps.put(key, visitor -> visitor.layer(path, pattern, module, layer));
        }

        @Override
        public void leftOut(LayerPattern pattern, NodeFiles node, @Nullable String module) {
            steps.put(new Object(), visitor -> visitor.leftOut(pattern, node, module));
        }

        @Override
        public void withoutOs(String module) {
            steps.put(new Object(), visitor -> visitor.withoutOs(module));
        }

        void replay(Visitor visitor) {
            steps.values().forEach(step -> step.accept(visitor));
        }
    }

    private static String moduleFolder(String module) {
        return "modules/" + module + "/data";
    }

    /**
     * Merges the layers of {@code node}.
     *
     * @param overrides the layers above all others
     */
    public Merged merge(NodeFiles node, List<Layer> overrides) {
        Kind kind = kind(node);
        Merged known = merged.get(kind);
        Merged sofar = known != null ? known : merged.computeIfAbsent(kind, k -> mergeShared(node));
        for (Layer layer : existing(visitor -> visitOwn(node, visitor))) {
            sofar = sofar.over(layer);
        }
        for (Layer layer : overrides) {
            sofar = sofar.over(layer);
        }
        for (RoleDefaults defaults : roleDefaults(node)) {
            sofar = sofar.adding(defaults.shared(sofar.data(), false));
            sofar = sofar.over(defaults.remaining(sofar.data(), node.modules()));
        }
        return sofar;
    }

    private List<RoleDefaults> roleDefaults(NodeFiles node) {
        List<RoleDefaults> all = new ArrayList<>();
        for (NodeModule module : node.modules()) {
            for (String path : files.moduleData(module.code())) {
                Layer layer = RoleDefaults.isFile(path) ? files.ofModule(path) : null;
                if (layer != null) {
                    all.add(new RoleDefaults(module.name(), layer));
                }
            }
        }
        return all;
    }

    private Kind kind(NodeFiles node) {
        return new Kind(
                node.role(),
                node.os(),
                node.modules(),
                labels.isEmpty()
                        ? List.of()
                        : labels.stream()
                                .map(label -> LabelMap.values(node.labels(), label))
                                .toList());
    }

    private List<Layer> shared(NodeFiles node) {
        return sharedLayers.computeIfAbsent(kind(node), kind -> existing(visitor -> visitShared(node, visitor)));
    }

    Map<List<String>, NearKeys> nearKeys() {
        return nearKeys;
    }

    private Merged mergeShared(NodeFiles node) {
        Merged sofar = merges.nothing();
        for (Layer layer : shared(node)) {
            sofar = merges.over(sofar, layer);
        }
        return sofar;
    }

    /** The layers that {@code node} has, lowest first. */
    public List<Layer> found(NodeFiles node) {
        List<Layer> found = new ArrayList<>(shared(node));
        found.addAll(existing(visitor -> visitOwn(node, visitor)));
        roleDefaults(node).forEach(defaults -> found.add(0, defaults.layer()));
        return found;
    }

    private static List<Layer> existing(Consumer<Visitor> walk) {
        List<Layer> found = new ArrayList<>();
        walk.accept((path, pattern, module, layer) -> {
            if (layer != null) {
                found.add(layer);
            }
        });
        return found;
    }

    /** Every layer that {@code node} may have, lowest first, including those that do not exist. */
    public List<ExplainedLayer> explain(NodeFiles node, List<Layer> overrides) {
        Explaining explaining = new Explaining(node);
        visitShared(node, explaining);
        visitOwn(node, explaining);
        overrides.forEach(layer -> explaining.layer(layer.file(), null, null, layer));
        List<RoleDefaults> imported = roleDefaults(node);
        Merged sofar = Merged.nothing();
        for (ExplainedLayer one : imported.isEmpty() ? List.<ExplainedLayer>of() : explaining.layers) {
            Layer layer = one.layer();
            sofar = layer == null ? sofar : sofar.over(layer);
        }
        for (RoleDefaults defaults : imported) {
            Layer shared = defaults.shared(sofar.data(), true);
            Layer remaining = defaults.remaining(sofar.adding(shared).data(), node.modules());
            List.of(shared, remaining).forEach(layer -> explaining.layer(layer.file(), null, defaults.module(), layer));
        }
        return explaining.layers;
    }

    private final class Explaining implements Visitor {
        private final NodeFiles node;
        private final List<ExplainedLayer> layers = new ArrayList<>();

        Explaining(NodeFiles node) {
            this.node = node;
        }

        @Override
        public void layer(String path, @Nullable LayerPattern pattern, @Nullable String module, @Nullable Layer layer) {
            String shown = layer == null || (pattern == null && module == null && !path.equals(CommonFile.FILE))
                    ? path
                    : files.files().stored(path);
            add(shown, pattern, module, layer == null ? State.ABSENT : State.FOUND, layer);
        }

        @Override
        public void leftOut(LayerPattern pattern, NodeFiles node, @Nullable String module) {
            State state = State.NO_LABEL;
            for (String placeholder : pattern.placeholders()) {
                if (node.value(placeholder, module) == null) {
                    state = LayerPattern.OS.contains(placeholder) ? State.OS_UNKNOWN : State.NO_LABEL;
                }
            }
            String path = pattern.path(placeholder ->
                    Objects.requireNonNullElse(node.value(placeholder, module), "{" + placeholder + "}"));
            add("data/" + path, pattern, module, state, null);
        }

        @Override
        public void withoutOs(String module) {
            add(moduleFolder(module) + "/os/{family}/{release}.yaml", null, module, State.OS_UNKNOWN, null);
        }

        private void add(
                String path,
                @Nullable LayerPattern pattern,
                @Nullable String module,
                State state,
                @Nullable Layer layer) {
            String requiredBy = node.modules().stream()
                    .filter(one -> one.name().equals(module))
                    .findFirst()
                    .map(NodeModule::requiredBy)
                    .orElse(null);
            String text = pattern == null ? null : pattern.text();
            layers.add(new ExplainedLayer(new LayerLookup(path, text, module, requiredBy, state), layer));
        }
    }
}
