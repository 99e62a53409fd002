package dev.suil.ssh.internal.report;

import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report for {@code suil diff}. */
public final class DiffReport {

    /** More causes of one change are counted. */
    private static final int CAUSES = 4;

    /** Longer new content of a ready module is only counted. */
    private static final int BRIEF_LINES = 6;

    private DiffReport() {}

    /** @param revisions says what was compared */
    public static ChangeReport of(WorkspaceDiff diff, String revisions, Layout layout) {
        Map<List<Object>, List<Difference>> groups = new LinkedHashMap<>();
        for (Difference difference : SameEdits.joined(diff.differences())) {
            boolean first = difference.risk() != null || difference.kind() == Difference.Kind.REMOVED;
            groups.computeIfAbsent(List.of(first, difference.nodes()), any -> new ArrayList<>())
                    .add(difference);
        }
        int nodes = diff.nodes().size();
        String totals = nodes == 0
                ? Messages.text("DiffReport.same", Messages.count(diff.compared(), "node"))
                : Messages.text("DiffReport.differ", nodes, Messages.count(diff.compared(), "node"));
        return new ChangeReport(
                Messages.text(
                        "DiffReport.title",
                        revisions,
                        totals
                                + (diff.problems().isEmpty()
                                        ? ""
                                        : Messages.text(
                                                "DiffReport.errors",
                                                Messages.count(diff.problems().size(), "error")))),
                facts(diff, layout),
                diff.differences().stream()
                        .filter(one -> one.risk() != null)
                        // Access can be given back, but lost data cannot.
                        .sorted(Comparator.comparing(one ->
                                Messages.text("ResourceComparison.access").equals(one.risk())))
                        .map(one -> new ChangeReport.Remark(
                                one.nodes(), one.module() + ": " + one.subject() + ": " + one.risk()))
                        .distinct()
                        .toList(),
                diff.warnings().stream()
                        .map(warning -> Messages.text(
                                "DiffReport.inOld",
                                warning.toString().lines().findFirst().orElse("")))
                        .toList(),
                List.of(),
                diff.problems().stream()
                        .map(problem -> new ChangeReport.Remark(List.of(), problem.toString()))
                        .toList(),
                groups.values().stream()
                        .map(group -> new ChangeReport.Section(group.get(0).nodes(), rows(group, layout)))
                        .toList(),
                List.of());
    }

    private static List<String> facts(WorkspaceDiff diff, Layout layout) {
        boolean cut = diff.differences().stream()
                .anyMatch(one -> one.details().stream()
                        .anyMatch(detail -> detail.diff() != null && isLeftOut(one, detail.diff(), layout)));
        String noDrift = Messages.text("DiffReport.noDrift");
        return cut ? List.of(noDrift, Messages.text("DiffReport.brief")) : List.of(noDrift);
    }

    private static boolean isLeftOut(Difference difference, String diff, Layout layout) {
        return difference.kind() == Difference.Kind.ADDED
                && layout.isBrief(difference.module())
                && diff.lines().count() > BRIEF_LINES;
    }

    private static List<ChangeRow> rows(List<Difference> differences, Layout layout) {
        Set<String> explained = differences.stream()
                .filter(DiffReport::isModule)
                .map(Difference::module)
                .collect(Collectors.toSet());
        List<ChangeRow> rows = new ArrayList<>(FoldedRows.of(
                JoinedRows.withoutLoss(
                        differences.stream()
                                .map(one -> row(one, explained.contains(one.module()) && !isModule(one), layout))
                                .toList(),
                        layout),
                layout));
        // Rows in a run with the same causes name them once, at its end.
        for (int i = 0; i + 1 < rows.size(); i++) {
            ChangeRow row = rows.get(i);
            if (row.notes().equals(rows.get(i + 1).notes())) {
                rows.set(i, row.withNotes(List.of()));
            }
        }
        return rows;
    }

    private static boolean isModule(Difference difference) {
        return difference.subject().equals("module " + difference.module());
    }

    /** @param explained whether another row has the reason for its doubt */
    private static ChangeRow row(Difference difference, boolean explained, Layout layout) {
        boolean added = difference.kind() == Difference.Kind.ADDED;

        List<ShownChange> changes = difference.details().stream()
                .filter(one -> difference.kind() != Difference.Kind.REMOVED
                        || !one.what().equals("absent"))
                .map(one -> new ShownChange(
                        one.what(),
                        one.from(),
                        one.to() == null && one.from() != null ? Messages.text("DiffReport.unset") : one.to(),
                        one.diff(),
                        false))
                .toList();
        List<String> lines = new ArrayList<>();
        if (difference.doubt() != null) {
            String may = added
                    ? Messages.text("DiffReport.mayCome")
                    : difference.kind() == Difference.Kind.REMOVED
                            ? Messages.text("DiffReport.mayGo")
                            : Messages.text("DiffReport.mayChange");
            lines.add(explained ? may : may + ": " + difference.doubt());
        }
        if (added && difference.doubt() == null) {
            Stream<String> values = changes.stream()
                    .map(one -> one.what() + " " + (one.diff() == null ? one.to() : DiffLines.count(one.diff())));
            lines.add(Stream.concat(Stream.of(Messages.text("DiffReport.added")), values)
                    .collect(Collectors.joining(", ")));
        } else if (!changes.isEmpty()) {
            lines.add(ChangeTexts.changes(changes));
        } else if (difference.doubt() == null && difference.kind() == Difference.Kind.REMOVED) {
            lines.add(
                    difference.module().isEmpty()
                            ? Messages.text("DiffReport.nodeGone")
                            : Messages.text("DiffReport.undeclared"));
        }
        if (!difference.handlers().isEmpty()) {
            lines.add(Messages.text("DiffReport.notifies", String.join(", ", difference.handlers())));
        }
        String kind = difference.risk() != null || difference.kind() == Difference.Kind.REMOVED
                ? null
                : FoldedRows.kind(difference.subject(), changes);
        return new ChangeRow(
                difference.module().isEmpty() ? Messages.text("DiffReport.node") : difference.module(),
                TerminalSanitizer.inLine(PlanStream.name(difference.subject())),
                TerminalSanitizer.of(String.join("\n", lines)),
                DiffLines.among(changes).stream()
                        .filter(diff -> !isLeftOut(difference, diff, layout))
                        .map(TerminalSanitizer::of)
                        .toList(),
                causes(difference.causes()),
                "",
                null,
                kind == null
                        ? null
                        : String.join(
                                " ",
                                kind,
                                difference.kind().name(),
                                String.valueOf(difference.doubt()),
                                difference.handlers().toString()));
    }

    private static List<String> causes(List<Difference.Cause> causes) {
        String named = causes.stream()
                .limit(CAUSES)
                .map(cause -> TerminalSanitizer.inLine(cause.toString()))
                .collect(Collectors.joining(", "));
        return causes.isEmpty()
                ? List.of()
                : List.of(Messages.text(
                        "DiffReport.because",
                        causes.size() > CAUSES
                                ? Messages.text("Overview.others", named, causes.size() - CAUSES)
                                : named));
    }
}
