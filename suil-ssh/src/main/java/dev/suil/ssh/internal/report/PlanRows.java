package dev.suil.ssh.internal.report;

import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.report.Diffs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The rows for what an apply would do on one node. */
final class PlanRows {

    private PlanRows() {}

    /** @param verbose whether to show each resource alone, with its operations */
    static List<ChangeRow> of(PlannedNode node, Layout layout, boolean dryRun, boolean verbose) {
        String undecided = Messages.text("PlanTable.undecided");
        Map<String, List<ChangeRow>> modules = new LinkedHashMap<>();
        List<ChangeRow> rows = new ArrayList<>(commands(node, "before"));
        List<ChangeRow> own = new ArrayList<>();
        List<PlannedNode.Resource> holding =
                node.resources().stream().filter(PlanRows::holds).toList();
        boolean counted = holding.size() > 1 && !verbose && layout.diffs() != Diffs.FULL;
        for (PlannedNode.Resource resource : node.resources()) {
            if (counted && holds(resource)) {
                continue;
            }
            boolean brief = layout.isBrief(resource.module()) && !verbose;
            List<ShownChange> changes = brief ? ChangeTexts.withoutNewContent(resource.changes()) : resource.changes();
            String kind = FoldedRows.kind(resource.resource(), changes);
            own.add(new ChangeRow(
                    resource.module(),
                    PlanStream.name(resource.resource()),
                    holds(resource)
                            ? Messages.text("ShownChanges.holds")
                            : resource.undecided()
                                    ? lateFacts(resource).orElse(undecided)
                                    : ChangeTexts.changes(changes),
                    DiffLines.among(changes),
                    verbose
                            ? resource.operations().stream()
                                    .map(line -> "> " + TerminalSanitizer.inLine(line))
                                    .toList()
                            : List.of(),
                    Objects.requireNonNullElse(resource.place(), "").replaceFirst("(:\\d+):\\d+$", "$1"),
                    resource.title(),
                    kind == null ? null : kind + " " + resource.undecided()));
        }
        for (PlannedNode.Handler handler : node.handlers()) {
            String text = handler.undecided()
                    ? undecided
                    : dryRun ? Messages.text("PlanTable.wouldRun") : Messages.text("PlanTable.toRun");
            modules.computeIfAbsent(handler.module(), module -> new ArrayList<>())
                    .add(ChangeRow.of(handler.module(), "handler " + handler.handler(), text));
        }
        // A module's handlers follow its last resource.
        for (int at = own.size() - 1; at >= 0; at--) {
            own.addAll(
                    at + 1,
                    Objects.requireNonNullElse(modules.remove(own.get(at).module()), List.of()));
        }
        modules.values().forEach(own::addAll);
        rows.addAll(verbose ? own : JoinedRows.of(own, layout));
        if (counted) {
            rows.add(ChangeRow.of(
                    Messages.text("PlanRows.holding"),
                    Messages.count(holding.size(), "step"),
                    Messages.text("ShownChanges.holds")));
        }
        rows.addAll(commands(node, "after"));
        return rows;
    }

    /** Whether it is in the plan only because an earlier change could affect its conditions. */
    private static boolean holds(PlannedNode.Resource resource) {
        return resource.undecided()
                && resource.changes().stream()
                        .anyMatch(change ->
                                change.preview() != null && !change.preview().startsWith("@@"));
    }

    private static List<ChangeRow> commands(PlannedNode node, String when) {
        return node.commands().stream()
                .filter(command -> command.when().equals(when))
                .map(command -> ChangeRow.of(when, "on " + String.join(", ", command.on()), command.command()))
                .toList();
    }

    /** The facts that the apply reads at the resource's turn, and the fields that are known now. */
    private static Optional<String> lateFacts(PlannedNode.Resource resource) {
        return resource.changes().stream()
                .filter(change -> resource.operations().isEmpty() && change.to() != null)
                .map(change -> change.what() + ": " + change.to())
                .reduce((first, next) -> first + ", " + next);
    }
}
