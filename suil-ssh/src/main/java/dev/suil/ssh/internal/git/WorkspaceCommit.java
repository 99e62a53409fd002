package dev.suil.ssh.internal.git;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.revision.Revision;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.util.List;
import java.util.Optional;

/**
 * The Git commit of a workspace.
 *
 * @param id the full id
 * @param dirty whether {@code data/}, {@code modules/} or {@code modules.yaml} differ from it
 */
public record WorkspaceCommit(String id, boolean dirty) {

    private static final String HEAD = "# branch.oid ";
    private static final int SHORT = 7;

    /** Runs {@code git} to find the commit; empty if git is not installed or the workspace has no commit. */
    public static Optional<WorkspaceCommit> of(Revision revision) {
        try {
            return new CheckoutHistory(revision.folder()).of(revision);
        } catch (GitException e) {
            return Optional.empty();
        }
    }

    /** Reads the output of {@code git status}. */
    static Optional<WorkspaceCommit> parse(String status) {
        List<String> lines = status.lines().toList();
        return lines.stream()
                .filter(line -> line.startsWith(HEAD))
                .map(line -> line.substring(HEAD.length()))
                .filter(id -> id.matches("[0-9a-f]{40,64}"))
                .map(id -> new WorkspaceCommit(id, lines.stream().anyMatch(line -> !line.startsWith("#"))))
                .findFirst();
    }

    /**
     * A short form for display: the abbreviated commit, such as {@code 3f1c9a7}, and whether there are uncommitted
     * changes.
     */
    @Override
    public String toString() {
        return id.substring(0, Math.min(SHORT, id.length()))
                + (dirty ? " " + Messages.text("WorkspaceCommit.uncommitted") : "");
    }
}
