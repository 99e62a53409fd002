package dev.suil.ssh.internal.report;

import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.report.text.Wrapping;
import dev.suil.ssh.report.Diffs;
import java.util.List;
import java.util.function.UnaryOperator;

/** A report for a terminal or a log. */
public record ReportText(Layout layout, Colours colours) {

    /** Where the text beside a row starts, if the row is shorter. */
    private static final int ASIDE = 58;

    /** Even a wide screen gets no longer rows if their parts can go below. */
    private static final int WIDEST = 120;

    public String of(ChangeReport report) {
        StringBuilder text = new StringBuilder();
        report.blocks().forEach(block -> text.append(of(block)).append('\n'));
        text.append(line(0, report.title()));
        report.facts().forEach(fact -> text.append(line(0, colours.faint(fact))));
        return text.toString();
    }

    public String of(Block block) {
        StringBuilder text = new StringBuilder();
        String heading = block.kind().isDanger() ? colours.failed(block.heading()) : colours.heading(block.heading());
        int indent = block.heading().isEmpty() ? 0 : 2;
        if (indent > 0) {
            text.append(beside(0, block.text().isEmpty() ? heading : heading + " " + block.text(), block.aside()));
        }
        for (Group group : block.groups()) {
            boolean headed = !group.module().isEmpty();
            text.append(headed ? beside(indent, colours.heading(group.module()), group.aside()) : "");
            group.rows().forEach(row -> add(row, headed ? indent + 2 : indent, text));
        }
        return text.toString();
    }

    private void add(Row row, int indent, StringBuilder text) {
        String subject = row.mark().paint(row.mark().before(row.subject()), colours);
        String whole = row.parts().isEmpty() ? subject : subject + "  " + row.text();
        int width = indent + Wrapping.width(whole);
        int room = layout.width() - (row.aside().isEmpty() ? 0 : Wrapping.width(row.aside()) + 2);
        boolean fits = row.parts().size() < 2 && row.aside().isEmpty()
                || width <= (row.parts().size() < 2 ? room : Math.min(room, WIDEST));
        text.append(beside(indent, fits ? whole : subject, row.aside()));
        if (!fits && !row.parts().isEmpty()) {
            boolean together = indent + 4 + Wrapping.width(row.text()) <= Math.min(layout.width(), WIDEST);
            (together ? List.of(row.text()) : row.parts()).forEach(part -> text.append(line(indent + 4, part)));
        }
        row.diffs().forEach(diff -> addDiff(diff, indent + 2, text));
        row.notes().forEach(note -> text.append(line(indent + 2, note)));
    }

    private void addDiff(Row.Diff diff, int indent, StringBuilder text) {
        boolean full = layout.diffs() == Diffs.FULL;
        int room = Math.max(20, layout.width() - indent - 2);
        text.append(diff.heading().isEmpty() ? "" : line(indent, diff.heading()));
        List<String> lines = (full ? diff.text().lines().toList() : DiffLines.shortened(diff.text()))
                .stream()
                        .map(line -> full || DiffLines.isChanged(line) ? line : Wrapping.cut(line, room))
                        .toList();
        for (MarkedLine line : colours.on() ? MarkedLine.of(lines) : MarkedLine.plain(lines)) {
            UnaryOperator<String> paint = !DiffLines.isChanged(line.text())
                    ? colours::faint
                    : line.text().startsWith("+") ? colours::added : colours::removed;
            int done = 0;
            // The end of a changed line can be the change, so it goes on below.
            for (String piece : Wrapping.wrap(line.text(), room)) {
                int start = line.text().indexOf(piece.stripTrailing(), done);
                text.append(" ".repeat(done == 0 ? indent : indent + 2));
                done = start + (line.text().startsWith(piece, start) ? piece : piece.stripTrailing()).length();
                text.append(line.format(start, done, paint, word -> paint.apply(colours.highlighted(word))))
                        .append('\n');
            }
        }
    }

    /** A line with faint text at its right, or below it if there is no room. */
    private String beside(int indent, String text, String aside) {
        int used = indent + Wrapping.width(text);
        int start = Math.max(used + 2, Math.min(ASIDE, layout.width() - Wrapping.width(aside)));
        if (aside.isEmpty()) {
            return line(indent, text);
        }
        return (long) start + Wrapping.width(aside) <= layout.width()
                ? " ".repeat(indent) + text + " ".repeat(start - used) + colours.faint(aside) + "\n"
                : line(indent, text) + line(indent + 4, colours.faint(aside));
    }

    private String line(int indent, String text) {
        return Wrapping.indented(" ".repeat(indent) + text, layout.width()) + "\n";
    }
}
