package dev.suil.internal.state.ledger;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares a workspace's Git checkout with the revisions that a host remembers: those that declared an object, and the one
 * that was applied last. They are strings that start with the commit, up to a colon.
 */
public interface Revisions {

    /** For a caller that cannot ask Git. It holds nothing back. */
    Revisions UNKNOWN = new Revisions() {};

    /** Why this checkout may never have seen an object that these revisions declared; empty if it has. */
    default Optional<String> whyUnseen(List<String> revisions) {
        return Optional.empty();
    }

    /** Whether one of the revisions is a state of this workspace, and not only of its repository. */
    default boolean hasApplied(List<String> revisions) {
        return true;
    }

    /** The revisions to remember for an object that this checkout declares too. */
    default List<String> declaring(List<String> revisions) {
        return revisions;
    }

    /**
     * Says what this checkout lacks of the revision that was applied last; empty if it lacks nothing.
     *
     * @param known the revisions that the host remembers
     */
    default Optional<Message> behind(String latest, Set<String> known) {
        return Optional.empty();
    }

    /**
     * Whether this checkout is only an earlier state of the host, with no work of its own.
     *
     * @param known the revisions that the host remembers
     */
    default boolean isOutdated(String latest, Set<String> known) {
        return false;
    }

    /** The revision to remember as the last one once this checkout is applied; empty for none. */
    default String applied(String latest) {
        return latest;
    }

    /** A file of the workspace as the commit has it; empty if Git cannot show it. */
    default Optional<byte[]> file(String commit, String path) {
        return Optional.empty();
    }

    default boolean hasCommit() {
        return false;
    }

    /** Adds this checkout to the marks of an event, unless it descends from one. A mark is a revision with its place in history. */
    default List<String> marking(List<String> marks) {
        return marks;
    }

    /** The first marks of something that the revision {@code latest} did not declare. */
    default List<String> firstMarks(String latest) {
        return List.of();
    }

    /** Whether this checkout has one of the marks: its commit, or its content in a commit that is later than {@code earlier}. */
    default boolean includes(List<String> marks, List<String> earlier) {
        return true;
    }

    /** False only if this checkout has its whole history, and none of the marks' commits or contents is in it. */
    default boolean mayInclude(List<String> marks) {
        return true;
    }

    /** An abbreviated commit, such as {@code 3f1c9a7}, and whether there are uncommitted changes. */
    static String shown(String commit, boolean dirty) {
        return commit.substring(0, Math.min(7, commit.length()))
                + (dirty ? " " + Messages.text("WorkspaceCommit.uncommitted") : "");
    }

    static String commit(String revision) {
        return revision.split(":", 2)[0];
    }

    /** The summary of the latest changes in a revision or a mark; empty if it has none. */
    static String patches(String revision) {
        String[] parts = revision.split(":", 4);
        return parts.length < 3 ? "" : parts[2].split("#", 2)[0];
    }

    static String withoutPatches(String revision) {
        String patches = patches(revision);
        return patches.isEmpty() ? revision : revision.replace(":" + patches, "");
    }
}
