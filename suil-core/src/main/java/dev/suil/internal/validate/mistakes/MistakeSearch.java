package dev.suil.internal.validate.mistakes;

import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.validate.mistakes.IgnoredFiles.Reach;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files, modules, keys and labels that seem to be meant for some nodes, but have no effect. Runs, pruning and
 * {@code validate} differ only in its {@link Reach}. It loads no module.
 */
public final class MistakeSearch {

    /** A larger run does not look into the facts folder of each node. */
    private static final int MOST_FACTS_FOLDERS = 300;

    /** The order in which {@code validate} lists them, before all others. */
    private static final List<ProblemCode> ORDER = List.of(
            ProblemCode.MODULE_DATA_ONLY,
            ProblemCode.WORKSPACE_UNUSED_KEY,
            ProblemCode.WORKSPACE_UNUSED_PATTERN,
            ProblemCode.WORKSPACE_UNUSED_FILE);

    /**
     * What is known once all modules are loaded.
     *
     * @param modules those that have code, not only data
     * @param nix whether the data is passed to Nix, which may read any key
     */
    public record Code(Set<String> modules, boolean nix) {}

    private MistakeSearch() {}

    public static List<Problem> ofRun(WorkspaceData data, Run run, List<LoadedNode> nodes, List<Layer> overrides) {
        return find(data, run, nodes, overrides, Reach.RUN, null);
    }

    static List<Problem> beforeRemoval(WorkspaceData data, LoadedNode node) {
        return find(data, Run.node(node.name()), List.of(node), List.of(), Reach.REMOVAL, null);
    }

    /** Also finds what concerns no node. {@code nodes} are all nodes of the workspace. */
    public static List<Problem> everywhere(WorkspaceData data, List<LoadedNode> nodes, Code code) {
        List<Problem> all = new ArrayList<>(new WorkspaceWarnings(data, nodes).find());
        all.addAll(find(data, Run.all(), nodes, List.of(), Reach.WORKSPACE, code));
        all.sort(Comparator.comparingInt(one -> ORDER.contains(one.code()) ? ORDER.indexOf(one.code()) : ORDER.size()));
        return all;
    }

    private static List<Problem> find(
            WorkspaceData data,
            Run run,
            List<LoadedNode> nodes,
            List<Layer> overrides,
            Reach reach,
            @Nullable Code code) {
        boolean everything = reach == Reach.WORKSPACE;
        ProblemCollector warnings = new ProblemCollector();
        warnings.addAll(data.modules().homes().warnings());
        warnings.addAll(data.common().hierarchy().warnings());
        if (nodes.isEmpty() && !everything) {
            return warnings.list();
        }
        for (LoadedNode node : nodes) {
            node.merged().warnings().forEach(warning -> warnings.addAll(List.of(warning.withNode(node.name()))));
        }
        RunValues values = new RunValues(nodes, data.common().hierarchy().patterns(), everything);
        IgnoredFiles files = new IgnoredFiles(data, run, values, reach);
        IgnoredKeys keys = new IgnoredKeys(data, run, nodes, files.shared(), code);
        LabelTypos labels =
                new LabelTypos(data, nodes.stream().map(LoadedNode::name).toList());
        warnings.addAll(keys.misspelt());
        warnings.addAll(files.warnings(labels));
        warnings.addAll(labels.inPhases());
        warnings.addAll(savedSystems(data, nodes, everything || nodes.size() <= MOST_FACTS_FOLDERS));
        warnings.addAll(new IgnoredModules(data, values, code).of(nodes));
        warnings.addAll(keys.others());
        if (!overrides.isEmpty()) {
            warnings.addAll(new OverrideWarnings(data.nodeLayers(), nodes).find(overrides, keys::isUsed));
        }
        return warnings.list();
    }

    private static List<Problem> savedSystems(WorkspaceData data, List<LoadedNode> nodes, boolean folders) {
        WorkspaceFiles files = data.layers().files();
        List<Problem> warnings = new ArrayList<>();
        for (LoadedNode node : nodes) {
            OsFacts os = node.os();
            if (os != null && folders) {
                files.hidden(OsCache.file(node.name())).ifPresent(warnings::add);
            }
            if (os != null && !data.surroundings().sources().isEmpty()) {
                OsCache.overridden(files, node.name(), os).ifPresent(warnings::add);
            }
        }
        return warnings;
    }
}
