package dev.suil.internal.resolve.phase;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.phase.PhaseCondition;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The phases that another program has computed for some nodes.
 *
 * @param order the names of all its phases, also of the empty ones
 * @param ofNode the name of the phase, by node
 * @param origin where the workspace names the source of these phases
 * @param warnings what each run with these phases reports
 */
public record AssignedPhases(List<String> order, Map<String, String> ofNode, Origin origin, List<Problem> warnings) {

    /**
     * Joins these phases with those of common.yaml, and keeps both orders. A declared phase keeps its limits and
     * commands, and its condition selects among the other nodes.
     *
     * @throws SuilException if the two orders contradict each other
     */
    public List<PhaseDefinition> joined(List<PhaseDefinition> declared) {
        PhaseDefinition rest = declared.stream()
                .filter(rule -> rule.when() == null)
                .findFirst()
                .orElse(null);
        List<PhaseDefinition> joined = new ArrayList<>();
        List<PhaseDefinition> waiting = new ArrayList<>();
        int next = 0;
        for (PhaseDefinition rule : declared) {
            waiting.add(rule.equals(rest) ? rule : selecting(rule));
            int position = order.indexOf(rule.name());
            if (position >= next) {
                joined.addAll(plain(order.subList(next, position)));
                joined.addAll(waiting);
                waiting.clear();
                next = position + 1;
            } else if (position >= 0) {
                throw new SuilException(List.of(Problem.of(
                                ProblemCode.PHASE_BAD,
                                rule.origin(),
                                Messages.text("AssignedPhases.otherOrder", rule.name(), order.get(next - 1)))
                        .withPath(KeyPath.of("phases"))
                        .withHint(Messages.text("AssignedPhases.otherOrderHint", String.join(", ", order)))));
            }
        }
        joined.addAll(plain(order.subList(next, order.size())));
        joined.addAll(waiting);
        return joined;
    }

    private List<PhaseDefinition> plain(List<String> names) {
        return names.stream()
                .map(name ->
                        selecting(new PhaseDefinition(name, null, PhaseDefinition.Amount.UNSET, 0, null, null, origin)))
                .toList();
    }

    private PhaseDefinition selecting(PhaseDefinition rule) {
        return new PhaseDefinition(
                rule.name(),
                new PhaseCondition.Assigned(ofNode, rule.name(), rule.when()),
                rule.parallel(),
                rule.maxFailures(),
                rule.before(),
                rule.after(),
                rule.origin());
    }
}
