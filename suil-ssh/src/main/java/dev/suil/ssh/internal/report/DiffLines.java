package dev.suil.ssh.internal.report;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Counts and shortens unified diffs. */
final class DiffLines {

    /** Longer diffs lose their unchanged lines, and then their end. */
    static final int SHORT_LINES = 40;

    /** The unchanged lines that a short diff keeps on each side of a change. */
    private static final int CONTEXT = 2;

    private static final String GAP = "...";

    private DiffLines() {}

    /** The unified diff of a change, or the declared lines in place of one; empty if it has no lines. */
    static Optional<String> of(ChangeRow change) {
        return Optional.ofNullable(change.secret() || change.diff() == null ? change.preview() : change.diff())
                .filter(DiffLines::hasLines)
                .map(ContentDiff::withoutLoneCr);
    }

    /** For some contents, the diff is only a note about the size. */
    static boolean hasLines(String diff) {
        return diff.startsWith("@@");
    }

    /** The added and removed lines, with their signs. */
    static List<String> changed(String diff) {
        return diff.lines().filter(DiffLines::isChanged).toList();
    }

    /** The lines with this sign, without it. */
    static List<String> signed(String diff, char sign) {
        return ContentDiff.withoutLoneCr(diff)
                .lines()
                .filter(line -> !line.isEmpty() && line.charAt(0) == sign)
                .map(line -> line.substring(1))
                .toList();
    }

    /** Whether it creates a script. */
    static boolean isScript(String diff) {
        return diff.startsWith("@@ -0,0 ") && diff.startsWith("+#!", diff.indexOf('\n') + 1);
    }

    static boolean isChanged(String line) {
        return line.startsWith("+") || line.startsWith("-");
    }

    /** The lines that a reader needs to follow the change, with a note if they are not all. */
    static List<String> shortened(String diff) {
        List<String> all = diff.lines().toList();
        List<String> lines = near(all, CONTEXT);
        lines = lines.size() > SHORT_LINES ? near(all, 0) : lines;
        // A note about one hidden line would take a line too.
        if (lines.size() <= SHORT_LINES + 1) {
            return lines;
        }
        // What a file becomes says more than what it was.
        long room = Math.max(
                SHORT_LINES / 4,
                SHORT_LINES
                        - lines.stream().filter(line -> line.startsWith("+")).count());
        List<String> first = new ArrayList<>();
        for (String line : lines) {
            if (first.size() < SHORT_LINES && (!line.startsWith("-") || room-- > 0)) {
                first.add(line);
            }
        }
        first.add(Messages.text("Diffs.moreLines", lines.size() - first.size()));
        return first;
    }

    private static List<String> near(List<String> all, int context) {
        List<String> lines = new ArrayList<>();
        boolean gap = false;
        for (int i = 0; i < all.size(); i++) {
            String line = all.get(i);
            boolean near = all.subList(Math.max(0, i - context), Math.min(all.size(), i + context + 1)).stream()
                    .anyMatch(DiffLines::isChanged);
            if (line.startsWith("@@") || !near && !line.startsWith("\\")) {
                gap = context > 0 && !lines.isEmpty();
            } else if (!line.isBlank()) {
                lines.addAll(gap ? List.of(GAP, line) : List.of(line));
                gap = false;
            }
        }
        // A diff of a secret can have only unchanged lines.
        return lines.isEmpty() && context > 0 ? all.subList(1, all.size()) : lines;
    }

    /** The number of added and removed lines, such as {@code +6 -2 lines}. If the diff is only a note, its first line. */
    static String count(String diff) {
        if (!diff.startsWith("@@")) {
            return diff.lines().findFirst().orElse("differs");
        }
        int added = 0;
        int removed = 0;
        for (int end = diff.indexOf('\n'); end >= 0; end = diff.indexOf('\n', end + 1)) {
            added += diff.startsWith("+", end + 1) ? 1 : 0;
            removed += diff.startsWith("-", end + 1) ? 1 : 0;
        }
        if (added + removed == 0 && !note(diff).isEmpty()) {
            return note(diff).substring(", ".length());
        }
        return (added == 0 ? "" : "+" + added)
                + (added > 0 && removed > 0 ? " " : "")
                + (removed == 0 ? "" : "-" + removed)
                + (added + removed == 1 ? " line" : " lines")
                + note(diff);
    }

    /** Like {@link #count}, without the sign if all lines are new. */
    static String countOfNew(String diff) {
        return hasLines(diff) && signed(diff, '-').isEmpty() ? count(diff).replaceFirst("^\\+", "") : count(diff);
    }

    /** The note about line ends, byte order marks and hidden lines that follows the first range, after a comma; else empty. */
    static String note(String diff) {
        String first = diff.lines().findFirst().orElse("");
        int end = first.indexOf(" @@ ");
        return end < 0 ? "" : ", " + first.substring(end + " @@ ".length());
    }
}
