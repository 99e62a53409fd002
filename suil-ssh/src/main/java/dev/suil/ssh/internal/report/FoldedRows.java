package dev.suil.ssh.internal.report;

import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.AccessFiles;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.report.Diffs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows the many rows of a loop or a folder as one example of each kind of change, with a note that counts the others.
 * Removals are never folded, and neither are rows with different owners, groups, modes or other attributes.
 */
final class FoldedRows {

    /** Fewer rows with one change stay as they are. */
    private static final int SAME = 8;

    /** Fewer rows with different content stay as they are. */
    static final int DIFFERENT = 20;

    /** The same for rows without a place, which can come from many items. */
    private static final int UNRELATED = 100;

    private static final int KINDS = 3;
    private static final int EXAMPLES = 2;

    /** Each member of a loop is expected to have its own. */
    private static final Set<String> INDIVIDUAL = Set.of("uid", "gid", "comment", "target");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** What the contents of folded rows share, from most to least. */
    private enum Likeness {
        ALL_BUT_NAMES,
        ALL_BUT_NUMBERS,
        LENGTH,
        NOTHING;

        String key(ChangeRow row) {
            return switch (this) {
                case ALL_BUT_NAMES ->
                    withoutName(row, row.text() + changedLines(row.diffs()).collect(Collectors.joining("\n")));
                case ALL_BUT_NUMBERS -> NUMBER.matcher(ALL_BUT_NAMES.key(row)).replaceAll("0");
                case LENGTH ->
                    row.diffs().stream().map(DiffLines::count).toList().toString();
                case NOTHING -> "";
            };
        }
    }

    /** What is shown in place of a folded row: the example, or nothing. */
    private final IdentityHashMap<ChangeRow, List<ChangeRow>> shown = new IdentityHashMap<>();

    /** The items of which the content of a new file is shown. One such example is enough if all files differ. */
    private final Set<String> sampled = new HashSet<>();

    private FoldedRows() {}

    /** The {@link ChangeRow#kind} of these changes; null if they remove something. */
    static @Nullable String kind(String subject, List<ShownChange> changes) {
        List<String> diffs = DiffLines.among(changes);
        if (subject.startsWith(Removing.TYPE + " ")
                || changes.stream().anyMatch(change -> "absent".equals(change.to()) || "purged".equals(change.to()))
                || (!subject.startsWith("file ")
                        && !diffs.isEmpty()
                        && changedLines(diffs).noneMatch(line -> line.startsWith("+")))) {
            return null;
        }
        return changes.stream()
                .map(change -> INDIVIDUAL.contains(change.what()) && !"0".equals(change.to())
                        ? change.what()
                        : change.what() + " " + change.from() + " " + change.to() + " " + change.secret())
                .collect(Collectors.joining("\n"));
    }

    static List<ChangeRow> of(List<ChangeRow> rows, Layout layout) {
        if (layout.diffs() == Diffs.FULL || rows.size() < SAME) {
            return rows;
        }
        FoldedRows folded = new FoldedRows();
        for (List<ChangeRow> item : groups(
                rows.stream().filter(row -> row.kind() != null).toList(),
                row -> List.of(row.module(), row.place(), row.type()))) {
            List<ChangeRow> rest = new ArrayList<>();
            for (List<ChangeRow> same : groups(item, row -> String.valueOf(row.kind()))) {
                if (same.size() < SAME) {
                    rest.addAll(same);
                } else {
                    folded.split(same);
                }
            }
            // Such as folders that each belong to the user in their name.
            groups(rest, row -> withoutName(row, String.valueOf(row.kind()))).forEach(folded::split);
        }
        return rows.stream()
                .flatMap(row -> folded.shown.getOrDefault(row, List.of(row)).stream())
                .toList();
    }

    /** Finds the closest likeness that leaves few kinds. The exceptions to a majority are sorted on their own. */
    private void split(List<ChangeRow> rows) {
        String leftOut = Messages.text("ShownChanges.leftOut");
        if (rows.size() >= UNRELATED
                && isNewFile(rows.get(0))
                && rows.get(rows.size() - 1).text().contains(leftOut)) {
            fold(rows, Likeness.NOTHING);
            return;
        }
        for (Likeness likeness : Likeness.values()) {
            int fewest = likeness == Likeness.ALL_BUT_NAMES
                    ? SAME
                    : likeness == Likeness.ALL_BUT_NUMBERS
                                    || rows.get(0).place().contains(":")
                            ? DIFFERENT
                            : UNRELATED;
            if (rows.size() < fewest
                    || likeness != Likeness.ALL_BUT_NAMES
                            && AccessFiles.grants(rows.get(0).name().split(": ", 2)[0])) {
                return;
            }
            List<List<ChangeRow>> kinds = groups(rows, likeness::key);
            List<ChangeRow> largest = Collections.max(kinds, Comparator.comparingInt(List::size));
            if (largest.size() >= SAME && largest.size() * KINDS >= rows.size() && !leavesPages(kinds, largest)) {
                fold(largest, likeness);
                split(rows.stream().filter(row -> !shown.containsKey(row)).toList());
                return;
            }
        }
    }

    /** Whether the exceptions are new files that fill pages. Such files have nothing in common but their folder. */
    private static boolean leavesPages(List<List<ChangeRow>> kinds, List<ChangeRow> largest) {
        List<ChangeRow> others = kinds.stream()
                .filter(kind -> !kind.equals(largest))
                .flatMap(List::stream)
                .toList();
        return others.size() > EXAMPLES
                && isNewFile(largest.get(0))
                && others.stream()
                        .flatMap(row -> changedLines(row.diffs()))
                        .skip(DIFFERENT)
                        .findAny()
                        .isPresent();
    }

    private static boolean isNewFile(ChangeRow row) {
        return String.valueOf(row.kind()).startsWith("type absent file");
    }

    private void fold(List<ChangeRow> rows, Likeness likeness) {
        ChangeRow first = rows.get(0);
        List<ChangeRow> others = rows.subList(1, rows.size());
        // The name of a user or a command is the change itself.
        boolean few = (first.name().startsWith("/") && !first.type().equals("command"))
                || (first.name().contains(" ")
                        && groups(rows, row -> NUMBER.matcher(row.name()).replaceAll("0"))
                                        .size()
                                == 1);
        String names = others.stream()
                .limit(few ? EXAMPLES : others.size())
                .map(ChangeRow::name)
                .collect(Collectors.joining(", ", "", few ? ", ..." : ""));
        String count = Messages.count(others.size(), first.type());
        List<String> notes = new ArrayList<>(first.notes());
        boolean compared = Stream.of(
                        Messages.text("ShownChanges.leftOut"), Messages.text("PlannedChange.secretDiffers", ""))
                .noneMatch(rows.get(rows.size() - 1).text()::contains);
        notes.add(
                !compared
                        ? Messages.text("FoldedRows.unknown", count, names)
                        : likeness == Likeness.ALL_BUT_NAMES
                                ? Messages.text("FoldedRows.same", count, names)
                                : Messages.text("FoldedRows.different", count, names));
        others.forEach(row -> shown.put(row, List.of()));
        boolean again = isNewFile(first) && !sampled.add(first.place()) && likeness.compareTo(Likeness.LENGTH) >= 0;
        shown.put(first, List.of((again ? first.withoutDiffs() : first).withNotes(notes)));
    }

    private static List<List<ChangeRow>> groups(List<ChangeRow> rows, Function<ChangeRow, Object> key) {
        return List.copyOf(rows.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static Stream<String> changedLines(List<String> diffs) {
        return diffs.stream().flatMap(String::lines).filter(line -> line.startsWith("+") || line.startsWith("-"));
    }

    /** Replaces the words of the row's name. A bare number stays, and so does the text after the path of an edit. */
    private static String withoutName(ChangeRow row, String text) {
        List<String> own = WORD.matcher(row.name().split(": ", 2)[0])
                .results()
                .map(MatchResult::group)
                .filter(word -> !NUMBER.matcher(word).matches())
                .toList();
        return WORD.matcher(text)
                .replaceAll(word -> own.contains(word.group()) ? "<" + own.indexOf(word.group()) + ">" : word.group());
    }
}
