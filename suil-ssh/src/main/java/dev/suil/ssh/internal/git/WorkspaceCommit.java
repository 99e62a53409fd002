package dev.suil.ssh.internal.git;

import dev.suil.internal.files.Revision;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.util.Optional;

/**
 * The Git commit of a workspace.
 *
 * @param id the full id
 * @param dirty whether the files that suil reads differ from it
 */
public record WorkspaceCommit(String id, boolean dirty) {

    /** Runs {@code git} to find the commit; empty if git is not installed or the workspace has no commit. */
    public static Optional<WorkspaceCommit> of(Revision revision, ChildEnvironment children) {
        try {
            return new CheckoutHistory(revision.folder(), GitProgram.offline(children))
                    .of(revision)
                    .map(CheckoutHistory.State::commit);
        } catch (GitException e) {
            return Optional.empty();
        }
    }

    /**
     * A short form for display: the abbreviated commit, such as {@code 3f1c9a7}, and whether there are uncommitted
     * changes.
     */
    @Override
    public String toString() {
        return Revisions.shown(id, dirty);
    }
}
