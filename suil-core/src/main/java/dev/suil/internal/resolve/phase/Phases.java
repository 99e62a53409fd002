package dev.suil.internal.resolve.phase;

import dev.suil.NodeView;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.workspace.phase.NodeVariables;
import dev.suil.internal.workspace.phase.PhaseCondition;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a node's phase, and checks the phase conditions. */
public final class Phases {

    private Phases() {}

    /** The first phase whose condition is true, or else the first one without a condition; empty if there is none. */
    public static Optional<PhaseDefinition> of(NodeView node, List<PhaseDefinition> phases) {
        for (PhaseDefinition phase : phases) {
            try {
                if (phase.when() != null && phase.when().test(node)) {
                    return Optional.of(phase);
                }
            } catch (RuntimeException e) {
                throw OwnCode.noting("node " + node.name(), e);
            }
        }
        return phases.stream().filter(phase -> phase.when() == null).findFirst();
    }

    /** The top-level names that the condition of {@code phase} reads from a node's data. */
    public static List<String> names(PhaseDefinition phase) {
        return phase.when() instanceof PhaseCondition condition ? condition.names() : List.of();
    }

    /** Checks the conditions for unknown names, given all {@code keys} in the workspace's nodes and modules. */
    public static List<Problem> check(List<PhaseDefinition> phases, Collection<String> keys) {
        VariableNames known = NodeVariables.names(keys);
        return conditions(phases)
                .flatMap(condition -> condition.check(known).stream())
                .toList();
    }

    /** The conditions of the phases and of their commands, except those that a program defines. */
    public static Stream<PhaseCondition> conditions(List<PhaseDefinition> phases) {
        return phases.stream()
                .flatMap(phase -> Stream.of(
                        phase.when(),
                        phase.before() == null ? null : phase.before().on(),
                        phase.after() == null ? null : phase.after().on()))
                .flatMap(on -> on instanceof PhaseCondition condition ? Stream.of(condition) : Stream.empty());
    }
}
