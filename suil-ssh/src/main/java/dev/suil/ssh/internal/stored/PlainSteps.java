package dev.suil.ssh.internal.stored;

import dev.suil.diff.Difference;
import dev.suil.internal.check.diff.DiffStep;
import dev.suil.internal.plan.StepSummaries;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.plan.StepInfo.Certainty;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.plan.StepInfo.Outcome;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.PlannedNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes steps for a plan, a record or a diff that has only its changes and risks. Such a step has no access rows, because
 * nothing says what its changes mean.
 */
public final class PlainSteps {

    private static final String LEFTOVER = Step.LEFTOVER + " ";
    private static final String HANDLER = "handler ";

    private static final Pattern TAKEN_BACK = Pattern.compile("suil went back|the host undid them");

    private PlainSteps() {}

    public static PlanSummary of(PlannedNode node) {
        List<StepSummary> steps = new ArrayList<>();
        for (PlannedNode.Resource one : node.resources()) {
            steps.add(step(one.module(), one.resource(), one.changes(), node.leftovers())
                    .with(certainty(one.undecided()), null));
        }
        for (PlannedNode.Handler one : node.handlers()) {
            steps.add(StepSummary.handler(StepSummaries.shown(one.module()), one.handler())
                    .with(certainty(one.undecided()), null));
        }
        return summary(steps, node.risks());
    }

    static PlanSummary of(NodeRecord node) {
        Stream<StepSummary> resources =
                node.planned().stream().map(one -> step(one.module(), one.resource(), one.changes(), node.leftovers()));
        Stream<StepSummary> handlers = node.operations().stream()
                .filter(one -> one.resource().startsWith(HANDLER))
                .map(one -> StepSummary.handler(
                        StepSummaries.shown(one.module()), one.resource().substring(HANDLER.length())))
                .distinct();
        Map<String, String> outcomes = new HashMap<>();
        node.operations()
                .forEach(one -> outcomes.merge(one.resource(), one.outcome(), (a, b) -> a.equals("done") ? b : a));
        return summary(
                Stream.concat(resources, handlers)
                        .map(step -> step.with(outcome(node, step, outcomes.get(step.resource()))))
                        .toList(),
                node.risks());
    }

    public static DiffStep of(Difference difference) {
        Kind kind = switch (difference.kind()) {
            case ADDED -> Kind.CREATE;
            case CHANGED -> Kind.CHANGE;
            case REMOVED -> Kind.REMOVE;
        };
        StepSummary step = step(difference.module(), difference.subject(), kind, difference.details())
                .with(certainty(difference.doubt() != null), null);
        return new DiffStep(
                difference,
                step.withDangers(
                        List.of(),
                        Stream.ofNullable(difference.risk())
                                .map(risk -> step.subject() + ": " + risk)
                                .toList()),
                difference.details().stream()
                        .map(one -> ChangeRow.of(one.what(), one.from(), one.to(), one.diff(), ChangeSummary.PLAIN))
                        .toList(),
                difference.handlers().stream()
                        .map(name -> StepSummary.handler(step.module(), name))
                        .toList(),
                DiffStep.Notes.of(),
                DiffStep.Scope.OWN,
                true);
    }

    /**
     * Only the message of such a record says that steps were taken back, and it does not name them all.
     *
     * @param operation the outcome of the step's operations; null if it has none, or shares those of another step
     */
    private static Outcome outcome(NodeRecord node, StepSummary step, @Nullable String operation) {
        boolean succeeded = NodeRecord.SUCCESS.contains(node.result());
        if (operation == null) {
            boolean mayShare = !step.type().equals("command")
                    && node.operations().stream()
                            .anyMatch(one -> one.module().equals(step.module())
                                    && one.resource().startsWith(step.type() + " "));
            if (succeeded) {
                return step.type().equals("command") ? Outcome.NOT_NEEDED : Outcome.DONE;
            }
            return mayShare ? Outcome.UNKNOWN : Outcome.NOT_REACHED;
        }
        return switch (operation) {
            case "done" ->
                TAKEN_BACK.matcher(Objects.toString(node.message(), "")).find() ? Outcome.UNKNOWN : Outcome.DONE;
            case "unknown" -> Outcome.UNKNOWN;
            default -> Outcome.FAILED;
        };
    }

    private static StepSummary step(String module, String id, List<?> changes, List<PlannedLeftover> leftovers) {
        if (!id.startsWith(LEFTOVER)) {
            return step(StepSummaries.shown(module), id, Kind.CHANGE, changes);
        }
        String name = id.substring(LEFTOVER.length());
        String owner = leftovers.stream()
                .filter(one -> one.name().equals(name))
                .map(PlannedLeftover::module)
                .findFirst()
                .orElse(StepSummaries.shown(module));
        return step(owner, name, Kind.REMOVE, changes).named(id, null);
    }

    private static StepSummary step(String module, String subject, Kind kind, List<?> changes) {
        String[] words = (subject + " ").split(" ", 2);
        return StepSummary.of(module, words[0], words[1].strip(), kind, StepRole.OTHER)
                .named(subject, null)
                .withChanges(Collections.nCopies(changes.size(), ChangeSummary.PLAIN));
    }

    private static Certainty certainty(boolean undecided) {
        return undecided ? Certainty.UNDECIDED : Certainty.CERTAIN;
    }

    /** A risk that belongs to no module has a label in brackets. */
    private static PlanSummary summary(List<StepSummary> steps, List<String> risks) {
        List<String> shown = risks.stream()
                .map(risk -> risk.replaceFirst("^\\(\\w+\\): ", ""))
                .toList();
        return new PlanSummary(steps, shown, List.of(), null, null, null, null);
    }
}
