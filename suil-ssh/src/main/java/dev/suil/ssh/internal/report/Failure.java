package dev.suil.ssh.internal.report;

import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step.Outcome;
import dev.suil.ssh.RunEvent.OperationEnded;
import dev.suil.ssh.internal.event.SystemdLines;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a node has failed, and how far its apply has come.
 *
 * @param result such as {@code failed}
 * @param outcomes null in a dry run
 * @param places where the resources are declared, by their ids
 * @param operations those that have started
 */
record Failure(
        String result,
        String message,
        @Nullable String hint,
        @Nullable PlanSummary outcomes,
        Map<String, String> places,
        List<OperationEnded> operations) {

    /** A failure before any change. */
    Failure(String result, String message) {
        this(result, message, null, null, Map.of(), List.of());
    }

    /** The block without its nodes: the reason, the output, the place, the state of the host, and the hint. */
    Block block(Layout layout) {
        List<String> lines = new ArrayList<>(message.lines().toList());
        String reason = lines.isEmpty() ? "" : lines.remove(0);
        List<String> rows = new ArrayList<>();
        PlanSummary.Failed parts = outcomes == null ? null : outcomes.failure();
        OperationEnded failed = failedIn(reason);
        if (failed != null) {
            List<String> output = SystemdLines.telling(failed.output().lines().toList());
            // A single line is the reason.
            if (output.size() > 1 && !output.stream().allMatch(line -> message.contains(line.strip()))) {
                output.forEach(line -> rows.add("| " + line));
            }
        }
        if (parts != null) {
            reason = parts.reason();
            Optional.ofNullable(parts.place()).ifPresent(place -> rows.add(Messages.text("Failure.place", place)));
            rows.addAll(named(reason));
        }
        lines.forEach(line -> rows.add(line.startsWith("  ") ? line.substring(2) : line));
        rows.addAll(state(layout));
        rows.addAll(Objects.toString(hint, "").lines().toList());
        return new Block(
                Kind.FAILURE,
                result + ":",
                reason,
                List.of(),
                "",
                List.of(new Group(
                        "",
                        "",
                        rows.stream().map(line -> Row.of(RowMark.NONE, line)).toList())));
    }

    private List<StepSummary> steps() {
        return outcomes == null ? List.of() : outcomes.steps();
    }

    private @Nullable OperationEnded failedIn(String reason) {
        return operations.stream()
                .filter(one -> one.status() != 0 && reason.contains(one.summary()))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    /** The changed files that a program's own words name, each with its place. */
    private List<String> named(String reason) {
        return steps().stream()
                .filter(step -> step.role() == StepRole.FILE
                        && step.outcome() != Outcome.FAILED
                        && reason.contains(step.name()))
                .flatMap(step -> Stream.ofNullable(places.get(step.resource()))
                        .filter(place -> !message.contains(place))
                        .map(place -> Messages.text("Failure.place", step.resource() + " (" + place + ")")))
                .toList();
    }

    /** The message names the first changes that stay or were taken back. An unfolded report has all of them here. */
    private List<String> state(Layout layout) {
        String unchanged = Messages.text("Failure.unchanged");
        if (outcomes == null) {
            return List.of();
        } else if (operations.isEmpty()) {
            return (message + hint).contains(unchanged) ? List.of() : List.of(unchanged);
        }
        List<String> rows = new ArrayList<>();
        for (Outcome outcome : Outcome.values()) {
            boolean open = outcome == Outcome.NOT_REACHED || outcome == Outcome.UNKNOWN;
            List<String> names = steps().stream()
                    .filter(step -> step.outcome() == outcome)
                    .filter(step ->
                            !layout.folds() || outcome != Outcome.NOT_REACHED || step.certainty() == Certainty.CERTAIN)
                    .map(step -> step.role() == StepRole.HANDLER ? step.resource() : step.subject())
                    .toList();
            if (!names.isEmpty() && (open || !layout.folds() && outcome != Outcome.NOT_NEEDED)) {
                rows.add(words(outcome) + ": " + layout.some(names));
            }
        }
        return rows;
    }

    static String words(Outcome outcome) {
        return switch (outcome) {
            case DONE -> Messages.text("Failure.done");
            case FAILED -> Messages.text("Failure.failed");
            case TAKEN_BACK -> Messages.text("Failure.takenBack");
            case NOT_REACHED -> Messages.text("Failure.notReached");
            case NOT_NEEDED -> Messages.text("Failure.notNeeded");
            case UNKNOWN -> Messages.text("Failure.unknown");
        };
    }
}
