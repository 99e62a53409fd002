package dev.suil.ssh.internal.report;

import dev.suil.internal.json.RunJson;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.run.PlannedRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The report for a dry run or a saved plan. */
public final class PlanReport {

    private PlanReport() {}

    public static ChangeReport of(SavedPlan plan, Layout layout) {
        List<PlannedNode> nodes = plan.nodes();
        Map<List<String>, List<ChangeRow>> sections = new LinkedHashMap<>();
        Map<ChangeRow, ChangeRow> placed = new HashMap<>();
        ChangeReport.shared(
                        nodes,
                        node -> PlanRows.of(node, layout, true, false).stream()
                                .map(row -> placed.computeIfAbsent(row.anywhere(), same -> row))
                                .toList())
                .forEach((row, at) ->
                        sections.computeIfAbsent(at, any -> new ArrayList<>()).add(row));
        List<ChangeReport.Leftover> leftovers = ChangeReport.shared(nodes, PlannedNode::leftovers).entrySet().stream()
                .sorted(Comparator.comparing(one -> !one.getKey().access()))
                .map(one ->
                        new ChangeReport.Leftover(one.getValue(), one.getKey().name(), LeftoverText.fate(one.getKey())))
                .toList();
        List<ChangeReport.Remark> failures =
                remarks(nodes, node -> Stream.ofNullable(node.message()).toList());
        List<String> unchanged = nodes.stream()
                .filter(node -> node.message() == null
                        && node.isEmpty()
                        && node.leftovers().stream().noneMatch(PlannedLeftover::waits))
                .map(PlannedNode::name)
                .toList();
        return new ChangeReport(
                Messages.text("PlanReport.title", RunJson.words(plan.selected()), totals(nodes)),
                facts(plan),
                remarks(nodes, PlannedNode::risks),
                plan.warnings(),
                leftovers,
                failures,
                sections.entrySet().stream()
                        .sorted(Comparator.comparing(one -> -one.getKey().size()))
                        .map(one -> new ChangeReport.Section(
                                one.getKey(),
                                FoldedRows.of(one.getValue(), layout).stream()
                                        .map(ChangeRow::anywhere)
                                        .toList()))
                        .toList(),
                sections.isEmpty() && failures.isEmpty() ? List.of() : unchanged);
    }

    private static List<String> facts(SavedPlan plan) {
        List<String> facts = new ArrayList<>();
        if (plan.commit() != null) {
            facts.add(
                    plan.dirty()
                            ? Messages.text("PlanReport.dirty", plan.commit())
                            : Messages.text("PlanReport.commit", plan.commit()));
        }
        List<String> paths = new PlannedRun(plan).paths();
        if (!paths.isEmpty()) {
            facts.add(Messages.text("PlanReport.overrides", TerminalSanitizer.inLine(String.join(", ", paths))));
        }
        List<String> machines = plan.nodes().stream()
                .filter(node -> node.message() == null
                        && !node.isEmpty()
                        && node.address() != null
                        && !node.name().equals(node.address()))
                .map(node -> node.name() + " (" + node.address() + ")")
                .toList();
        if (!machines.isEmpty()) {
            facts.add(Messages.text("PlanReport.machines", ChangeReport.names(machines)));
        }
        return facts;
    }

    private static List<ChangeReport.Remark> remarks(
            List<PlannedNode> nodes, Function<PlannedNode, List<String>> texts) {
        return ChangeReport.shared(nodes, texts).entrySet().stream()
                .map(one -> new ChangeReport.Remark(one.getValue(), one.getKey()))
                .toList();
    }

    private static String totals(List<PlannedNode> nodes) {
        int changes = (int) nodes.stream()
                .filter(node -> node.message() == null && !node.isEmpty())
                .count();
        long failed = nodes.stream().filter(node -> node.message() != null).count();
        List<PlannedLeftover> leftovers =
                nodes.stream().flatMap(node -> node.leftovers().stream()).toList();
        int waiting = (int) leftovers.stream().filter(PlannedLeftover::waits).count();
        List<String> totals = new ArrayList<>();
        if (changes > 0) {
            totals.add(Messages.text("PlanMarkdown.changes", Messages.count(changes, "node")));
        }
        if (failed > 0) {
            totals.add(Messages.text("PlanMarkdown.failed", failed));
        }
        if (waiting > 0) {
            totals.add(LeftoverText.waiting(waiting));
        }
        if (totals.isEmpty()) {
            totals.add(Messages.text("PlanMarkdown.noChanges"));
        }
        if (!leftovers.isEmpty()) {
            totals.add(Messages.count(leftovers.size(), "leftover"));
        }
        return String.join(", ", totals);
    }
}
