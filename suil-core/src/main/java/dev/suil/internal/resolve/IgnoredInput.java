package dev.suil.internal.resolve;

import dev.suil.Run;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.problem.Problem;
import java.util.Collection;
import java.util.List;

/** Finds the files and keys that seem to be meant for the nodes of a run, but have no effect. */
final class IgnoredInput {

    private final WorkspaceData data;

    IgnoredInput(WorkspaceData data) {
        this.data = data;
    }

    List<Problem> of(Run run, Collection<LoadedNode> nodes) {
        return of(nodes);
    }

    List<Problem> of(Collection<LoadedNode> nodes) {
        return data.layers().files().hidden(CommonFile.FILE).stream().toList();
    }
}
