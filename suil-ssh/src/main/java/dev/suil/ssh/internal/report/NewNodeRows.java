package dev.suil.ssh.internal.report;

import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shows each new node of a diff as one row, with the values that the commit sets. What it inherits is counted. */
final class NewNodeRows {

    private final Layout layout;
    private final Map<List<String>, ReportedStep> nodes = new LinkedHashMap<>();
    private final Map<String, Inherited> inherited = new HashMap<>();

    private static final class Inherited {
        private final List<ReportedStep> values = new ArrayList<>();
        private final Set<Object> access = new HashSet<>();
        private int steps;
        private int risks;
    }

    NewNodeRows(Layout layout) {
        this.layout = layout;
    }

    /** @param step a new node itself, or one of its steps */
    void add(List<String> names, ReportedStep step, int possibleRisks) {
        if (step.is(StepRole.NODE)) {
            nodes.put(names, step);
            return;
        }
        for (String name : names) {
            Inherited own = inherited.computeIfAbsent(name, any -> new Inherited());
            if (step.is(StepRole.VALUES)) {
                own.values.add(step);
            } else {
                own.steps += step.kind() == RowMark.NONE ? 0 : 1;
                own.risks += step.summary().risks().size() + possibleRisks;
                own.access.addAll(step.summary().access());
            }
        }
    }

    Optional<Block> block() {
        Map<Row, List<String>> rows = new LinkedHashMap<>();
        nodes.forEach((names, step) -> names.forEach(name ->
                rows.computeIfAbsent(row(step, name), any -> new ArrayList<>()).add(name)));
        List<Row> named = new ArrayList<>();
        rows.forEach((row, names) -> named.add(
                row.withSubject(Messages.text("DiffReport.newNode", String.join(", ", names), row.subject()))));
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of(Block.of(
                        Kind.CHANGES,
                        "",
                        rows.values().stream().flatMap(List::stream).toList(),
                        named));
    }

    private Row row(ReportedStep node, String name) {
        Inherited own = inherited.getOrDefault(name, new Inherited());
        List<String> parts = new ArrayList<>(
                StepRow.shown(node, layout).stream().map(ChangeWords::wanted).toList());
        List<Row.Diff> diffs = new ArrayList<>();
        for (ReportedStep values : own.values) {
            Row shown = StepRow.of(values, layout);
            shown.parts().forEach(part -> parts.add(values.module() + "." + part));
            diffs.addAll(shown.diffs());
        }
        List<String> notes = own.steps == 0
                ? List.of()
                : List.of(Messages.text(
                        "DiffReport.folded",
                        Messages.count(own.steps, "step"),
                        Messages.count(own.risks, "risk"),
                        Messages.count(own.access.size(), "change")));
        return new Row(
                RowMark.NEW, String.join(", ", node.remarks()), parts, diffs, notes, StepRow.place(node, layout));
    }
}
