package dev.suil.ssh.internal.released;

import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.plan.StepInfo.Outcome;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PlannedNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Guesses what became of each step of an older record, from its operations and from the words of its message. */
final class OlderOutcomes {

    private static final String HANDLER = "handler ";
    /** Steps of these types can share the operation of the step before. */
    private static final Set<String> JOINED = Set.of("package", "sysctl", "file", "firewall");

    private static final String UNDONE = "the host undid them";
    private static final Pattern WENT_BACK = Pattern.compile(
            "(?m)^\\s*suil went back(?: to the old|, and took away what it had added:) (.*?)( and \\d+ more)?$");
    private static final Pattern FIRST_LINE = Pattern.compile("(.*?): ('(.*)' (?:failed|took longer) .*)");

    private OlderOutcomes() {}

    static PlanSummary of(NodeRecord node) {
        PlanSummary plan = OlderSteps.of(asPlan(node));
        String message = node.message();
        Set<String> started = new HashSet<>();
        Set<String> done = new HashSet<>();
        node.operations().forEach(one -> started.add(one.resource()));
        node.operations().stream().filter(one -> one.outcome().equals("done")).forEach(one -> done.add(one.resource()));
        // A handler that has failed runs again with the old files.
        node.operations().stream()
                .filter(one -> message != null && !one.outcome().equals("done"))
                .forEach(one -> done.remove(one.resource()));
        boolean finished = message == null && !node.result().equals("interrupted");
        List<StepSummary> steps = new ArrayList<>();
        StepSummary before = null;
        for (StepSummary step : plan.steps()) {
            boolean joins = finished
                    || before != null
                            && before.module().equals(step.module())
                            && before.type().equals(step.type())
                            && JOINED.contains(step.type());
            boolean ran = started.contains(step.resource()) ? done.contains(step.resource()) : joins && isCertain(step);
            Outcome otherwise = started.contains(step.resource())
                    ? Outcome.FAILED
                    : finished ? Outcome.NOT_NEEDED : Outcome.NOT_REACHED;
            steps.add(step.with(ran ? afterRollback(step, Objects.toString(message, "")) : otherwise));
            before = ran ? step : null;
        }
        return plan.ended(steps.stream().distinct().toList(), message == null ? null : firstLine(message));
    }

    private static PlannedNode asPlan(NodeRecord node) {
        return new PlannedNode(
                node.node(),
                node.phase(),
                node.result(),
                node.message(),
                List.of(),
                node.planned().stream()
                        .map(one -> new PlannedNode.Resource(
                                one.module(), one.resource(), one.place(), one.changes(), List.of(), false, null))
                        .toList(),
                node.operations().stream()
                        .filter(one -> one.resource().startsWith(HANDLER))
                        .map(one -> new PlannedNode.Handler(
                                one.module(), one.resource().substring(HANDLER.length()), false, null))
                        .toList(),
                node.risks(),
                node.leftovers());
    }

    private static boolean isCertain(StepSummary step) {
        return step.kind() != Kind.RUN
                && step.role() != StepRole.SERVICE
                && step.changes().stream().noneMatch(change -> change.is(ChangeSummary.Trait.UNREAD));
    }

    /** The message names only the first ten paths. */
    private static Outcome afterRollback(StepSummary step, String message) {
        String path = Objects.requireNonNullElse(step.path(), step.name());
        List<MatchResult> lists = WENT_BACK.matcher(message).results().toList();
        if (message.lines().anyMatch(line -> line.strip().startsWith(UNDONE))
                || lists.stream()
                        .anyMatch(list -> List.of(list.group(1).split(", ", -1)).contains(path))) {
            return Outcome.TAKEN_BACK;
        }
        return path.startsWith("/") && lists.stream().anyMatch(list -> list.group(2) != null)
                ? Outcome.UNKNOWN
                : Outcome.DONE;
    }

    private static PlanSummary.@Nullable Failed firstLine(String message) {
        Matcher line = FIRST_LINE.matcher(message.lines().findFirst().orElse(""));
        if (!line.matches()) {
            return null;
        }
        return line.group(1).equals(HANDLER + line.group(3))
                ? new PlanSummary.Failed(HANDLER + line.group(2), null)
                : new PlanSummary.Failed(line.group(2), line.group(1));
    }
}
