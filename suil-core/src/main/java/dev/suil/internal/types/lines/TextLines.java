package dev.suil.internal.types.lines;

import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a text file, without their line endings. Each character is one byte, so any encoding is preserved.
 * Immutable: an edit copies only the {@link LineChunk}s that it changes.
 */
public final class TextLines {

    private static final int CHUNK = 64;

    private final List<LineChunk> chunks;

    /** The position of each chunk's first line, and then the number of lines. */
    private final int[] starts;

    private final String end;

    /** @param end the line ending: CRLF if all lines of the file end with it, otherwise LF */
    public TextLines(List<String> lines, String end) {
        this(end, chunks(lines, end));
    }

    private TextLines(String end, List<LineChunk> chunks) {
        this.end = end;
        this.chunks = chunks;
        this.starts = new int[chunks.size() + 1];
        for (int i = 0; i < chunks.size(); i++) {
            starts[i + 1] = starts[i] + chunks.get(i).lines.size();
        }
    }

    private static List<LineChunk> chunks(List<String> lines, String end) {
        List<LineChunk> chunks = new ArrayList<>();
        for (int from = 0, to; from < lines.size(); from = to) {
            to = lines.size() - from < CHUNK * 3 / 2 ? lines.size() : from + CHUNK;
            chunks.add(new LineChunk(lines.subList(from, to), end));
        }
        return chunks;
    }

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
        return Bytes.joining(chunks.stream().map(chunk -> chunk.bytes).toList());
    }

    /** A view of the lines. */
    public List<String> lines() {
        return new AbstractList<>() {
            @Override
            public String get(int index) {
                return line(Objects.checkIndex(index, size()));
            }

            @Override
            public int size() {
                return TextLines.this.size();
            }
        };
    }

    public String end() {
        return end;
    }

    public int size() {
        return starts[chunks.size()];
    }

    private String line(int position) {
        int chunk = chunkAt(position);
        return chunks.get(chunk).lines.get(position - starts[chunk]);
    }

    /** The end of the file belongs to the last chunk. */
    private int chunkAt(int position) {
        int found = Arrays.binarySearch(starts, 0, chunks.size(), position);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    /** @see LineChunk#plain */
    boolean arePlain() {
        return chunks.stream().allMatch(chunk -> chunk.plain);
    }

    private List<String> candidates(int chunk, Predicate<String> wanted) {
        return chunks.size() > 1
                        && wanted instanceof LineSearch search
                        && !chunks.get(chunk).mayContain(search.part())
                ? List.of()
                : chunks.get(chunk).lines;
    }

    /** The position of the first {@code wanted} line, from {@code start} on; -1 if there is none. */
    public int first(int start, Predicate<String> wanted) {
        for (int chunk = chunkAt(start); chunk < chunks.size(); chunk++) {
            List<String> lines = candidates(chunk, wanted);
            for (int i = Math.max(0, start - starts[chunk]); i < lines.size(); i++) {
                if (wanted.test(lines.get(i))) {
                    return starts[chunk] + i;
                }
            }
        }
        return -1;
    }

    /** The position of the last {@code wanted} line; -1 if there is none. */
    public int last(Predicate<String> wanted) {
        for (int chunk = chunks.size() - 1; chunk >= 0; chunk--) {
            List<String> lines = candidates(chunk, wanted);
            for (int i = lines.size() - 1; i >= 0; i--) {
                if (wanted.test(lines.get(i))) {
                    return starts[chunk] + i;
                }
            }
        }
        return -1;
    }

    /** The positions of the {@code wanted} lines, in order. */
    public IntStream positions(Predicate<String> wanted) {
        return IntStream.iterate(first(0, wanted), at -> at >= 0, at -> first(at + 1, wanted));
    }

    /** The number of {@code wanted} lines. */
    public int count(Predicate<String> wanted) {
        return (int) positions(wanted).count();
    }

    /** The lines with this {@link AccessFiles#mark}, in order. */
    public List<String> marked(String mark) {
        List<String> found = new ArrayList<>();
        for (LineChunk chunk : chunks) {
            List<String> own = chunk.marked(mark);
            if (!own.isEmpty()) {
                found.addAll(own);
            }
        }
        return found;
    }

    /** A copy without the {@code unwanted} lines. */
    public TextLines without(Predicate<String> unwanted) {
        return replaceEach(unwanted, line -> Stream.empty());
    }

    /** A copy with other lines in place of each {@code wanted} one. */
    public TextLines replaceEach(Predicate<String> wanted, Function<String, Stream<String>> others) {
        int from = first(0, wanted);
        int to = from < 0 ? from : last(wanted) + 1;
        return from < 0
                ? this
                : replace(
                        from,
                        to,
                        lines().subList(from, to).stream()
                                .flatMap(line -> wanted.test(line) ? others.apply(line) : Stream.of(line))
                                .toList());
    }

    /** The lines from {@code from} up to, but not including, {@code to}. */
    public TextLines part(int from, int to) {
        return replace(to, size(), List.of()).replace(0, from, List.of());
    }

    /** A copy in which {@code edit} has changed a {@link #part}. */
    public TextLines editPart(int from, int to, UnaryOperator<TextLines> edit) {
        TextLines old = part(from, to);
        TextLines then = edit.apply(old);
        int head = old.commonStart(then);
        int tail = old.commonEnd(then, head);
        return replace(from + head, to - tail, then.lines().subList(head, then.size() - tail));
    }

    /** Returns a copy with {@code put} in place of the lines from {@code from} up to, but not including, {@code to}. */
    public TextLines replace(int from, int to, List<String> put) {
        if (to - from == put.size() && lines().subList(from, to).equals(put)) {
            return this;
        } else if (chunks.isEmpty()) {
            return new TextLines(put, end);
        }
        int first = chunkAt(from);
        int last = chunkAt(Math.max(from, to - 1));
        List<String> changed = new ArrayList<>(chunks.get(first).lines.subList(0, from - starts[first]));
        changed.addAll(put);
        changed.addAll(chunks.get(last).lines.subList(to - starts[last], starts[last + 1] - starts[last]));
        List<LineChunk> all = new ArrayList<>(chunks);
        all.subList(first, last + 1).clear();
        all.addAll(first, chunks(changed, end));
        return new TextLines(end, all);
    }

    /** The number of equal lines at the start of both. */
    public int commonStart(TextLines other) {
        int shared = 0;
        while (shared < Math.min(chunks.size(), other.chunks.size())
                && chunks.get(shared).equals(other.chunks.get(shared))) {
            shared++;
        }
        int count = starts[shared];
        while (count < Math.min(size(), other.size()) && line(count).equals(other.line(count))) {
            count++;
        }
        return count;
    }

    /** The number of equal lines at the end of both, without the first {@code skipped} lines of each. */
    public int commonEnd(TextLines other, int skipped) {
        int own = chunks.size();
        for (int theirs = other.chunks.size();
                own > 0 && theirs > 0 && chunks.get(own - 1).equals(other.chunks.get(theirs - 1));
                theirs--) {
            own--;
        }
        int most = Math.min(size(), other.size()) - skipped;
        int count = Math.min(most, size() - starts[own]);
        while (count < most && line(size() - 1 - count).equals(other.line(other.size() - 1 - count))) {
            count++;
        }
        return count;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof TextLines that
                        && end.equals(that.end)
                        && size() == that.size()
                        && isStartOf(that));
    }

    private boolean isStartOf(TextLines other) {
        return commonStart(other) == size();
    }

    @Override
    public int hashCode() {
        return lines().hashCode();
    }
}
