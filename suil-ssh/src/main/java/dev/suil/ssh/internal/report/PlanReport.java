package dev.suil.ssh.internal.report;

import dev.suil.internal.json.RunJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.stored.PlanFile;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The report for a saved plan. */
public final class PlanReport {

    private PlanReport() {}

    public static ChangeReport of(StoredPlan plan, Layout layout) {
        ReportBlocks blocks = new ReportBlocks(layout);
        for (StoredNode node : plan.nodes()) {
            PlanSummary summary = plan.rows(node);
            Optional.ofNullable(summary.group())
                    .ifPresent(group -> layout.groups().put(node.name(), group));
            blocks.add(node, summary);
            if (node.message() != null) {
                blocks.failure(node.name(), new Failure("failed", node.message()));
            }
        }
        blocks.warnings(plan.warnings());
        return new ChangeReport(
                Messages.text("PlanReport.title", RunJson.words(plan.selected()), totals(plan.nodes())),
                facts(plan, layout),
                blocks.list());
    }

    private static List<String> facts(StoredPlan plan, Layout layout) {
        List<String> facts = new ArrayList<>();
        PlanFile.otherVersion(plan).ifPresent(why -> facts.add(Messages.text("PlanReport.otherVersion", why)));
        if (plan.commit() != null) {
            facts.add(
                    plan.dirty()
                            ? Messages.text("PlanReport.dirty", plan.commit())
                            : Messages.text("PlanReport.commit", plan.commit()));
        }
        List<String> paths = plan.overridden();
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
            facts.add(Messages.text("PlanReport.machines", layout.some(machines)));
        }
        List<String> unchanged = plan.nodes().stream()
                .filter(node -> node.message() == null
                        && node.isEmpty()
                        && node.leftovers().stream().noneMatch(PlannedLeftover::waits))
                .map(StoredNode::name)
                .toList();
        if (!unchanged.isEmpty() && unchanged.size() < plan.nodes().size()) {
            facts.add(Messages.text("PlanMarkdown.unchanged", layout.names(unchanged)));
        }
        return facts;
    }

    private static String totals(List<StoredNode> nodes) {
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
