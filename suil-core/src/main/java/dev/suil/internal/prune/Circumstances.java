package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.OwnRecords;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a run knows that decides whether an object that is no longer declared may be pruned. */
public interface Circumstances {

    /** The node and the facts of its host. */
    NodeContext host();

    /** The value of {@code deployment.workspace}; empty for none. */
    String workspace();

    /** Whether the workspace has this node, also outside the run. */
    boolean hasNode(String name);

    /** Whether the run removes all leftovers. */
    boolean prunes();

    /** Whether it removes at least those that give access. */
    default boolean endsAccess() {
        return prunes();
    }

    /** Whether the run itself asks for pruning, and not only the data. */
    default boolean isAskedToPrune() {
        return false;
    }

    /** The value of {@code deployment.adopt_access}. */
    default boolean adoptsAccess() {
        return false;
    }

    /** Whether the run applies all modules. */
    boolean isWhole();

    /** Whether the run may prune the leftovers of this module, which the node need not have any more. */
    default boolean covers(String module) {
        return isWhole();
    }

    /** Whether {@code --set} changed the data of a module. */
    boolean isOverridden();

    /** The names of all modules of the node. */
    default Set<String> modules() {
        return Set.of();
    }

    /** The node's modules that have no code, sorted. */
    List<String> dataOnly();

    /** The named facts of {@code module} that have no value, sorted. */
    List<String> nullFacts(String module);

    /** Whether a lookup of {@code module} did not search a node that supplied a value before. */
    boolean isNarrowed(String module);

    /** Whether the run asks to remove the leftover with this name even if a guard holds it back. */
    boolean overrules(String name);

    /** A likely mistake in the input that can hide what {@code module} declared; empty for none. */
    Optional<String> mistake(String module);

    /** Whether the run's saved plan says that the removal of this leftover waits. */
    default boolean waitedInPlan(String name) {
        return false;
    }

    /** Like {@link #mistake(String)}, but without the oddities that {@code commit} had too. */
    default Optional<String> mistake(String module, String commit) {
        return mistake(module);
    }

    Revisions checkout();

    default OwnRecords records() {
        return OwnRecords.UNKNOWN;
    }

    /** The modules that the node has only because of the run's job. */
    default Set<String> addedByJob() {
        return Set.of();
    }
}
