package dev.suil.internal.types.base;

import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The lines of a text file, without their line endings. Each character is one byte, so any encoding is preserved.
 *
 * @param end the line ending: CRLF if all lines of the file end with it, otherwise LF
 */
public record TextLines(List<String> lines, String end) {

    /** The lines of {@code bytes}; the last one need not end with a line break. */
    public static TextLines of(Bytes bytes) {
        String text = new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
        String end = text.contains("\r\n") && !text.replace("\r\n", "").contains("\n") ? "\r\n" : "\n";
        List<String> lines = new ArrayList<>(List.of(text.split(end, -1)));
        int last = lines.size() - 1;
        if (lines.get(last).isEmpty()) {
            lines.remove(last);
        } else if (end.equals("\r\n")) {
            lines.set(last, lines.get(last).replaceFirst("\r\\z", ""));
        }
        return new TextLines(lines, end);
    }

    /** Converts {@code text} to a string with one character per byte. */
    public static String bytesOf(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** All lines, each with its line ending. */
    public Bytes bytes() {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line).append(end));
        return Bytes.of(text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /** The lines, without line breaks. */
    public List<String> all() {
        return List.copyOf(lines);
    }

    public int size() {
        return lines.size();
    }

    /** The position of the first {@code wanted} line, from {@code start} on; -1 if there is none. */
    public int first(int start, Predicate<String> wanted) {
        for (int i = start; i < lines.size(); i++) {
            if (wanted.test(lines.get(i))) {
                return i;
            }
        }
        return -1;
    }

    /** The position of the last {@code wanted} line; -1 if there is none. */
    public int last(Predicate<String> wanted) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (wanted.test(lines.get(i))) {
                return i;
            }
        }
        return -1;
    }

    /** The number of {@code wanted} lines. */
    public int count(Predicate<String> wanted) {
        return (int) lines.stream().filter(wanted).count();
    }

    /** A copy without the {@code unwanted} lines. */
    public TextLines without(Predicate<String> unwanted) {
        return new TextLines(lines.stream().filter(unwanted.negate()).toList(), end);
    }

    /** Returns a copy with {@code put} in place of the lines from {@code from} up to, but not including, {@code to}. */
    public TextLines replace(int from, int to, List<String> put) {
        List<String> changed = new ArrayList<>(lines.subList(0, from));
        changed.addAll(put);
        changed.addAll(lines.subList(to, lines.size()));
        return new TextLines(changed, end);
    }
}
