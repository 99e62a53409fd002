package dev.suil.ssh.internal.report;

import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.check.diff.DifferenceList;
import dev.suil.internal.support.data.ListOrder;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import dev.suil.ssh.internal.report.ChangeWords.Items;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The report for {@code suil diff}. */
public final class DiffReport {

    /** Stands for the names in the text of a risk. */
    private static final String NAMES = "\0";

    private final Layout layout;
    private final ReportBlocks blocks;
    private final Map<ReportedStep, List<String>> handlers = new LinkedHashMap<>();
    private final ListOrder<ReportedStep> order = new ListOrder<>();

    /** The steps of each new node that its row stands for. */
    private final Map<String, Integer> folded = new HashMap<>();

    /** The names of the things that have each risk. */
    private final Map<Risk, Set<String>> risks = new LinkedHashMap<>();

    private record Risk(String module, String type, String text, List<String> nodes) {

        String of(Set<String> names) {
            String all = String.join(", ", names);
            return module + ": "
                    + (text.contains(NAMES) ? text.replace(NAMES, " " + all + " ") : type + " " + all + ": " + text);
        }
    }

    private DiffReport(Layout layout) {
        this.layout = layout;
        this.blocks = new ReportBlocks(layout);
    }

    /** @param revisions says what was compared */
    public static ChangeReport of(WorkspaceDiff diff, String revisions, Layout layout) {
        int nodes = diff.nodes().size();
        String totals = nodes == 0
                ? Messages.text("DiffReport.same", Messages.count(diff.compared(), "node"))
                : Messages.text("DiffReport.differ", nodes, Messages.count(diff.compared(), "node"));
        String errors = diff.problems().isEmpty()
                ? ""
                : Messages.text(
                        "DiffReport.errors", Messages.count(diff.problems().size(), "error"));
        return new ChangeReport(
                Messages.text("DiffReport.title", revisions, totals + errors),
                List.of(Messages.text("DiffReport.noDrift")),
                new DiffReport(layout).blocks(diff));
    }

    private List<Block> blocks(WorkspaceDiff diff) {
        List<Difference> newNodes = diff.differences().stream()
                .filter(one -> DiffSteps.isOfNode(one) && one.kind() == Difference.Kind.ADDED && layout.folds())
                .toList();
        newNodes.forEach(one -> one.nodes().forEach(node -> folded.put(node, 0)));
        Set<List<String>> newModules = new HashSet<>();
        for (Difference one : diff.differences()) {
            if (DiffSteps.isOfNode(one) && one.kind() == Difference.Kind.CHANGED) {
                List<String> added = DiffSteps.of(one, layout)
                        .change("modules")
                        .map(list -> Items.of(list).added())
                        .orElse(List.of());
                one.nodes().forEach(node -> added.forEach(module -> newModules.add(List.of(node, module))));
            }
        }
        blocks.newModules((node, module) -> newModules.contains(List.of(node, module)));
        diff.differences().stream()
                .filter(one -> !(DiffSteps.isOfNode(one) && one.kind() == Difference.Kind.ADDED && layout.folds()))
                .forEach(this::add);
        order.sorted(List.copyOf(handlers.keySet()), step -> step)
                .forEach(step -> blocks.step(handlers.getOrDefault(step, List.of()), step));
        // Without the firewall's own item, its rules decide nothing.
        Set<String> open = diff.differences().stream()
                .filter(one -> one.subject().equals(Access.FIREWALL) && one.kind() == Difference.Kind.REMOVED)
                .flatMap(one -> one.nodes().stream())
                .collect(Collectors.toSet());
        for (Difference rules : DifferenceList.rules(diff.differences())) {
            blocks.access(
                    rules.nodes().stream().filter(node -> !open.contains(node)).toList(),
                    DiffSteps.of(rules, layout),
                    false);
        }
        risks.forEach((risk, names) -> blocks.risk(risk.nodes(), risk.of(names)));
        if (!newNodes.isEmpty()) {
            List<String> nodes =
                    newNodes.stream().flatMap(one -> one.nodes().stream()).toList();
            blocks.block(Block.of(
                    Kind.CHANGES,
                    "",
                    nodes,
                    newNodes.stream().map(this::newNode).toList()));
        }
        blocks.warnings(diff.warnings().stream().map(DiffReport::warning).toList());
        diff.problems().forEach(problem -> blocks.block(new Failure("Error", problem.toString()).block(layout)));
        return blocks.list();
    }

    private void add(Difference difference) {
        ReportedStep step = DiffSteps.of(difference, layout);
        List<String> all = difference.nodes();
        List<String> own =
                new ArrayList<>(List.of(Objects.toString(difference.risk(), "").split("; ")));
        blocks.access(all, step, own.remove(Messages.text("ResourceComparison.access")));
        if (!String.join("", own).isEmpty()) {
            String text = String.join("; ", own);
            // A ready module can have the same risk for each of many things.
            String general = layout.isBrief(step.module()) && step.type().equals("package")
                    ? text.replace(" " + step.name() + " ", NAMES)
                    : text;
            risks.computeIfAbsent(new Risk(step.module(), step.type(), general, all), any -> new LinkedHashSet<>())
                    .add(step.name());
        }
        List<String> nodes = all.stream()
                .filter(node -> step.removes() || folded.computeIfPresent(node, (any, count) -> count + 1) == null)
                .toList();
        blocks.step(nodes, step);
        List<String> old =
                all.stream().filter(node -> !folded.containsKey(node)).toList();
        List<ReportedStep> notified = difference.handlers().stream()
                .map(handler -> ReportedStep.running(step.module(), handler))
                .toList();
        order.add(notified);
        notified.forEach(handler ->
                handlers.computeIfAbsent(handler, any -> new ArrayList<>()).addAll(old));
    }

    private static String warning(Problem warning) {
        String line = warning.toString().lines().findFirst().orElse("");
        boolean inNew = warning.code() == ProblemCode.WORKSPACE_UNUSED_FILE
                || warning.code() == ProblemCode.WORKSPACE_UNUSED_KEY;
        if (!inNew) {
            return Messages.text("DiffReport.inOld", line);
        }
        return warning.other() == null ? line : line + " (" + warning.other() + ")";
    }

    private Row newNode(Difference difference) {
        ReportedStep step = DiffSteps.of(difference, layout);
        Function<String, String> value =
                field -> step.change(field).map(ShownChange::to).orElse("");
        String subject = Messages.text(
                "DiffReport.newNode",
                String.join(", ", difference.nodes()),
                value.apply("role"),
                value.apply("modules"));
        List<String> parts = step.changes().stream()
                .filter(change -> !change.what().matches("role|modules")
                        && !(change.what().equals("phase") && "main".equals(change.to())))
                .map(ChangeWords::wanted)
                .toList();
        int steps = folded.getOrDefault(difference.nodes().get(0), 0);
        List<String> notes =
                steps == 0 ? List.of() : List.of(Messages.text("DiffReport.folded", Messages.count(steps, "step")));
        return new Row(RowMark.NEW, subject, parts, List.of(), notes, StepRow.place(step, layout));
    }
}
