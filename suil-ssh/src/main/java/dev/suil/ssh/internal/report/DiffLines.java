package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.internal.text.Wrapping;
import dev.suil.ssh.report.Diffs;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows and counts the lines of unified diffs. */
final class DiffLines {

    static final int SHORT_LINES = 24;

    private static final int SAMPLE_LINES = 5;

    private DiffLines() {}

    /** Formats the visible part of a diff. */
    static String of(String diff, int indent, Layout layout, Colours colours) {
        if (layout.diffs() == Diffs.NONE) {
            return "";
        }
        List<String> lines = diff.lines().toList();
        // If the diff is only one line over the limit, show it all. A note about hidden lines would take a line too.
        int shown = layout.diffs() == Diffs.FULL || lines.size() <= SHORT_LINES + 1 ? lines.size() : SHORT_LINES;
        StringBuilder text = new StringBuilder();
        String margin = " ".repeat(indent);
        for (String line : lines.subList(0, shown)) {
            String fitting =
                    layout.diffs() == Diffs.FULL ? line : Wrapping.cut(line, Math.max(20, layout.width() - indent));
            text.append(margin).append(colours.diffLine(fitting)).append('\n');
        }
        if (shown < lines.size()) {
            text.append(margin)
                    .append(colours.faint(Messages.text("Diffs.moreLines", lines.size() - shown)))
                    .append('\n');
        }
        return text.toString();
    }

    /** Whether a diff is too long to be read in passing: a file that is written anew, or many joined settings. */
    static boolean isBulk(String diff) {
        return diff.lines().count() > (diff.startsWith("@@\n") ? SAMPLE_LINES + 2 : 2 * SHORT_LINES);
    }

    /** Like {@link #of}, but shows only the first changed lines that are no comments. */
    static String sample(String diff, int indent, Layout layout, Colours colours) {
        List<String> shown = diff.lines()
                .filter(line -> line.matches("[-+]\\s*[^#\\s].*"))
                .limit(SAMPLE_LINES)
                .toList();
        String more = Messages.text("Diffs.moreLines", diff.lines().count() - shown.size());
        return layout.diffs() == Diffs.NONE
                ? ""
                : of(String.join("\n", shown), indent, layout, colours) + " ".repeat(indent) + colours.faint(more)
                        + "\n";
    }

    /** The diffs of {@code changes} that contain lines. For some contents, the diff is only a note about the size. */
    static List<String> among(List<ShownChange> changes) {
        List<String> diffs = new ArrayList<>();
        for (ShownChange change : changes) {
            @Nullable String diff = change.secret() || change.diff() == null ? change.preview() : change.diff();
            if (diff != null && diff.startsWith("@@")) {
                diffs.add(diff);
            }
        }
        return diffs;
    }

    /**
     * The number of added and removed lines, such as {@code +6 -2 lines}. If the diff is only a note, its first line.
     */
    static String count(String diff) {
        if (!diff.startsWith("@@")) {
            return diff.lines().findFirst().orElse("differs");
        }
        long added = diff.lines().filter(line -> line.startsWith("+")).count();
        long removed = diff.lines().filter(line -> line.startsWith("-")).count();
        return (added == 0 ? "" : "+" + added)
                + (added > 0 && removed > 0 ? " " : "")
                + (removed == 0 ? "" : "-" + removed)
                + (added + removed == 1 ? " line" : " lines")
                + note(diff);
    }

    /** The note about line ends and byte order marks that follows the first range, after a comma; else empty. */
    private static String note(String diff) {
        String first = diff.lines().findFirst().orElse("");
        int end = first.indexOf(" @@ ");
        return end < 0 ? "" : ", " + first.substring(end + " @@ ".length());
    }
}
