package dev.suil.internal.validate.mistakes;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DataFiles;
import dev.suil.internal.workspace.Hierarchy;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds what only all nodes together show: unused patterns and roles, and doubtful merges. */
final class WorkspaceWarnings {

    private final WorkspaceData data;
    private final List<LoadedNode> nodes;
    private final List<Problem> warnings = new ArrayList<>();

    WorkspaceWarnings(WorkspaceData data, List<LoadedNode> nodes) {
        this.data = data;
        this.nodes = nodes;
    }

    List<Problem> find() {
        DataFiles files = DataFiles.of(data.layers().files());
        unusedPatterns(files);
        unusedRoles();
        reversedHierarchy();
        warnings.addAll(new MergeWarnings(files, data.common(), data.layers()).of(nodes, data.nodeLayers()));
        return warnings;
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
        nodes.forEach(node -> used.add(node.role()));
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
