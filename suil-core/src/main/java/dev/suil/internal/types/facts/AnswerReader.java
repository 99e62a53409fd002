package dev.suil.internal.types.facts;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a script's answer line by line. Error messages contain the line's number but never its content: an answer may
 * contain data that must not be shown.
 */
public final class AnswerReader {

    private final String source;
    private final String text;
    private int at;
    private int read;

    /** For an answer whose bytes must be preserved: each byte becomes the character with the same number. */
    public AnswerReader(String source, byte[] output) {
        this(source, output, StandardCharsets.ISO_8859_1);
    }

    public AnswerReader(String source, byte[] output, Charset charset) {
        this.source = source;
        this.text = new String(output, charset);
    }

    /** The next line; null if there is none. Characters after the last newline are not a line. */
    public @Nullable String peek() {
        int end = text.indexOf('\n', at);
        return end < 0 ? null : text.substring(at, end);
    }

    public String next() {
        String line = peek();
        if (line == null) {
            throw new FactException(Messages.text("AnswerReader.truncated", source, read));
        }
        at += line.length() + 1;
        read++;
        return line;
    }

    /** The next line without {@code prefix}. A line without this prefix is an error. */
    public String next(String prefix) {
        String line = next();
        if (!line.startsWith(prefix)) {
            throw wrong();
        }
        return line.substring(prefix.length());
    }

    /** The next line. One that does not match {@code regex} is an error. */
    public String matching(String regex) {
        String line = next();
        if (!line.matches(regex)) {
            throw wrong();
        }
        return line;
    }

    /** Reads a line that is {@code yes} or {@code no}. */
    public boolean isYes() {
        return isYes("");
    }

    public boolean isYes(String prefix) {
        return switch (next(prefix)) {
            case "yes" -> true;
            case "no" -> false;
            default -> throw wrong();
        };
    }

    /** The names in the next line, after {@code prefix}. Each name ends with NUL, and the whole list is in base64. */
    public List<String> names(String prefix) {
        try {
            String listed = new String(Base64.getDecoder().decode(next(prefix)), StandardCharsets.UTF_8);
            return listed.isEmpty() ? List.of() : List.of(listed.split("\0"));
        } catch (IllegalArgumentException e) {
            throw wrong();
        }
    }

    /** Those of {@code lines} that start with {@code prefix}, without it. */
    public static List<String> marked(String prefix, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    public void end() {
        if (at != text.length()) {
            read++;
            throw wrong();
        }
    }

    /** An error about the last line that was read. */
    public FactException wrong() {
        return new FactException(Messages.text("AnswerReader.unexpectedLine", read, source));
    }
}
