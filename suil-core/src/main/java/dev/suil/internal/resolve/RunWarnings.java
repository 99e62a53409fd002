package dev.suil.internal.resolve;

import dev.suil.Node;
import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.Written;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Layer;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds probable mistakes in the data of a run: modules that are not pinned, templates in data, and unused keys
 * whose name is similar to a used one. Reads layers outside the run only if there is such a key.
 */
final class RunWarnings {

    private final LayerFiles files;
    private final CommonFile common;
    private final ModuleSet modules;
    private final NodeLayers nodeLayers;
    private final IgnoredInput ignored;
    private final Lazy<UsedKeys> used;
    /** The suggestion for each unused key, cached by the node's module list. */
    private final Map<List<String>, Map<String, Optional<String>>> meant = new HashMap<>();

    RunWarnings(WorkspaceData data) {
        this.files = data.layers();
        this.common = data.common();
        this.modules = data.modules();
        this.nodeLayers = data.nodeLayers();
        this.ignored = new IgnoredInput(data);
        this.used = new Lazy<>(this::readUsed);
    }

    List<Problem> of(Run run, Collection<LoadedNode> nodes, List<Layer> overrides) {
        return find(run, nodes, overrides, IgnoredFiles.Reach.RUN);
    }

    List<Problem> beforeRemoval(LoadedNode node) {
        return find(Run.node(node.name()), List.of(node), List.of(), IgnoredFiles.Reach.REMOVAL);
    }

    private List<Problem> find(Run run, Collection<LoadedNode> nodes, List<Layer> overrides, IgnoredFiles.Reach reach) {
        ProblemCollector warnings = new ProblemCollector();
        warnings.addAll(modules.homes().warnings());
        warnings.addAll(common.hierarchy().warnings());
        for (LoadedNode node : nodes) {
            node.merged().warnings().forEach(warning -> warnings.addAll(List.of(warning.withNode(node.name()))));
            keys(node, warnings);
        }
        warnings.addAll(ignored.of(run, nodes, reach));
        if (!overrides.isEmpty()) {
            warnings.addAll(new OverrideWarnings(nodeLayers, nodes)
                    .find(overrides, key -> used.get().has(key)));
        }
        return warnings.list();
    }

    private void keys(LoadedNode node, ProblemCollector warnings) {
        List<String> modules =
                node.modules().stream().map(Node.NodeModule::name).toList();
        Map<String, Optional<String>> known = meant.computeIfAbsent(modules, these -> new HashMap<>());
        Entries<Written> data = node.data();
        for (int i = 0; i < data.size(); i++) {
            String key = data.key(i);
            Optional<String> near = known.computeIfAbsent(key, k -> meant(k, modules));
            if (near.isPresent()
                    && !UsedKeys.isForOthers(data.keyOrigin(i))
                    && !new UsedKeys(common, List.of(), nodeLayers.found(node.files())).has(key)) {
                warnings.addAll(
                        List.of(UsedKeys.unused(key, data.keyOrigin(i), near).withNode(node.name())));
            }
        }
    }

    private Optional<String> meant(String key, List<String> modules) {
        return modules.contains(key)
                ? Optional.empty()
                : UsedKeys.meant(key, modules)
                        .filter(near -> !near.equals(key) && !used.get().has(key));
    }

    /** Reads the keys that shared layers use. Skips node files, which hardly ever contain lookups. */
    private UsedKeys readUsed() {
        Set<String> names = new HashSet<>(modules.names());
        names.addAll(common.modules().names().keySet());
        List<Layer> layers = new ArrayList<>();
        DataFiles data = DataFiles.of(files.files());
        for (String path : data.layers()) {
            OwnFile own = path.equals("common.yaml") || isOfNode(data, path) ? null : files.own("data/" + path);
            if (own != null) {
                names.addAll(own.modules().names().keySet());
                layers.add(own.layer());
            }
        }
        for (String module : modules.names()) {
            files.moduleData(module)
                    .forEach(path -> Optional.ofNullable(files.ofModule(path)).ifPresent(layers::add));
        }
        return new UsedKeys(common, names, layers);
    }

    private boolean isOfNode(DataFiles data, String path) {
        return common.hierarchy().patterns().stream()
                .anyMatch(pattern -> pattern.has("node") && data.values(pattern, path) != null);
    }
}
