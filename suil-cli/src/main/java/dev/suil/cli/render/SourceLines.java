package dev.suil.cli.render;

import dev.suil.data.Origin;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.report.text.Wrapping;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Shows the source line at a location, with a caret below the column. Confidential data is hidden: the content of an
 * encrypted secret is omitted, and a line with a password or a key is not shown at all.
 */
final class SourceLines {

    /** The maximum number of characters to show of a long line, around the caret. */
    private static final int WIDTH = 100;

    private static final String INDENT = "    ";
    private static final String CUT = "...";

    /** Matches a name that is probably followed by a plain-text secret, or the start of a private key. */
    private static final Pattern CONFIDENTIAL = Pattern.compile(
            "(?i)(?:password|passwd|passphrase|secret|token"
                    + "|api_?key|private_?key|credential)\\w*[\"']?\\s*[:=]\\s*(?!!ENC\\[|!ENC YWdl|!ENV )\\S|!ENV\\b(?! +(?-i:[A-Z_][A-Z0-9_]*)(?:$|[ ,\\]}]))|-----BEGIN |AGE-SECRET-KEY-");

    /** The start of an encrypted value, and its payload. */
    private static final Pattern PAYLOAD = Pattern.compile("!ENC(?:\\[[^\\]]*| [A-Za-z0-9+/=]+)");

    private static final int TAG_LENGTH = "!ENC[".length();

    private final @Nullable Path workspace;
    private final IntSupplier columns;

    SourceLines(@Nullable Path workspace, IntSupplier columns) {
        this.columns = columns;
        this.workspace = workspace;
    }

    /** The line with the caret below it. Empty if the file has no such location, or if the line is confidential. */
    String excerpt(Origin place, Colours colours) {
        @Nullable String line = line(place);
        int column = place.column() - 1;
        if (line == null
                || column < 0
                || CONFIDENTIAL.matcher(line).find()
                || line.codePointCount(0, line.length()) < column) {
            return "";
        }
        // some locations have no column, so keep the caret at or after the first word
        int at = Math.max(
                line.offsetByCodePoints(0, column),
                line.length() - line.stripLeading().length());
        StringBuilder shown = new StringBuilder();
        StringBuilder padding = new StringBuilder();
        int width = Math.max(2, Math.min(WIDTH, columns.getAsInt() - INDENT.length() - 2 * CUT.length()));
        int from = start(line, at, width);
        if (from > 0) {
            shown.append(CUT);
            padding.append(" ".repeat(CUT.length()));
        }
        Matcher payload = PAYLOAD.matcher(line);
        int i = from;
        int points = 0;
        while (i < line.length() && points++ < width) {
            int point = line.codePointAt(i);
            int next = i + Character.charCount(point);
            shown.appendCodePoint(point);
            if (i < at) {
                padding.append(" ".repeat(Wrapping.width(Character.toString(point))));
            }
            i = payload.region(i, line.length()).lookingAt()
                    ? payload(line, i, payload.end(), at, shown, padding)
                    : next;
        }
        return INDENT + shown.toString().stripTrailing() + (i < line.length() ? CUT : "") + "\n" + INDENT + padding
                + colours.failed("^") + "\n";
    }

    /** The offset from which to show a long line, so that the caret is in the middle. */
    private static int start(String line, int at, int width) {
        int charsAfter = line.codePointCount(at, line.length());
        int before = line.codePointCount(0, at);
        int skipped = Math.min(before - width / 2, before + charsAfter - width);
        return skipped <= 0 ? 0 : line.offsetByCodePoints(0, skipped);
    }

    /** Shows three dots instead of the payload of the encrypted value from {@code i} to {@code end}. Returns its end. */
    private static int payload(String line, int i, int end, int at, StringBuilder shown, StringBuilder padding) {
        shown.append(line, i + 1, i + TAG_LENGTH).append(CUT);
        if (i < at) {
            int hidden = TAG_LENGTH - 1 + CUT.length();
            padding.append(" ".repeat(at < end ? 0 : hidden));
        }
        return end;
    }

    private @Nullable String line(Origin place) {
        if (workspace == null || place.line() == 0) {
            return null;
        }
        try {
            Optional<Bytes> ready = ReadyModules.at(place.file());
            Path file = workspace.resolve(place.file());
            if (ready.isEmpty() && !Files.isRegularFile(file)) {
                return null;
            }
            try (BufferedReader reader = new BufferedReader(new InputStreamReader(
                    ready.isPresent() ? ready.get().open() : Files.newInputStream(file), StandardCharsets.UTF_8))) {
                @Nullable
                String line = reader.lines().skip(place.line() - 1L).findFirst().orElse(null);
                if (line == null) {
                    return null;
                }
                boolean marked = place.line() == 1 && line.startsWith("\uFEFF");
                return TerminalSanitizer.onTerminal((marked ? line.substring(1) : line).replace('\t', ' '));
            }
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return null;
        }
    }
}
