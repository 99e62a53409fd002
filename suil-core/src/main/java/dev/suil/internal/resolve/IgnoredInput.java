package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.internal.resolve.IgnoredFiles.Reach;
import dev.suil.internal.workspace.OsCache;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds the files, modules and keys that seem to be meant for the nodes of a run, but have no effect. */
public final class IgnoredInput {

    /** A larger run does not look into the facts folder of each node. */
    private static final int MOST_FACTS_FOLDERS = 300;

    private final WorkspaceData data;

    public IgnoredInput(WorkspaceData data) {
        this.data = data;
    }

    List<Problem> of(Run run, Collection<LoadedNode> nodes, Reach reach) {
        return nodes.isEmpty() ? List.of() : find(run, nodes, reach);
    }

    /** Also finds what concerns no node. {@code nodes} are all nodes of the workspace. */
    public List<Problem> everywhere(Collection<LoadedNode> nodes) {
        return find(Run.all(), nodes, Reach.WORKSPACE);
    }

    /** The problem with the module {@code code} if its only code is Python; otherwise empty. */
    public Optional<Problem> python(String code) {
        return IgnoredModules.python(data, code);
    }

    private List<Problem> find(Run run, Collection<LoadedNode> nodes, Reach reach) {
        boolean everything = reach == Reach.WORKSPACE;
        RunValues values = new RunValues(nodes, data.common().hierarchy().patterns(), everything);
        IgnoredFiles files = new IgnoredFiles(data, run, nodes, values, reach);
        List<Problem> warnings = new ArrayList<>(files.warnings());
        if (everything || nodes.size() <= MOST_FACTS_FOLDERS) {
            nodes.stream()
                    .filter(node -> !node.provisional())
                    .forEach(node -> data.layers()
                            .files()
                            .hidden(OsCache.file(node.name()))
                            .ifPresent(warnings::add));
        }
        for (LoadedNode node : nodes) {
            OsFacts os = node.os();
            if (os != null && !data.surroundings().sources().isEmpty()) {
                OsCache.overridden(data.layers().files(), node.name(), os).ifPresent(warnings::add);
            }
        }
        warnings.addAll(new IgnoredModules(data, values, everything).of(nodes));
        warnings.addAll(new IgnoredKeys(data, run, nodes, files.shared()).find(everything));
        return warnings;
    }
}
