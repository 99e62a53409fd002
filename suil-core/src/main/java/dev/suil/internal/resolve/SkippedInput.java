package dev.suil.internal.resolve;

import dev.suil.Node;
import dev.suil.Node.NodeModule;
import dev.suil.OsFacts;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.Requires;
import dev.suil.internal.workspace.WorkspaceFiles;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the files of a node that the releases before host format 2 skipped: {@code .yml} files, files of the major
 * release, and {@code requires:} lists.
 */
public final class SkippedInput {

    private final WorkspaceData data;
    private final WorkspaceFiles files;
    private final Node node;
    private final Set<String> changed;
    private final Set<String> found = new LinkedHashSet<>();

    private SkippedInput(WorkspaceData data, Node node, Set<String> changed) {
        this.data = data;
        this.files = data.layers().files();
        this.node = node;
        this.changed = changed;
    }

    /**
     * The skipped files that can be the cause of a change.
     *
     * @param changed the modules that would change the host
     */
    public static List<String> of(WorkspaceData data, Node node, Set<String> changed) {
        SkippedInput skipped = new SkippedInput(data, node, changed);
        OsFacts os = node.os();
        if (os != null && !changed.isEmpty()) {
            skipped.layers(os);
            skipped.modules();
            skipped.lookups();
        }
        return List.copyOf(skipped.found);
    }

    private void layers(OsFacts os) {
        NodeFiles own = new NodeFiles(node.name(), node.role(), node.labels(), os, node.modules());
        List<ExplainedLayer> layers = data.nodeLayers().explain(own, List.of());
        for (ExplainedLayer one : layers) {
            Layer layer = one.layer();
            if (layer != null
                    && (files.isFromYml(layer.file()) || isOfMajor(one, layer, own, os))
                    && (listsModules(layer) || canChange(layer))) {
                found.add(files.shown(files.stored(layer.file())));
            }
        }
    }

    private boolean isOfMajor(ExplainedLayer one, Layer layer, NodeFiles own, OsFacts os) {
        if (os.major().equals(os.release())) {
            return false;
        }
        String module = one.lookup().module();
        String pattern = one.lookup().pattern();
        if (pattern == null) {
            return layer.file().endsWith("/data/os/" + os.family() + "/" + os.major() + YamlFiles.YAML);
        }
        return pattern.contains("{release}")
                && data.common().hierarchy().patterns().stream()
                        .filter(known -> known.text().equals(pattern))
                        .flatMap(known -> known.choices(own.labels()).stream()
                                .map(choice ->
                                        known.path(name -> own.labelled(choice).value(name, module))))
                        .noneMatch(path -> layer.file().equals("data/" + path));
    }

    private boolean listsModules(Layer layer) {
        OwnFile file = layer.file().startsWith("data/") ? data.layers().own(layer.file()) : null;
        return file != null && (file.role() != null || !file.modules().names().isEmpty());
    }

    /** Whether the layer has a key that a changed module has, or that a lookup or a reference reads. */
    private boolean canChange(Layer layer) {
        Collection<String> keys = layer.data().keys();
        if (keys.stream().anyMatch(changed::contains)) {
            return true;
        }
        NodeFiles own = new NodeFiles(node.name(), node.role(), node.labels(), node.os(), node.modules());
        UsedKeys read = new UsedKeys(data.common(), data.nodeLayers().found(own));
        return keys.stream().anyMatch(key -> !key.equals("deployment") && read.has(key));
    }

    private void modules() {
        Map<String, ?> declared = data.modules().homes().modules().sources();
        for (NodeModule module : node.modules()) {
            String folder = "modules/" + module.code() + "/";
            if (changed.contains(module.name())) {
                Stream.of(folder + "module.yaml", folder + "schema.yaml").forEach(this::addIfYml);
                if (declared.containsKey(module.name()) && data.modules().isFromElsewhere(module.name())) {
                    addIfYml(ModulesFile.FILE);
                }
            }
            // A required module may bring data for any other module, and changes their order.
            Requires requires = data.layers().requires(module.code()).value();
            Origin key = requires.keys().get(Requires.ALSO_ALL);
            if (!requires.on(node.os()).isEmpty()) {
                addIfYml(Requires.file(module.code()));
                Stream.ofNullable(key).forEach(place -> found.add(place.file()));
            }
        }
    }

    private void addIfYml(String path) {
        String stored = files.stored(path);
        if (!stored.equals(path)) {
            found.add(files.shown(stored));
        }
    }

    /** A node whose file was skipped supplied no values to lookups. */
    private void lookups() {
        for (NodeLookup lookup : ResolvedNode.of(node).lookups()) {
            if (changed.contains(lookup.path().segments().get(0))) {
                lookup.nodes().stream()
                        .map(data::nodeFile)
                        .filter(files::isFromYml)
                        .forEach(path -> found.add(YamlFiles.asYml(path)));
            }
        }
    }
}
