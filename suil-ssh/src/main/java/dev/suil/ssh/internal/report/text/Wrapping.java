package dev.suil.ssh.internal.report.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fits text to a number of columns, by wrapping or truncating it. Colour codes have no width. */
public final class Wrapping {
    private static final String CUT = "…";
    private static final int TAB = 8;

    /**
     * Matches spaces and the next word. A duration counts as one word. So does a quoted command, so it can be copied.
     */
    private static final Pattern WORD_OR_COMMAND =
            Pattern.compile("\\G( *+)((?:'suil [^']*+'|\\([0-9][0-9. a-z]*s\\))[^ ]*+|[^ ]++)");

    private static final Pattern WORD = Pattern.compile("\\G( *+)([^ ]++)");

    /** Matches the start of a truncated word. A longer fragment is kept, or too much of the line would be lost. */
    private static final Pattern LAST_LETTERS = Pattern.compile("(?<=\\P{L})\\p{L}{1,15}$");

    private Wrapping() {}

    /** The columns that {@code line} takes. It must not contain line breaks or tabs. */
    public static int width(String line) {
        return DisplayWidth.of(line);
    }

    /** Wraps each line of {@code text} at spaces, and indents the continuation lines. */
    public static String indented(String text, int width) {
        if (width == Integer.MAX_VALUE) {
            return text;
        }
        List<String> lines = new ArrayList<>();
        for (String line : text.split("\n", -1)) {
            lines.addAll(wrap(line, width, margin(DisplayWidth.withoutColours(line), width)));
        }
        return String.join("\n", lines);
    }

    /**
     * The prefix for continuation lines. A row continues under its last column if there is room, and quoted output
     * keeps its vertical bar.
     */
    private static String margin(String line, int width) {
        int indent = line.length() - line.stripLeading().length();
        if (line.startsWith("| ", indent)) {
            return line.substring(0, indent + 2);
        }
        int gap = line.lastIndexOf("  ");
        return " ".repeat(gap > indent && gap < width / 2 ? gap + 2 : Math.min(indent + 2, width / 2));
    }

    /** Breaks {@code text} at spaces. A word that is wider than {@code width} stays whole, on a line of its own. */
    public static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        for (String line : text.split("\n", -1)) {
            lines.addAll(wrap(line, width, ""));
        }
        return lines;
    }

    private static List<String> wrap(String line, int width, String margin) {
        if (DisplayWidth.of(line) <= width) {
            return List.of(line);
        }
        List<String> lines = new ArrayList<>();
        StringBuilder current = new StringBuilder();
        int used = 0;
        for (String spaced : words(line, width - margin.length())) {
            String word = spaced;
            if (used > 0 && used + DisplayWidth.of(word) > width) {
                lines.add(current.toString());
                current.setLength(0);
                used = 0;
                word = margin + word.stripLeading();
            }
            current.append(word);
            used += DisplayWidth.of(word);
        }
        // Keep the trailing space of a prompt.
        lines.add(current + (line.endsWith(" ") && used < width ? " " : ""));
        return lines;
    }

    private static List<String> words(String line, int room) {
        return WORD_OR_COMMAND
                .matcher(line)
                .results()
                .flatMap(found -> DisplayWidth.of(found.group(2)) <= room
                        ? Stream.of(found)
                        : WORD.matcher(found.group()).results())
                .map(found -> found.group())
                .toList();
    }

    /**
     * Truncates {@code line} to {@code width} columns. If it is longer, it ends with an ellipsis after a whole word.
     */
    public static String cut(String line, int width) {
        if (fitting(line, width) == line.length()) {
            return line;
        }
        String start = line.substring(0, fitting(line, width - 1));
        boolean inWord = Character.isLetter(line.codePointAt(start.length()));
        return (inWord ? LAST_LETTERS.matcher(start).replaceFirst("") : start) + CUT;
    }

    /** The number of characters of {@code text} that fit; at least one. */
    private static int fitting(String text, int width) {
        int used = 0;
        int at = 0;
        while (at < text.length()) {
            int point = text.codePointAt(at);
            used += point == '\t' ? TAB - used % TAB : DisplayWidth.of(point);
            if (used > width) {
                return Math.max(at, Character.charCount(text.codePointAt(0)));
            }
            at += Character.charCount(point);
        }
        return at;
    }
}
