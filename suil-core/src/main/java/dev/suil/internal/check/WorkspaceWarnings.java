package dev.suil.internal.check;

import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.resolve.IgnoredInput;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.OwnFile;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Hierarchy;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds suspicious things in a workspace that are not errors. Most are unused items, for example because of a typo. */
final class WorkspaceWarnings {

    private final WorkspaceData data;
    private final Map<LoadedNode, List<Layer>> layers;
    private final IgnoredInput ignored;
    private final Set<String> modules = new TreeSet<>();
    private final List<Problem> warnings = new ArrayList<>();

    /** @throws SuilException if the data of a node is invalid */
    WorkspaceWarnings(LayeredWorkspace workspace) {
        this.data = workspace.data();
        this.layers = workspace.layers();
        this.ignored = new IgnoredInput(data);
        layers.keySet().forEach(node -> node.modules().forEach(module -> modules.add(module.name())));
    }

    /**
     * All warnings.
     *
     * @param withCode the modules that have code, not only data
     * @param nix whether the data is passed to Nix; if so, unused keys are not reported
     */
    List<Problem> find(Set<String> withCode, boolean nix) {
        Set<Layer> all = Collections.newSetFromMap(new IdentityHashMap<>());
        layers.values().forEach(all::addAll);
        UsedKeys used = new UsedKeys(data.common(), modules, all);
        dataOnly(withCode, used);
        if (!nix) {
            unusedKeys(all, used);
        }
        DataFiles files = DataFiles.of(data.layers().files());
        unusedPatterns(files);
        List<Problem> unread = ignored.everywhere(layers.keySet());
        unread.stream()
                .filter(warning -> warning.code() == ProblemCode.WORKSPACE_UNUSED_FILE)
                .distinct()
                .forEach(warnings::add);
        unusedRoles();
        reversedHierarchy();
        warnings.addAll(new MergeWarnings(files, data.common(), data.layers()).of(layers));
        return withIgnored(
                unread.stream()
                        .filter(warning -> warning.code() != ProblemCode.WORKSPACE_UNUSED_FILE)
                        .toList(),
                nix);
    }

    /** Adds what {@link IgnoredInput} finds. It knows the cause, so it replaces a warning at the same place. */
    private List<Problem> withIgnored(List<Problem> unread, boolean nix) {
        Map<Object, Problem> all = new LinkedHashMap<>();
        for (int i = 0; i < warnings.size(); i++) {
            all.put(all.containsKey(subject(warnings.get(i))) ? i : subject(warnings.get(i)), warnings.get(i));
        }
        ProblemCollector more = new ProblemCollector();
        more.addAll(unread);
        for (Problem warning : more.list()) {
            if (!nix || warning.code() != ProblemCode.WORKSPACE_UNUSED_KEY || isInRequires(warning)) {
                all.put(subject(warning), warning);
            }
        }
        return List.copyOf(all.values());
    }

    private static boolean isInRequires(Problem warning) {
        Origin place = warning.place();
        return place != null && YamlFiles.asYaml(place.file()).endsWith("/requires.yaml");
    }

    private static List<Object> subject(Problem warning) {
        Origin place = warning.place();
        return List.of(
                warning.code(),
                place == null || warning.code() == ProblemCode.MODULE_DATA_ONLY ? warning.message() : place);
    }

    private void dataOnly(Set<String> withCode, UsedKeys used) {
        Map<String, String> first = new TreeMap<>();
        for (LoadedNode node : layers.keySet()) {
            node.modules().forEach(module -> first.merge(module.name(), node.name(), WorkspaceWarnings::least));
        }
        first.forEach((module, node) -> {
            if (!withCode.contains(module)
                    && !used.isShared(module)
                    && !data.requiresOthers(module)
                    && ignored.python(module).isEmpty()) {
                Optional<String> near = Suggest.nearest(module, withCode);
                warnings.add(Problem.of(
                                ProblemCode.MODULE_DATA_ONLY,
                                listed(module),
                                Messages.text("WorkspaceWarnings.dataOnly", module))
                        .withNode(node)
                        .withPath(listed(module) == null ? null : KeyPath.of("modules"))
                        .withHint(near.map(name -> Messages.text("Suggest.didYouMean", name))
                                .orElse(Messages.text("WorkspaceWarnings.dataOnlyHint", module))));
            }
        });
    }

    private static String least(String a, String b) {
        return a.compareTo(b) <= 0 ? a : b;
    }

    /** The location where {@code module} is first listed; null if it is only required by other modules. */
    private @Nullable Origin listed(String module) {
        Origin common = data.common().modules().names().get(module);
        if (common != null) {
            return common;
        }
        for (String role : data.roles()) {
            OwnFile own = data.layers().own(data.roleFile(role));
            if (own != null && own.modules().names().containsKey(module)) {
                return own.modules().names().get(module);
            }
        }
        for (LoadedNode node : layers.keySet()) {
            OwnFile own = data.layers().own(data.nodeFile(node.name()));
            if (own != null && own.modules().names().containsKey(module)) {
                return own.modules().names().get(module);
            }
        }
        return null;
    }

    private void unusedKeys(Set<Layer> all, UsedKeys used) {
        all.stream().sorted((a, b) -> a.file().compareTo(b.file())).forEach(layer -> {
            Entries<Written> entries = layer.data();
            for (int i = 0; i < entries.size(); i++) {
                String key = entries.key(i);
                if (!used.has(key) && !UsedKeys.isForOthers(entries.keyOrigin(i))) {
                    warnings.add(UsedKeys.unused(key, entries.keyOrigin(i), UsedKeys.meant(key, modules)));
                }
            }
        });
    }

    /** Ignores the patterns that {@code init} writes: not every workspace needs all of them. */
    private void unusedPatterns(DataFiles files) {
        for (LayerPattern pattern : data.common().hierarchy().patterns()) {
            if (!Hierarchy.DEFAULT.contains(pattern.text())
                    && !pattern.text().contains("%{")
                    && !files.anyFits(pattern)) {
                warnings.add(Problem.of(
                                ProblemCode.WORKSPACE_UNUSED_PATTERN,
                                pattern.origin(),
                                Messages.text("WorkspaceWarnings.unusedPattern", pattern.text()))
                        .withPath(KeyPath.of("hierarchy"))
                        .withHint(Messages.text("WorkspaceWarnings.unusedPatternHint", pattern.text())));
            }
        }
    }

    /** Warns if the hierarchy looks reversed, as when it is copied from Hiera, which lists the highest layer first. */
    private void reversedHierarchy() {
        Hierarchy hierarchy = data.common().hierarchy();
        List<LayerPattern> patterns = hierarchy.patterns();
        if (patterns.indexOf(hierarchy.nodes()) < patterns.indexOf(hierarchy.roles())) {
            warnings.add(Problem.of(
                            ProblemCode.WORKSPACE_HIERARCHY,
                            hierarchy.nodes().origin(),
                            Messages.text("WorkspaceWarnings.rolesOverrideNodes"))
                    .withPath(KeyPath.of("hierarchy"))
                    .withHint(Messages.text("WorkspaceWarnings.lowestFirst")));
        }
    }

    private void unusedRoles() {
        Set<String> used = new TreeSet<>();
        layers.keySet().forEach(node -> used.add(node.role()));
        for (String role : data.roles()) {
            if (!used.contains(role)) {
                warnings.add(Problem.of(
                                ProblemCode.WORKSPACE_UNUSED_ROLE,
                                Origin.file(data.layers().files().stored(data.roleFile(role))),
                                Messages.text("Selection.unusedRole", role))
                        .withHint(Messages.text("WorkspaceWarnings.unusedRoleHint", role)));
            }
        }
    }
}
