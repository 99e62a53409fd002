package dev.suil.internal.types.lines;

import dev.suil.internal.resolve.Lazy;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A file that is edited by lines. Its byte order mark and the ending of each line are not part of them, and are kept. */
public final class TextFile {

    private static final String ORDER_MARK = TextLines.bytesOf("\uFEFF");

    private final Bytes bytes;
    private final Lazy<Parsed> parsed;

    /** @param stored the lines with the carriage returns that only some of them have */
    private record Parsed(String mark, TextLines stored, TextLines lines, boolean regular) {}

    /** It is parsed once, when its lines are first needed. */
    public TextFile(Bytes bytes) {
        this.bytes = bytes;
        this.parsed = new Lazy<>(() -> parse(bytes));
    }

    private TextFile(Bytes bytes, Parsed parsed) {
        this.bytes = bytes;
        this.parsed = new Lazy<>(() -> parsed);
    }

    private static Parsed parse(Bytes bytes) {
        return parse(bytes, false, false);
    }

    private static Parsed parse(Bytes bytes, boolean showsMark, boolean showsReturns) {
        String text = new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
        String mark = !showsMark && text.startsWith(ORDER_MARK) ? ORDER_MARK : "";
        TextLines stored = TextLines.of(Bytes.of(text.substring(mark.length()).getBytes(StandardCharsets.ISO_8859_1)));
        TextLines lines = !showsReturns && stored.end().equals("\n") && text.contains("\r\n")
                ? new TextLines(stored.lines().stream().map(TextFile::bare).toList(), "\n")
                : stored;
        return new Parsed(
                mark, stored, lines, !text.startsWith(ORDER_MARK) && text.endsWith("\n") && stored.arePlain());
    }

    public Bytes bytes() {
        return bytes;
    }

    /** Whether it is nothing but lines of UTF-8 that all end alike. An edit of such a file looks only at the lines around it. */
    public boolean isRegular() {
        return parsed.get().regular();
    }

    private static String bare(String line) {
        return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
    }

    public TextLines lines() {
        return parsed.get().lines();
    }

    /** Whether it has no byte order mark, and one kind of line ending. */
    public boolean isPlain() {
        return parsed.get().mark().isEmpty() && lines().equals(parsed.get().stored());
    }

    /**
     * The same file, with more in its {@link #lines}.
     *
     * @param mark whether the first has the byte order mark
     * @param returns whether they have the carriage returns that only some lines end with
     */
    public TextFile showing(boolean mark, boolean returns) {
        return (!mark && !returns) || isPlain() ? this : new TextFile(bytes, parse(bytes, mark, returns));
    }

    /** The file with these lines in place of its own. */
    public TextFile with(TextLines edited) {
        if (isRegular() && edited.size() > 0 && edited.arePlain()) {
            return new TextFile(edited.bytes(), new Parsed("", edited, edited, true));
        }
        String mark = parsed.get().mark();
        TextLines all =
                lines().equals(parsed.get().stored()) ? edited : new TextLines(withEndings(edited.lines()), "\n");
        String text = new String(all.bytes().toArray(), StandardCharsets.ISO_8859_1);
        Bytes result = Bytes.of((text.startsWith(mark) ? text : mark + text).getBytes(StandardCharsets.ISO_8859_1));
        Parsed fresh = parse(result);
        return new TextFile(
                result,
                new Parsed(
                        fresh.mark(),
                        sharing(parsed.get().stored(), fresh.stored()),
                        sharing(lines(), fresh.lines()),
                        fresh.regular()));
    }

    /** Returns {@code fresh} with the unchanged lines of {@code old}, because a plan holds every version of the file. */
    private static TextLines sharing(TextLines old, TextLines fresh) {
        return old.end().equals(fresh.end()) ? old.editPart(0, old.size(), all -> fresh) : fresh;
    }

    /** Gives the lines that stay, or are replaced one by one, their carriage returns back. */
    private List<String> withEndings(List<String> edited) {
        List<String> old = lines().lines();
        TextLines stored = parsed.get().stored();
        int shift = edited.size() - old.size();
        int end = edited.size();
        List<String> result = new ArrayList<>(edited);
        for (; end > Math.max(0, shift) && edited.get(end - 1).equals(old.get(end - 1 - shift)); end--) {
            result.set(end - 1, stored.lines().get(end - 1 - shift));
        }
        Map<String, Deque<String>> forms = new HashMap<>();
        for (int at = 0; at < end - shift; at++) {
            forms.computeIfAbsent(old.get(at), any -> new ArrayDeque<>())
                    .add(stored.lines().get(at));
        }
        for (int at = 0; at < end; at++) {
            Deque<String> same = forms.get(edited.get(at));
            if (same != null && !same.isEmpty()) {
                result.set(at, same.remove());
            } else if (shift == 0 && !old.get(at).equals(stored.lines().get(at))) {
                result.set(at, bare(edited.get(at)) + "\r");
            }
        }
        return result;
    }
}
