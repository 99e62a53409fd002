package dev.suil.ssh.internal.report;

import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.step.StepKind;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Change;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the steps of a node's plan.  */
final class PlanSteps {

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
            step = ReportedStep.of(module, RowMark.REMOVED, id.substring(Removing.TYPE.length() + 1), changes)
                    .withRemarks(LeftoverText.pruned(leftover));
        } else {
            step = ReportedStep.of(module(resource.module()), RowMark.CHANGED, id, changes);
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
                : step.kind() == RowMark.REMOVED
                        ? Messages.text("PlanSteps.mayGo")
                        : Messages.text("PlanSteps.undecided");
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

    /** Some types have no change for their presence: keys and edits come and go with their lines, and a tree with its values. */
    private static RowMark kind(ReportedStep step) {
        List<ShownChange> changes = step.changes();
        List<Change.Attribute> values = changes.stream()
                .map(one -> new Change.Attribute(one.what(), one.from(), one.to()))
                .toList();
        boolean keys = step.type().equals("authorized_key")
                && !changes.isEmpty()
                && !changes.get(0).secret();
        List<String> lines = step.diffs().stream()
                .flatMap(diff -> DiffLines.changed(diff).stream())
                .toList();
        boolean onlyRemoves = keys
                ? changes.stream().allMatch(change -> change.to() == null)
                : !step.type().matches("file|firewall")
                        && !lines.isEmpty()
                        && lines.stream().allMatch(line -> line.startsWith("-"));
        boolean isNew = (keys || step.type().matches("git|archive|certificate"))
                && !changes.isEmpty()
                && changes.stream().allMatch(change -> change.from() == null && !change.secret());
        return switch (StepKind.of(step.type(), step.name(), values)) {
            case CREATE -> RowMark.NEW;
            case REMOVE -> RowMark.REMOVED;
            case RUN -> RowMark.RUNS;
            case CHANGE -> onlyRemoves ? RowMark.REMOVED : isNew ? RowMark.NEW : RowMark.CHANGED;
        };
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
