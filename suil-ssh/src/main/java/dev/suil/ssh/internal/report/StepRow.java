package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary.Trait;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Titles;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.report.Diffs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Words one step. */
final class StepRow {

    private static final int NAMED = 3;

    private StepRow() {}

    static Row of(ReportedStep step, Layout layout) {
        List<String> parts = new ArrayList<>(step.remarks());
        Optional.ofNullable(step.caveat()).ifPresent(caveat -> parts.add(caveat.toString()));
        List<Row.Diff> diffs = new ArrayList<>();
        List<String> paths = new ArrayList<>();
        boolean several = step.diffs().size() > 1;
        for (ChangeRow whole : shown(step, layout)) {
            ChangeRow change = layout.diffs() == Diffs.FULL ? whole.unfolded() : LongLines.of(whole);
            ListChange items = change.items();
            if (items != null && change.is(Trait.PATHS)) {
                List<String> all = items.added().isEmpty() ? items.removed() : items.added();
                parts.add(counted(step, change.what(), all, layout));
                if (!layout.folds()) {
                    all.forEach(path -> paths.add(change.what() + ": " + path));
                }
                continue;
            } else if (change.is(Trait.GENERATED) && step.is(StepRole.FOLDER) && layout.folds()) {
                continue;
            }
            // The items of a list say more than its lines, unless they are long.
            Optional<String> lines = DiffLines.of(change)
                    .filter(any -> showsLines(step, change, layout))
                    .filter(any -> !layout.folds() || !isShortList(change));
            String diff = change.diff();
            boolean headed = several && diff != null;
            lines.ifPresent(
                    text -> diffs.add(new Row.Diff(headed ? change.what() + ": " + DiffLines.count(text) : "", text)));
            if (headed && lines.isPresent()) {
                continue;
            } else if (diff != null && lines.isPresent() && change.items() != null) {
                parts.add(change.what() + ": " + DiffLines.count(diff));
            } else if (diff == null
                    || lines.isEmpty()
                    || !change.what().equals("content")
                    || !DiffLines.note(diff).isEmpty()) {
                String source = change.is(Trait.COPY) && lines.isEmpty() ? change.preview() : null;
                parts.add(words(step, change) + (source == null ? "" : ", " + source));
            }
        }
        return new Row(
                step.mark(),
                Titles.beside(step.subject(), step.title()),
                parts,
                diffs,
                Stream.concat(paths.stream(), step.notes().stream()).toList(),
                place(step, layout));
    }

    /** Such as {@code 300 new}. A few paths are named too. */
    private static String counted(ReportedStep step, String what, List<String> paths, Layout layout) {
        String start = step.name() + "/";
        List<String> names = paths.stream()
                .map(path -> path.startsWith(start) ? path.substring(start.length()) : path)
                .toList();
        return layout.folds() && paths.size() <= NAMED
                ? Messages.text("StepRow.namedPaths", paths.size(), what, String.join(", ", names))
                : Messages.text("StepRow.paths", paths.size(), what);
    }

    /** The changes that say more than the mark and the name of the row. */
    static List<ChangeRow> shown(ReportedStep step, Layout layout) {
        return step.changes().stream()
                .filter(change -> !step.isIdle()
                        && (!change.is(Trait.IMPLIED) || DiffLines.of(change).isPresent()))
                .filter(change -> !layout.folds() || !change.is(Trait.BOOKKEEPING))
                .toList();
    }

    private static boolean isShortList(ChangeRow change) {
        ListChange items = change.items();
        // Lines beside a value, such as the options of a key, are more than its items.
        return items != null
                && change.to() == null
                && items.size() > 0
                && items.toString().length() < 200
                && !items.toString().contains("\n");
    }

    private static String words(ReportedStep step, ChangeRow change) {
        boolean isNew = step.kind() == RowMark.NEW
                || step.is(StepRole.VALUES)
                || change.from() == null
                        && change.diff() == null
                        && (step.kind() == RowMark.REMOVED || step.kind() == RowMark.RUNS);
        if (step.kind() == RowMark.CHANGED
                && step.caveat() != null
                && change.from() == null
                && change.to() != null
                && change.items() == null) {
            return change.what() + ": " + change.to(); // the old value was not read
        }
        return isNew || step.caveat() != null && change.is(Trait.UNREAD)
                ? ChangeWords.wanted(change)
                : ChangeWords.of(change);
    }

    static String place(ReportedStep step, Layout layout) {
        return layout.some(step.places().stream()
                .filter(place -> !layout.folds() || !place.startsWith("builtin:"))
                .toList());
    }

    private static boolean showsLines(ReportedStep step, ChangeRow change, Layout layout) {
        if (!layout.folds() || layout.diffs() == Diffs.NONE) {
            return layout.diffs() != Diffs.NONE;
        }
        boolean script = layout.isBrief(step.module())
                && step.kind() == RowMark.NEW
                && (step.name().endsWith(".sh")
                        || DiffLines.of(change).filter(DiffLines::isScript).isPresent());
        return !script && !change.is(Trait.COPY) && !change.is(Trait.GENERATED);
    }
}
