package dev.suil.internal.plan;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.InsertDelta;
import com.github.difflib.patch.Patch;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.support.text.Utf8;
import dev.suil.internal.types.lines.TextChange;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the difference between two versions of a file for the user. */
public final class ContentDiff {

    /** Content that differs in more lines is not compared: the cost grows with the square of their number. */
    private static final int CHANGED_LINES = 8_000;

    /** The limit for the number of lines times the number of differences, which is the cost if many lines are equal. */
    private static final int COMPARISONS = CHANGED_LINES * CHANGED_LINES;

    private static final int COMPARED_BYTES = 1 << 20;
    private static final int SHOWN_LINES = 400;
    private static final int SHOWN_CHARACTERS = 1 << 16;
    private static final int CONTEXT = 3;
    private static final Pattern FIRST_LINE = Pattern.compile("[0-9]+(?=,)");
    private static final String MIXED = "mixed";
    private static final String NO_NEWLINE = "\\ No newline at end of file";

    private ContentDiff() {}

    /**
     * A unified diff without its two header lines. Each line endings with a newline. Long diffs are {@link #cut}. For
     * binary and very large content, the diff shows only sizes and digests. The first line says if the line ends or the
     * byte order mark differ.
     *
     * @param from the current content; null if there is no file
     * @param to the desired content
     */
    public static String unified(byte @Nullable [] from, byte[] to) {
        return cut(whole(from, to));
    }

    /** The complete diff of {@code change}. Of a large file, only the first bytes are looked at. */
    public static String whole(WholeContent change) {
        return of(change).toString();
    }

    /** Like {@link #whole(WholeContent)}, with the notes in its first line as messages. */
    public static Message of(WholeContent change) {
        Bytes file = change.toBytes();
        byte @Nullable [] from = change.from();
        if (file == null || file.isInMemory() || file.length() <= COMPARED_BYTES) {
            return of(from, change.to());
        }
        Message to = Message.of("ContentDiff.size", file.length(), file.sha256());
        return text(file.head()) == null || (from != null && text(from) == null)
                ? Message.join(Message.of("ContentDiff.binary", about(from), to), "\n")
                : Message.join(Message.of("ContentDiff.tooLong", about(from), to), "\n");
    }

    /** Like {@link #unified}, but never truncated. */
    public static String whole(byte @Nullable [] from, byte[] to) {
        return of(from, to).toString();
    }

    private static Message of(byte @Nullable [] from, byte[] to) {
        byte[] before = from == null ? new byte[0] : from;
        @Nullable List<String> old = lines(before);
        @Nullable List<String> fresh = lines(to);
        if (old == null || fresh == null) {
            return Message.join(Message.of("ContentDiff.binary", about(from), about(to)), "\n");
        }
        Optional<Message> diff = before.length + to.length > COMPARED_BYTES
                ? Optional.empty()
                : ofCertificates(old, fresh).or(() -> hunks(old, fresh, 0));
        return diff.orElseGet(() -> {
            Message note = invisible(old, fresh);
            return Message.join(
                    Message.of("ContentDiff.tooLong", about(from), about(to)), note.isEmpty() ? "" : ";", note, "\n");
        });
    }

    /** Compares what certificates say, because nobody can read their lines. Empty if that shows no difference. */
    private static Optional<Message> ofCertificates(List<String> old, List<String> fresh) {
        return CertificateLines.of(fresh)
                .flatMap(now ->
                        CertificateLines.of(old).filter(was -> !was.equals(now)).flatMap(was -> hunks(was, now, 0)));
    }

    /** Compares only the lines around an edit. The result is that for the whole file, unless that is too long to compare. */
    public static Message of(TextChange edit) {
        TextLines old = edit.from().lines();
        TextLines fresh = edit.to().lines();
        if (!edit.from().isRegular() || !edit.to().isRegular() || !old.end().equals(fresh.end())) {
            return of(edit.view());
        }
        int head = old.commonStart(fresh);
        int tail = old.commonEnd(fresh, head);
        List<String> changed = new ArrayList<>(old.lines().subList(head, old.size() - tail));
        changed.addAll(fresh.lines().subList(head, fresh.size() - tail));
        // A difference can move down through lines that repeat. Each new line that it passes makes the diff longer.
        Set<String> seen = new HashSet<>(changed);
        for (int enough = seen.size() + changed.size() + 1; tail > 0 && seen.size() < enough; tail--) {
            seen.add(old.lines().get(old.size() - tail));
        }
        head = Math.max(0, head - CONTEXT);
        tail = Math.max(0, tail - CONTEXT);
        return edit.from().bytes().length() + edit.to().bytes().length() > COMPARED_BYTES
                ? of(edit.view())
                : hunks(middle(old, head, tail), middle(fresh, head, tail), head)
                        .orElseGet(() -> of(edit.view()));
    }

    private static List<String> middle(TextLines file, int head, int tail) {
        String text = String.join(file.end(), file.lines().subList(head, file.size() - tail)) + file.end();
        return Objects.requireNonNull(lines(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /**
     * Empty if too many lines differ.
     *
     * @param skipped the number of lines that precede both lists in their files
     */
    private static Optional<Message> hunks(List<String> old, List<String> fresh, int skipped) {
        return patch(old, fresh).map(patch -> hunks(old, fresh, patch, skipped));
    }

    private static Message hunks(List<String> old, List<String> fresh, Patch<String> patch, int skipped) {
        List<String> diff = UnifiedDiffUtils.generateUnifiedDiff("", "", old, patch, CONTEXT);
        StringBuilder text = new StringBuilder();
        for (String raw : diff.subList(Math.min(2, diff.size()), diff.size())) {
            // The library starts the range of an empty side at line 1; diff starts it at line 0.
            String line = raw.startsWith("@@ ") ? raw.replace("-1,0 ", "-0,0 ").replace("+1,0 ", "+0,0 ") : raw;
            if (skipped > 0 && raw.startsWith("@@ ")) {
                line = FIRST_LINE
                        .matcher(raw)
                        .replaceAll(number -> Integer.toString(Integer.parseInt(number.group()) + skipped));
            }
            // Only a last line without a newline contains "\n" here, see lines(). It is shown as diff shows it.
            text.append(line.replace("\n", "\n" + NO_NEWLINE)).append('\n');
        }
        int heading = text.indexOf("\n");
        return heading < 0
                ? Message.join()
                : Message.join(text.substring(0, heading), invisible(old, fresh), text.substring(heading));
    }

    /** Names the differences that a terminal does not show, after a space; empty if there are none. */
    private static Message invisible(List<String> old, List<String> fresh) {
        if (old.isEmpty() || fresh.isEmpty()) {
            return Message.join();
        }
        List<Message> notes = new ArrayList<>();
        String before = lineEnds(old);
        String after = lineEnds(fresh);
        if (!before.isEmpty() && !after.isEmpty() && !before.equals(after)) {
            notes.add(Message.of("ContentDiff.lineEnds", before, after));
        } else if (before.equals(MIXED) && hasOtherLineEnd(old, fresh)) {
            notes.add(Message.of("ContentDiff.someLineEnds"));
        }
        boolean marked = fresh.get(0).startsWith(TextFiles.BYTE_ORDER_MARK);
        if (marked != old.get(0).startsWith(TextFiles.BYTE_ORDER_MARK)) {
            notes.add(marked ? Message.of("ContentDiff.markAdded") : Message.of("ContentDiff.markRemoved"));
        }
        return notes.isEmpty() ? Message.join() : Message.join(" ", Message.join("; ", notes));
    }

    /** {@code LF}, {@code CRLF} or {@link #MIXED}; empty if no line has an end. */
    private static String lineEnds(List<String> lines) {
        boolean crlf = lines.stream().anyMatch(line -> line.endsWith("\r"));
        boolean lf = lines.stream().anyMatch(line -> !line.endsWith("\r") && !line.endsWith("\n"));
        return crlf && lf ? MIXED : crlf ? "CRLF" : lf ? "LF" : "";
    }

    private static boolean hasOtherLineEnd(List<String> old, List<String> fresh) {
        Set<String> added = new HashSet<>(fresh);
        old.forEach(added::remove);
        return old.stream()
                .anyMatch(line ->
                        added.contains(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line + "\r"));
    }

    /** Empty if too many lines differ. The library would need quadratic time to find that all lines are new. */
    public static Optional<Patch<String>> patch(List<String> old, List<String> fresh) {
        Map<String, Integer> gained = new HashMap<>();
        old.forEach(line -> gained.merge(line, -1, Integer::sum));
        fresh.forEach(line -> gained.merge(line, 1, Integer::sum));
        Limit limit = new Limit(Math.min(CHANGED_LINES, COMPARISONS / Math.max(1, old.size() + fresh.size())));
        if (gained.values().stream().mapToInt(Math::abs).sum() > limit.differences()) {
            return Optional.empty();
        } else if (old.isEmpty() && !fresh.isEmpty()) {
            Patch<String> all = new Patch<>();
            all.addDelta(new InsertDelta<>(new Chunk<>(0, old), new Chunk<>(0, fresh)));
            return Optional.of(all);
        }
        try {
            return Optional.of(DiffUtils.diff(old, fresh, limit));
        } catch (CancellationException e) {
            return Optional.empty();
        }
    }

    /** Stops a comparison. Each of its steps allows one more difference. */
    private record Limit(int differences) implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int step, int steps) {
            if (step > differences) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {}
    }

    /** Writes a CR inside a line as {@code \r}. It would otherwise start a line that has no sign. */
    public static String withoutLoneCr(String diff) {
        return diff.indexOf('\r') < 0 ? diff : diff.replaceAll("\r(?!\n)", "\\\\r");
    }

    /** The first lines of a complete diff, and the number of lines that are left out. */
    public static String cut(String diff) {
        int end = 0;
        for (int lines = 0; lines < SHOWN_LINES && end < diff.length(); lines++) {
            int next = diff.indexOf('\n', end) + 1;
            if (next == 0 || next > SHOWN_CHARACTERS) {
                break;
            }
            end = next;
        }
        return end == diff.length()
                ? diff
                : Messages.text(
                                "ContentDiff.moreLines",
                                diff.substring(0, end),
                                diff.substring(end).lines().count()) + "\n";
    }

    /**
     * Splits content into lines without their newlines; null if it is binary. If the final newline is missing, the last
     * line gets a newline as a marker.
     */
    private static @Nullable List<String> lines(byte[] content) {
        String text = text(content);
        if (text == null) {
            return null;
        }
        List<String> lines = new ArrayList<>();
        int start = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            lines.add(text.substring(start, end));
            start = end + 1;
        }
        if (start < text.length()) {
            lines.add(text.substring(start) + "\n");
        }
        return lines;
    }

    /**
     * Decodes UTF-8, and shows each other byte by its number, as in a Latin-1 file. Null for binary content: it has a
     * NUL, or such bytes are frequent or come with control characters.
     */
    private static @Nullable String text(byte[] content) {
        String text = Utf8.keepingBytes(content);
        if (text.indexOf(0) >= 0) {
            return null;
        }
        long others = text.codePoints().filter(Utf8::isStray).count();
        if (others == 0) {
            return text;
        } else if (others > content.length / 4 || text.chars().anyMatch(c -> c < ' ' && !Character.isWhitespace(c))) {
            return null;
        }
        return text.codePoints()
                .mapToObj(c -> Utf8.isStray(c) ? "\\x" + HexFormat.of().toHexDigits((byte) c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    private static CharSequence about(byte @Nullable [] content) {
        if (content == null) {
            return "nothing";
        }
        return Message.of("ContentDiff.size", content.length, Bytes.of(content).sha256());
    }
}
