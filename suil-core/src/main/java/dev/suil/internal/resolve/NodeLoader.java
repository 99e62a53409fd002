package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Labels;
import dev.suil.internal.workspace.Labels.Label;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.ModuleNames;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Loads nodes for one call, reading each node's file, role, OS and modules. Thread-safe. */
final class NodeLoader {

    private final WorkspaceData data;
    private final LayerFiles layers;
    private final Map<String, OsFacts> probed;
    private final List<Layer> overrides;
    private final Cancellation cancellation;
    private final @Nullable String job;

    /**
     * @param probed each node's OS, as just detected on its host; used instead of the cached OS
     * @param overrides the layers above all others
     */
    NodeLoader(WorkspaceData data, Map<String, OsFacts> probed, List<Layer> overrides, Cancellation cancellation) {
        this(data, probed, overrides, cancellation, null);
    }

    /** @param job a module that each node gets after its own; null for none */
    NodeLoader(
            WorkspaceData data,
            Map<String, OsFacts> probed,
            List<Layer> overrides,
            Cancellation cancellation,
            @Nullable String job) {
        this.job = job;
        this.data = data;
        this.layers = data.layers();
        this.probed = probed;
        this.overrides = overrides;
        this.cancellation = cancellation;
    }

    /** Reads a node. The result contains its problems. */
    LoadedNode load(String name) {
        if (layers.facts().lastSetAddress(name) == null) {
            return load(name, List.of(name));
        }
        return load(name, atAddress(name).serving(layers.facts()));
    }

    FactsAtAddress atAddress(String name) {
        NodeLoader usual = new NodeLoader(data, probed, List.of(), cancellation, job);
        return new FactsAtAddress(load(name, List.of(name)), () -> usual.load(name, List.of(name)), overrides);
    }

    private LoadedNode load(String name, List<String> factFolders) {
        cancellation.check();
        Problems problems = new Problems();
        OwnFile own = layers.own(data.nodeFile(name));
        if (own == null) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_MISSING_FILE,
                            Origin.file(data.nodeFile(name)),
                            Messages.text("NodeLoader.unknownNode", name))
                    .withNode(name));
            return broken(name, "", problems);
        }
        problems.addAll(own.problems());
        if (!own.readable()) {
            return broken(name, "", problems);
        }
        Scalar role = own.role();
        if (role == null) {
            if (own.problems().isEmpty()) {
                problems.add(Problem.of(
                                ProblemCode.WORKSPACE_NO_ROLE,
                                Origin.file(own.path()),
                                Messages.text("NodeLoader.missingRole"))
                        .withNode(name)
                        .withHint(Messages.text("NodeLoader.missingRoleHint")));
            }
            return broken(name, "", problems);
        }
        if (!Names.isName(role.text())) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_NAME,
                            role.origin(),
                            Messages.text("NodeLoader.invalidRole", role.text()))
                    .withNode(name)
                    .withPath(KeyPath.of("role"))
                    .withHint(Messages.text("Labels.nameHint")));
            return broken(name, "", problems);
        }
        OwnFile roleFile = layers.own(data.roleFile(role.text()));
        if (roleFile == null) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_MISSING_FILE,
                            Origin.file(data.roleFile(role.text())),
                            Messages.text("NodeLoader.missingRoleFile", role.text()))
                    .withNode(name)
                    .withOther(role.origin())
                    .withHint(NearNames.hint(layers.files(), data.roleFile(role.text()))
                            .orElseGet(() -> Suggest.hint(role.text(), data.roles()))));
            return broken(name, role.text(), problems);
        }
        problems.addAll(roleFile.problems());
        if (!roleFile.readable()) {
            return broken(name, role.text(), problems);
        }
        return complete(name, role.text(), own, roleFile, factFolders, problems);
    }

    private LoadedNode broken(String name, String role, Problems problems) {
        return new LoadedNode(
                new NodeFiles(name, role, Map.of(), null, List.of()),
                Environments.ANY,
                layers.facts(),
                List.of(name),
                problems.list(),
                null);
    }

    private LoadedNode complete(
            String name, String role, OwnFile own, OwnFile roleFile, List<String> factFolders, Problems problems) {
        OwnFile generated = own.generated();
        Map<String, Label> below =
                generated == null ? roleFile.labels() : Labels.join(roleFile.labels(), generated.labels());
        Map<String, Label> labels = Labels.join(below, own.labels());
        OsFacts os = probed.get(name);
        for (int i = 0; os == null && i < factFolders.size(); i++) {
            LayerFiles.Read<Optional<OsFacts>> cached = layers.os(factFolders.get(i));
            problems.addAll(cached.problems());
            os = cached.value().orElse(null);
        }
        os = data.surroundings().systems().of(name, os);
        Map<String, String> texts = Labels.texts(labels);
        List<ModuleNames> lists = new ArrayList<>(List.of(data.common().modules(), roleFile.modules()));
        lists.addAll(data.nodeLayers().modulesOfLabels(texts));
        lists.add(own.modules());
        Map<String, Origin> listed = ModuleNames.join(lists);
        if (job != null && data.modules().has(job)) {
            listed.putIfAbsent(job, Origin.file("--job"));
        }
        List<NodeModule> order = data.modules().order(listed, os, name, texts, problems);
        checkLabelsInPaths(labels, name, problems);
        NodeFiles files = new NodeFiles(name, role, texts, os, order);
        Environments environments = environments(files, own, problems);
        return new LoadedNode(
                files, environments, layers.facts(), factFolders, problems.list(), () -> merge(files, listed));
    }

    private Environments environments(NodeFiles node, OwnFile own, Problems problems) {
        Scalar label = data.common().environmentLabel();
        if (label == null) {
            return Environments.ANY;
        }
        List<String> names = LabelMap.values(node.labels(), label.text()).stream()
                .filter(name -> !name.isEmpty())
                .sorted()
                .toList();
        if (names.isEmpty()) {
            // Without a path, it also stops the lookups that may read this node.
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_BAD_VALUE,
                            Origin.file(own.path()),
                            Messages.text("NodeLoader.noEnvironment", label.text()))
                    .withNode(node.name())
                    .withOther(label.origin())
                    .withHint(Messages.text("NodeLoader.noEnvironmentHint", label.text())));
        }
        return new Environments(names);
    }

    private NodeReferences.Resolved merge(NodeFiles node, Map<String, Origin> listed) {
        cancellation.check();
        node.modules().forEach(data.modules()::need);
        Merged merged = data.nodeLayers().merge(node, overrides);
        return NodeReferences.resolve(
                merged.with(data.dataOnly().check(node.name(), listed, merged.data())), node, data);
    }

    private void checkLabelsInPaths(Map<String, Label> labels, String node, Problems problems) {
        for (LayerPattern pattern : data.common().hierarchy().patterns()) {
            for (String placeholder : pattern.placeholders()) {
                String name = LayerPattern.label(placeholder);
                Label label = name == null ? null : labels.get(name);
                if (name == null || label == null) {
                    continue;
                }
                for (Scalar value : label.values()) {
                    if (!Names.isName(value.text())) {
                        problems.add(Problem.of(
                                        ProblemCode.WORKSPACE_NAME,
                                        value.origin(),
                                        Messages.text("NodeLoader.unsafeLabel", value.text()))
                                .withNode(node)
                                .withPath(KeyPath.of("labels", name))
                                .withOther(pattern.origin())
                                .withHint(Messages.text("Labels.nameHint")));
                    }
                }
            }
        }
    }
}
