package dev.suil.internal.workspace.phase;

import dev.suil.NodeView;
import dev.suil.PhaseRule;
import dev.suil.Run;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import java.util.List;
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
public record PhaseDefinition(
        String name,
        @Nullable Predicate<? super NodeView> when,
        Amount parallel,
        int maxFailures,
        @Nullable PhaseCommand before,
        @Nullable PhaseCommand after,
        Origin origin)
        implements PhaseRule {

    /** The origin of all phases that a program defines. */
    private static final Origin PROGRAM = Origin.file(Messages.text("PhaseDefinition.origin"));

    /** A number or a percentage of nodes. */
    public record Amount(int number, boolean percent) {
        /** This instance stands for no number: an apply changes one node at a time, and a dry run reads eight. */
        public static final Amount UNSET = new Amount(1, false);
        /** Converts this amount to a node count for a phase with {@code nodes} nodes. Returns at least 1. */
        public int of(int nodes) {
            return Math.max(1, percent ? (int) ((long) nodes * number / 100) : number);
        }
    }

    public static PhaseDefinition ofProgram(String name, @Nullable Predicate<? super NodeView> when) {
        return new PhaseDefinition(name, when, Amount.UNSET, 0, null, null, PROGRAM);
    }

    /** The phases that a program has given to {@code run}. */
    public static List<PhaseDefinition> of(Run run) {
        return run.phases().stream().map(PhaseDefinition.class::cast).toList();
    }

    @Override
    public PhaseDefinition inParallel(int nodes) {
        if (nodes < 1) {
            throw new IllegalArgumentException("a phase runs one node at once or more, not " + nodes);
        }
        return new PhaseDefinition(name, when, new Amount(nodes, false), maxFailures, before, after, origin);
    }

    @Override
    public PhaseDefinition maxFailures(int nodes) {
        return new PhaseDefinition(name, when, parallel, nodes, before, after, origin);
    }

    @Override
    public PhaseDefinition before(Predicate<? super NodeView> on, String command) {
        return new PhaseDefinition(
                name, when, parallel, maxFailures, new PhaseCommand(on, command, PROGRAM), after, origin);
    }

    @Override
    public PhaseDefinition after(Predicate<? super NodeView> on, String command) {
        return new PhaseDefinition(
                name, when, parallel, maxFailures, before, new PhaseCommand(on, command, PROGRAM), origin);
    }

    /**
     * Compares only the names, which are unique in a run. Handwritten because phases are map keys, and the generated
     * {@code equals} of a record slows down startup.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PhaseDefinition that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
