package dev.suil.internal.state.prune;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares a workspace's Git checkout with the revisions that a host remembers: those that declared a thing, and the one
 * that was applied last. They are strings that start with the commit, up to a colon.
 */
public interface Revisions {

    /** For a caller that cannot ask Git. It doubts nothing. */
    Revisions UNKNOWN = new Revisions() {};

    /** Why this checkout may never have seen a thing that these revisions declared; empty if it has. */
    default Optional<String> doubt(List<String> revisions) {
        return Optional.empty();
    }

    /** The revisions to remember for a thing that this checkout declares too. */
    default List<String> declaring(List<String> revisions) {
        return revisions;
    }

    /**
     * Says what this checkout lacks of the revision that was applied last; empty if it lacks nothing.
     *
     * @param known the revisions that the host remembers
     */
    default Optional<String> behind(String latest, Set<String> known) {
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

    static String commit(String revision) {
        return revision.replaceFirst(":.*", "");
    }
}
