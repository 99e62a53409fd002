package dev.suil.ssh.internal.report;

import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.internal.text.Wrapping;
import dev.suil.ssh.report.Diffs;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A report for a terminal. */
public final class ReportText {

    private ReportText() {}

    public static String of(ChangeReport report, Layout layout, Colours colours) {
        Function<List<String>, String> names =
                nodes -> layout.diffs() == Diffs.FULL ? String.join(", ", nodes) : ChangeReport.names(nodes);
        List<String> head = new ArrayList<>();
        report.risks()
                .forEach(risk -> head.add(colours.failed(Messages.text(
                        "ReportText.risk", names.apply(risk.nodes()), TerminalSanitizer.of(risk.text())))));
        report.warnings().forEach(warning -> head.add(Messages.text("RunEngine.warning", warning)));
        report.leftovers().forEach(one -> head.add(names.apply(one.nodes()) + ": " + one.name() + ": " + one.fate()));
        report.failures()
                .forEach(one -> head.add(colours.failed(
                        one.nodes().isEmpty()
                                ? one.text()
                                : Messages.text("ReportText.failed", names.apply(one.nodes()), one.text()))));
        StringBuilder text = new StringBuilder(lines(head, layout));
        for (ChangeReport.Section section : report.sections()) {
            text.append(text.isEmpty() ? "" : "\n")
                    .append(lines(List.of(colours.heading(names.apply(section.nodes()))), layout));
            text.append(new ChangeTable(layout, colours).of(section.rows(), false));
        }
        List<String> end = new ArrayList<>();
        if (!report.unchanged().isEmpty()) {
            end.add(Messages.text("PlanMarkdown.unchanged", names.apply(report.unchanged())));
        }
        end.add(report.title());
        report.facts().forEach(fact -> end.add(colours.faint(fact)));
        return text + (text.isEmpty() ? "" : "\n") + lines(end, layout);
    }

    private static String lines(List<String> lines, Layout layout) {
        return lines.stream()
                .map(line -> Wrapping.indented(line + "\n", layout.width()))
                .collect(Collectors.joining());
    }
}
