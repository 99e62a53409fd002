package dev.suil;

import dev.suil.internal.workspace.phase.PhaseDefinition;
import java.util.function.Predicate;

/**
 * A phase that a program defines, for {@link Run#phases(java.util.List)}. A run changes its nodes phase by phase.
 * Immutable. Only suil implements this interface.
 *
 * <pre>{@code
 * PhaseRule web = PhaseRule.of("web", node -> node.role().equals("web")).inParallel(4);
 * }</pre>
 */
public interface PhaseRule {

    /** Creates a phase that selects the nodes for which {@code when} is true. Its nodes run one at a time. */
    static PhaseRule of(String name, Predicate<? super NodeView> when) {
        return PhaseDefinition.ofProgram(name, when);
    }

    /** Creates a phase for the nodes that no other phase selects. Its nodes run one at a time. */
    static PhaseRule rest(String name) {
        return PhaseDefinition.ofProgram(name, null);
    }

    String name();

    /**
     * Returns a copy that runs this many nodes at the same time.
     *
     * @throws IllegalArgumentException if {@code nodes} is less than 1
     */
    PhaseRule inParallel(int nodes);

    /** Returns a copy in which this many nodes may fail before no more are started. The default is 0. */
    PhaseRule maxFailures(int nodes);

    /**
     * Returns a copy that runs a command on other nodes before a node of the phase is changed, for example to remove it
     * from its load balancer.
     *
     * @param on selects the nodes on which the command runs
     * @param command a shell command line, in which {@code {{ ... }}} inserts the changed node's data
     */
    PhaseRule before(Predicate<? super NodeView> on, String command);

    /** Like {@link #before}, for a command that runs after a node was changed successfully. */
    PhaseRule after(Predicate<? super NodeView> on, String command);
}
