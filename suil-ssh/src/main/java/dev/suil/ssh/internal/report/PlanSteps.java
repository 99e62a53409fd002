package dev.suil.ssh.internal.report;

import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the steps of a node's plan. It goes by the values in the JSON, which are the same in all releases. */
final class PlanSteps {

    private static final Set<String> RUNNING = Set.of("command", "wait_for", "http");

    /** These changes remove what the resource does not declare. */
    private static final Set<String> OF_OTHERS = Set.of("others", "old files");

    private PlanSteps() {}

    /** In the order of the apply. What a leftover's removal says of the leftover is not repeated. */
    static List<ReportedStep> of(PlannedNode node) {
        Map<String, PlannedLeftover> leftovers = new HashMap<>();
        node.leftovers().forEach(leftover -> leftovers.put(Removing.TYPE + " " + leftover.name(), leftover));
        List<ReportedStep> steps = new ArrayList<>(commands(node, "before"));
        node.resources().forEach(resource -> steps.add(of(resource, leftovers.get(resource.resource()))));
        for (PlannedNode.Handler handler : node.handlers()) {
            steps.add(ReportedStep.running(module(handler.module()), handler.handler())
                    .withDoubt(handler.undecided() ? Messages.text("PlanSteps.undecided") : null));
        }
        steps.addAll(commands(node, "after"));
        return steps;
    }

    private static ReportedStep of(PlannedNode.Resource resource, @Nullable PlannedLeftover leftover) {
        String id = resource.resource();
        List<ShownChange> changes = resource.changes();
        ReportedStep step;
        if (id.startsWith(Removing.TYPE + " ")) {
            String module = leftover == null ? module(resource.module()) : leftover.module();
            step = ReportedStep.of(module, Mark.REMOVED, id.substring(Removing.TYPE.length() + 1), changes)
                    .withRemarks(LeftoverText.pruned(leftover));
        } else {
            step = ReportedStep.of(module(resource.module()), Mark.CHANGED, name(id), changes);
            step = ReportedStep.of(step.module(), kind(step), name(id), changes)
                    .withRemarks(
                            changes.isEmpty() && !resource.undecided()
                                    ? List.of(Messages.text("PlanSteps.forced"))
                                    : List.of());
        }
        // It is in the plan only because an earlier change could affect its conditions.
        boolean holds = changes.stream()
                .anyMatch(one -> one.diff() == null
                        && one.preview() != null
                        && !one.preview().startsWith("@@"));
        String doubt = holds
                ? notNeeded()
                : step.kind() == Mark.REMOVED ? Messages.text("PlanSteps.mayGo") : Messages.text("PlanSteps.undecided");
        return step.withDoubt(resource.undecided() ? doubt : null)
                .withPlaces(Stream.ofNullable(resource.place())
                        .map(place -> place.replaceFirst("(:\\d+):\\d+$", "$1"))
                        .toList())
                .described(resource.title(), resource.operations());
    }

    /** The doubt of a step whose conditions hold so far. */
    static String notNeeded() {
        return Messages.text("ShownChanges.holds");
    }

    /** The name of a resource for a reader. Hosts and saved plans store the id, so that cannot change. */
    static String name(String id) {
        return id.equals("upgrade restart") ? Messages.text("PlanSteps.reboot") : id;
    }

    /** Empty for the names in brackets, under which suil files its own work. */
    static String module(String module) {
        return module.startsWith("(") ? "" : module;
    }

    private static Mark kind(ReportedStep step) {
        List<ShownChange> changes = step.changes();
        if (RUNNING.contains(step.type()) || step.subject().equals(name("upgrade restart"))) {
            return Mark.RUNS;
        } else if (changes.isEmpty() || step.type().equals("upgrade")) {
            return Mark.CHANGED;
        }
        ShownChange first = changes.get(0);
        boolean keys = step.type().equals("authorized_key") && !first.secret();
        List<String> lines = step.diffs().stream()
                .flatMap(diff -> DiffLines.changed(diff).stream())
                .toList();
        if (ReportedStep.isRemoval(first) && !OF_OTHERS.contains(first.what()) && !"undeclared".equals(first.from())
                || keys && changes.stream().allMatch(change -> change.to() == null)
                || !step.type().matches("file|firewall")
                        && !lines.isEmpty()
                        && lines.stream().allMatch(line -> line.startsWith("-"))) {
            return Mark.REMOVED;
        }
        boolean isNew = isMissing(first.from())
                        && !(isUnknown(first.from()) && step.type().equals("service"))
                || keys && changes.stream().allMatch(change -> change.from() == null);
        return isNew ? Mark.NEW : Mark.CHANGED;
    }

    static boolean isMissing(@Nullable String state) {
        return ReportedStep.ABSENT.equals(state) || isUnknown(state);
    }

    static boolean isUnknown(@Nullable String state) {
        return Messages.text("Change.unknown").equals(state);
    }

    private static List<ReportedStep> commands(PlannedNode node, String when) {
        return node.commands().stream()
                .filter(command -> command.when().equals(when))
                .map(command -> ReportedStep.running(
                        "",
                        Messages.text("PlanSteps.command", when, String.join(", ", command.on()), command.command())))
                .toList();
    }
}
