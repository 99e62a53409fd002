package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How much of a diff to show. */
public enum Diffs {
    /** All lines. */
    FULL,
    /** The first lines, each truncated to the terminal width. */
    SHORT,
    /** Only the number of added and removed lines. */
    NONE;

    /** The valid values for the option: {@code full|short|none}. */
    public static final String WORDS = "full|short|none";

    static final int SHORT_LINES = 24;

    private static final int SAMPLE_LINES = 5;

    /** The constant for {@code word}; empty if the word is not valid. */
    public static Optional<Diffs> named(String word) {
        return List.of(WORDS.split("\\|")).contains(word)
                ? Optional.of(valueOf(word.toUpperCase(Locale.ROOT)))
                : Optional.empty();
    }

    /**
     * Formats the visible part of a unified diff.
     *
     * @param width the available columns
     */
    String of(String diff, int indent, int width, Colours colours) {
        if (this == NONE) {
            return "";
        }
        List<String> lines = diff.lines().toList();
        // If the diff is only one line over the limit, show it all. A note about hidden lines would take a line too.
        int shown = this == FULL || lines.size() <= SHORT_LINES + 1 ? lines.size() : SHORT_LINES;
        StringBuilder text = new StringBuilder();
        String margin = " ".repeat(indent);
        for (String line : lines.subList(0, shown)) {
            String fitting = this == FULL ? line : Wrapping.cut(line, Math.max(20, width - indent));
            text.append(margin).append(painted(fitting, colours)).append('\n');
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
    String sample(String diff, int indent, int width, Colours colours) {
        List<String> shown = diff.lines()
                .filter(line -> line.matches("[-+]\\s*[^#\\s].*"))
                .limit(SAMPLE_LINES)
                .toList();
        String more = Messages.text("Diffs.moreLines", diff.lines().count() - shown.size());
        return this == NONE
                ? ""
                : of(String.join("\n", shown), indent, width, colours) + " ".repeat(indent) + colours.faint(more)
                        + "\n";
    }

    /** The diffs of {@code changes} that contain lines. For some contents, the diff is only a note about the size. */
    static List<String> among(List<ShownChange> changes) {
        List<String> diffs = new ArrayList<>();
        for (ShownChange change : changes) {
            @Nullable String diff = change.diff();
            if (diff != null && !change.secret() && diff.startsWith("@@")) {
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

    static String painted(String line, Colours colours) {
        if (line.startsWith("+")) {
            return colours.added(line);
        } else if (line.startsWith("-")) {
            return colours.removed(line);
        }
        return line.startsWith("@@") ? colours.faint(line) : line;
    }
}
