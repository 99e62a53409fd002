package dev.suil.ssh.internal.report;

import dev.suil.plan.Titles;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.internal.text.Table;
import dev.suil.ssh.internal.text.Wrapping;
import java.util.ArrayList;
import java.util.List;

/** Rows of changes as a table for a terminal, each with its diffs below. */
record ChangeTable(Layout layout, Colours colours) {

    private static final int INDENT = 2;

    /** @param alwaysPlaces whether to show where each is declared even if the table must wrap */
    String of(List<ChangeRow> rows, boolean alwaysPlaces) {
        Table withPlaces = table(rows, true);
        return (alwaysPlaces || withPlaces.fits() ? withPlaces : table(rows, false)).toString();
    }

    private Table table(List<ChangeRow> rows, boolean places) {
        Table table = new Table(layout.width(), INDENT)
                .column(colours::faint)
                .wrapping(colours::heading)
                .wrapping(text -> text);
        if (places) {
            table.wrapping(colours::faint);
        }
        String module = "";
        for (ChangeRow row : rows) {
            // On its own line, a title does not push the changes out of a narrow terminal.
            String subject = row.subject() + (row.title() == null ? "" : "\n" + Titles.quoted(row.title()));
            List<String> cells =
                    new ArrayList<>(List.of(row.module().equals(module) ? "" : row.module(), subject, row.text()));
            if (places && !row.place().isEmpty()) {
                cells.add(row.place());
            }
            module = row.module();
            table.row(cells.toArray(String[]::new));
            StringBuilder below = new StringBuilder();
            for (String diff : row.diffs()) {
                below.append(
                        layout.isBrief(row.module()) && DiffLines.isBulk(diff)
                                ? DiffLines.sample(diff, 2 * INDENT, layout, colours)
                                : DiffLines.of(diff, 2 * INDENT, layout, colours));
            }
            row.notes()
                    .forEach(note -> below.append(Wrapping.indented(" ".repeat(2 * INDENT) + note, layout.width()))
                            .append('\n'));
            table.below(below.toString());
        }
        return table;
    }
}
