package dev.suil.ssh.internal.report;

import dev.suil.internal.step.NodeFacts;
import dev.suil.internal.step.StepFacts;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.StepInfo.Certainty;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.released.OlderSteps;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins the steps of a node's plan with their stored form. */
final class PlanSteps {

    private static final Pattern COLUMN = Pattern.compile("(:\\d+):\\d+$");

    private PlanSteps() {}

    /** @param stored null if the plan has none */
    static NodeFacts facts(PlannedNode node, @Nullable NodeFacts stored) {
        boolean fits = stored != null
                && stored.steps().size()
                        == node.resources().size() + node.handlers().size()
                && stored.steps().stream()
                                .filter(step -> step.role() == StepRole.HANDLER)
                                .count()
                        == node.handlers().size();
        return stored != null && fits ? stored : OlderSteps.of(node);
    }

    /** In the order of the apply, with the handlers after the resources. */
    static List<ReportedStep> of(PlannedNode node, NodeFacts facts, Layout layout) {
        List<ReportedStep> steps = new ArrayList<>(commands(node, "before"));
        Iterator<PlannedNode.Resource> resources = node.resources().iterator();
        List<ReportedStep> handlers = new ArrayList<>();
        Map<String, List<PlannedLeftover>> leftovers = node.leftovers().stream()
                .collect(Collectors.groupingBy(one -> one.name().strip()));
        for (StepFacts step : facts.steps()) {
            if (step.role() == StepRole.HANDLER) {
                handlers.add(ReportedStep.of(step, List.of()).withCaveat(caveat(step)));
            } else {
                PlannedNode.Resource shown = resources.next();
                steps.add(of(step, shown.changes(), shown.place(), leftovers.getOrDefault(step.subject(), List.of()))
                        .withTitle(shown.title())
                        .withCaveat(caveat(step))
                        .withNotes(
                                layout.verbose()
                                        ? shown.operations().stream()
                                                .map("> "::concat)
                                                .toList()
                                        : List.of()));
            }
        }
        steps.addAll(handlers);
        steps.addAll(commands(node, "after"));
        return FolderRows.of(steps, facts.copiedFolders(), layout);
    }

    /** What a leftover's removal says of the leftover is not repeated. */
    static ReportedStep of(
            StepFacts facts,
            List<RunEvent.ShownChange> changes,
            @Nullable String place,
            List<PlannedLeftover> leftovers) {
        Optional<PlannedLeftover> pruned =
                leftovers.stream().filter(one -> prunes(facts, one)).findFirst();
        boolean forced = changes.isEmpty()
                && facts.changes().isEmpty()
                && facts.certainty() == Certainty.CERTAIN
                && facts.role() != StepRole.HANDLER;
        return ReportedStep.of(facts, changes)
                .withRemarks(pruned.map(LeftoverText::pruned)
                        .orElse(forced ? List.of(Messages.text("PlanSteps.forced")) : List.of()))
                .withPlaces(Stream.ofNullable(place)
                        .map(own -> COLUMN.matcher(own).replaceFirst("$1"))
                        .toList());
    }

    static boolean prunes(StepFacts step, PlannedLeftover leftover) {
        return step.kind() == Kind.REMOVE
                && !step.resource().equals(step.subject())
                && step.subject().equals(leftover.name().strip());
    }

    private static ReportedStep.@Nullable Caveat caveat(StepFacts step) {
        if (step.certainty() == Certainty.CERTAIN) {
            return null;
        }
        return new ReportedStep.Caveat(
                step.certainty() == Certainty.RECHECKED
                        ? Messages.text("ShownChanges.holds")
                        : step.kind() == Kind.REMOVE
                                ? Messages.text("PlanSteps.mayGo")
                                : Messages.text("PlanSteps.undecided"),
                null);
    }

    private static List<ReportedStep> commands(PlannedNode node, String when) {
        return node.commands().stream()
                .filter(command -> command.when().equals(when))
                .map(command -> ReportedStep.sentence(
                        Kind.RUN,
                        Messages.text("PlanSteps.command", when, String.join(", ", command.on()), command.command())))
                .toList();
    }
}
