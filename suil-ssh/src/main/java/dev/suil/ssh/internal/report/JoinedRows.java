package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Joins the rows of a module that say the same of many things: settings in one file, or packages. */
final class JoinedRows {

    /** Fewer rows stay as they are. */
    private static final int FEWEST = 3;

    private static final Set<String> EDITS = Set.of("line", "block", "replace");

    private JoinedRows() {}

    static List<ChangeRow> of(List<ChangeRow> rows, Layout layout) {
        return of(rows, layout, true);
    }

    /** Leaves the rows with diffs alone, because joining them drops their other fields. */
    static List<ChangeRow> withoutLoss(List<ChangeRow> rows, Layout layout) {
        return of(rows, layout, false);
    }

    private static List<ChangeRow> of(List<ChangeRow> rows, Layout layout, boolean diffs) {
        Map<Object, List<ChangeRow>> groups = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            // A long diff is cut, which must not hide a removal.
            boolean joins =
                    (diffs && rows.get(i).kind() != null) || rows.get(i).diffs().isEmpty();
            groups.computeIfAbsent(joins ? key(rows.get(i), layout).orElse(i) : i, key -> new ArrayList<>())
                    .add(rows.get(i));
        }
        Set<ChangeRow> later = Collections.newSetFromMap(new IdentityHashMap<>());
        IdentityHashMap<ChangeRow, ChangeRow> first = new IdentityHashMap<>();
        for (List<ChangeRow> group : groups.values()) {
            if (group.size() >= (file(group.get(0)).isPresent() ? FEWEST : 2)) {
                later.addAll(group.subList(1, group.size()));
                first.put(group.get(0), joined(group));
            }
        }
        return rows.stream()
                .filter(row -> !later.contains(row))
                .map(row -> first.getOrDefault(row, row))
                .toList();
    }

    private static Optional<Object> key(ChangeRow row, Layout layout) {
        Optional<String> file = file(row);
        if (file.isPresent()) {
            return Optional.of(Arrays.asList(row.module(), file.get(), row.notes(), row.title()));
        }
        return row.diffs().isEmpty()
                        && layout.isBrief(row.module())
                        && !row.name().contains("\n")
                ? Optional.of(Arrays.asList(row.module(), row.type(), row.text(), row.notes(), row.title()))
                : Optional.empty();
    }

    /** Says where a setting is, if the row has its diff. */
    private static Optional<String> file(ChangeRow row) {
        if (row.diffs().size() != 1) {
            return Optional.empty();
        }
        return row.type().equals("sysctl")
                ? Optional.of("sysctl")
                : EDITS.contains(row.type()) ? Optional.of(row.name().split(": ", 2)[0]) : Optional.empty();
    }

    private static ChangeRow joined(List<ChangeRow> rows) {
        ChangeRow first = rows.get(0);
        Optional<String> file = file(first);
        if (file.isEmpty()) {
            String names = rows.stream().map(ChangeRow::name).collect(Collectors.joining(", "));
            // Whether a command is needed is a question for the apply, not for the reader.
            boolean counted = first.type().equals("command")
                    && first.text().equals(Messages.text("PlanTable.undecided"))
                    && rows.size() > FEWEST;
            return new ChangeRow(
                    first.module(),
                    counted ? Messages.count(rows.size(), "command") : first.type() + " " + names,
                    first.text(),
                    List.of(),
                    first.notes(),
                    "",
                    first.title(),
                    null);
        }
        // Each diff starts from the result of the one before, so only their changed lines fit together.
        String diff = rows.stream()
                .flatMap(row -> row.diffs().get(0).lines())
                .filter(line -> line.startsWith("+") || line.startsWith("-"))
                .collect(Collectors.joining("\n", "@@\n", "\n"));
        String subject = file.get().equals("sysctl")
                ? Messages.text("JoinedRows.sysctls", rows.size())
                : Messages.text("JoinedRows.edits", file.get(), rows.size());
        return new ChangeRow(
                first.module(),
                subject,
                "content: " + DiffLines.count(diff),
                List.of(diff),
                first.notes(),
                "",
                first.title(),
                null);
    }
}
