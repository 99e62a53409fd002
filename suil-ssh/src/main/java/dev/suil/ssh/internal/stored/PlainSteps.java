package dev.suil.ssh.internal.stored;

import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.plan.Step.Kind;
import dev.suil.plan.Step.Outcome;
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
 * Makes steps for a stored plan or record that has only its changes and risks. Such a step has no access rows, because
 * nothing says what its changes mean.
 */
final class PlainSteps {

    private static final String LEFTOVER = PlannedResource.LEFTOVER + " ";
    private static final String HANDLER = "handler ";

    private static final Pattern TAKEN_BACK = Pattern.compile("suil went back|the host undid them");

    private PlainSteps() {}

    static PlanSummary of(StoredNode node) {
        List<StepSummary> steps = new ArrayList<>();
        for (StoredNode.Resource one : node.resources()) {
            steps.add(step(one.module(), one.resource(), one.changes(), node.leftovers())
                    .with(certainty(one.undecided()), null));
        }
        for (StoredNode.Handler one : node.handlers()) {
            steps.add(StepSummary.handler(StepSummaries.shown(one.module()), one.handler())
                    .with(certainty(one.undecided()), null));
        }
        return summary(steps, node.risks());
    }

    static PlanSummary of(StoredRecord node) {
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

    /**
     * Only the message of such a record says that steps were taken back, and it does not name them all.
     *
     * @param operation the outcome of the step's operations; null if it has none, or shares those of another step
     */
    private static Outcome outcome(StoredRecord node, StepSummary step, @Nullable String operation) {
        boolean succeeded = StoredRecord.SUCCESS.contains(node.result());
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
