package dev.suil;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a phase, from common.yaml or from a program. A run changes its nodes phase by phase.
 *
 * @param when selects the nodes of the phase; null for the nodes that no other phase selects
 * @param parallel how many of its nodes run at the same time: a number, or a percentage of its nodes
 * @param maxFailures how many nodes may fail before no more are started
 * @param before runs on other nodes before a node of the phase is changed; null for none
 * @param after runs on other nodes after a node of the phase was changed successfully; null for none
 */
public record PhaseRule(
        String name,
        @Nullable Predicate<? super NodeView> when,
        Amount parallel,
        int maxFailures,
        @Nullable PhaseCommand before,
        @Nullable PhaseCommand after,
        Origin origin) {

    /** The origin of all phases that a program defines. */
    private static final Origin PROGRAM = Origin.file(Messages.text("PhaseRule.origin"));

    /** A number or a percentage of nodes. */
    public record Amount(int number, boolean percent) {
        /** This instance stands for no number: an apply changes one node at a time, and a dry run reads eight. */
        public static final Amount UNSET = new Amount(1, false);
        /** Converts this amount to a node count for a phase with {@code nodes} nodes. Returns at least 1. */
        public int of(int nodes) {
            return Math.max(1, percent ? (int) ((long) nodes * number / 100) : number);
        }
    }

    /** Creates a phase that selects the nodes for which {@code when} is true. Its nodes run one at a time. */
    public static PhaseRule of(String name, Predicate<? super NodeView> when) {
        return new PhaseRule(name, when, Amount.UNSET, 0, null, null, PROGRAM);
    }

    /** Creates a phase for the nodes that no other phase selects. Its nodes run one at a time. */
    public static PhaseRule rest(String name) {
        return new PhaseRule(name, null, Amount.UNSET, 0, null, null, PROGRAM);
    }

    /**
     * Returns a copy with the parallelism set to {@code nodes}.
     *
     * @param nodes at least 1
     */
    public PhaseRule inParallel(int nodes) {
        if (nodes < 1) {
            throw new IllegalArgumentException("a phase runs one node at once or more, not " + nodes);
        }
        return new PhaseRule(name, when, new Amount(nodes, false), maxFailures, before, after, origin);
    }

    /** Returns a copy that runs these commands before and after each changed node. */
    public PhaseRule around(@Nullable PhaseCommand before, @Nullable PhaseCommand after) {
        return new PhaseRule(name, when, parallel, maxFailures, before, after, origin);
    }

    /**
     * Compares only the names, which are unique in a run. Handwritten because phases are map keys, and the generated
     * {@code equals} of a record slows down startup.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PhaseRule that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
