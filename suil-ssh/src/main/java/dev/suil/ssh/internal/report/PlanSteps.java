package dev.suil.ssh.internal.report;

import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step.Kind;
import dev.suil.ssh.internal.stored.StoredNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the words of a report to the rows of a node's plan. */
final class PlanSteps {

    private static final Pattern COLUMN = Pattern.compile("(:\\d+):\\d+$");

    private PlanSteps() {}

    /** In the order of the apply, with the handlers after the resources. */
    static List<ReportedStep> of(StoredNode node, PlanSummary summary, Layout layout) {
        List<ReportedStep> steps = new ArrayList<>(commands(node, "before"));
        List<ReportedStep> handlers = new ArrayList<>();
        Map<String, List<PlannedLeftover>> leftovers = node.leftovers().stream()
                .collect(Collectors.groupingBy(one -> one.name().strip()));
        for (PlanRow row : summary.shownRows()) {
            ReportedStep step = of(row, leftovers.getOrDefault(row.step().subject(), List.of()))
                    .withCaveat(caveat(row.step()))
                    .withNotes(
                            layout.verbose()
                                    ? row.operations().stream()
                                            .map("> "::concat)
                                            .toList()
                                    : List.of());
            (step.is(StepRole.HANDLER) ? handlers : steps).add(step);
        }
        steps.addAll(handlers);
        steps.addAll(commands(node, "after"));
        return FolderRows.of(steps, summary.copiedFolders(), layout);
    }

    /** What a leftover's removal says of the leftover is not repeated. */
    static ReportedStep of(PlanRow row, List<PlannedLeftover> leftovers) {
        StepSummary summary = row.step();
        Optional<PlannedLeftover> pruned =
                leftovers.stream().filter(one -> prunes(summary, one)).findFirst();
        boolean forced = row.changes().isEmpty()
                && summary.changes().isEmpty()
                && summary.certainty() == Certainty.CERTAIN
                && summary.role() != StepRole.HANDLER;
        return ReportedStep.of(summary, row.changes())
                .withTitle(row.title())
                .withRemarks(pruned.map(LeftoverText::pruned)
                        .orElse(forced ? List.of(Messages.text("PlanSteps.forced")) : List.of()))
                .withPlaces(Stream.ofNullable(row.place())
                        .map(own -> COLUMN.matcher(own).replaceFirst("$1"))
                        .toList());
    }

    static boolean prunes(StepSummary step, PlannedLeftover leftover) {
        return step.kind() == Kind.REMOVE
                && !step.resource().equals(step.subject())
                && step.subject().equals(leftover.name().strip());
    }

    private static ReportedStep.@Nullable Caveat caveat(StepSummary step) {
        if (step.certainty() == Certainty.CERTAIN) {
            return null;
        }
        return new ReportedStep.Caveat(
                step.certainty() == Certainty.RECHECKED
                        ? Messages.text("StepRows.holds")
                        : step.kind() == Kind.REMOVE
                                ? Messages.text("PlanSteps.mayGo")
                                : Messages.text("PlanSteps.undecided"),
                null);
    }

    private static List<ReportedStep> commands(StoredNode node, String when) {
        return node.commands().stream()
                .filter(command -> command.when().equals(when))
                .map(command -> ReportedStep.sentence(
                        Kind.RUN,
                        Messages.text("PlanSteps.command", when, String.join(", ", command.on()), command.command())))
                .toList();
    }
}
