package dev.suil.internal.yaml;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import org.jspecify.annotations.Nullable;

/**
 * The text of a file, without its byte order mark.
 *
 * @param flaw why the text cannot be read; null if it can
 */
record SourceText(String file, String text, @Nullable Problem flaw) {

    private static final int MAX_BYTES = 16 * 1024 * 1024;
    /** The library needs several times the length of a line in memory. */
    private static final int MAX_LINE = 4 * 1024 * 1024;

    static SourceText decode(byte[] bytes, String file) {
        if (bytes.length > MAX_BYTES) {
            return tooLarge(file);
        }
        try {
            return of(TextFiles.exact(bytes), file);
        } catch (TextFiles.NotUtf8Exception e) {
            return flawed(
                    file,
                    Problem.of(ProblemCode.YAML_ENCODING, new Origin(file, e.line, e.column), e.reason())
                            .withHint(Messages.text("SourceText.encodingHint")));
        }
    }

    static SourceText of(String text, String file) {
        if (text.length() > MAX_BYTES) {
            return tooLarge(file);
        }
        String marked = TextFiles.withoutMark(text);
        int inner = marked.indexOf(TextFiles.BYTE_ORDER_MARK);
        if (inner >= 0) {
            Origin place = placeAfter(marked.substring(0, inner), file);
            return flawed(
                    file,
                    Problem.of(ProblemCode.YAML_ENCODING, place, Messages.text("SourceText.byteOrderMarkInside"))
                            .withHint(Messages.text("SourceText.byteOrderMarkHint")));
        }
        if (!marked.isEmpty() && Character.isHighSurrogate(marked.charAt(marked.length() - 1))) {
            // The library detects an unpaired surrogate too, but at the end of the text it reports the wrong location.
            Origin place = placeAfter(marked.substring(0, marked.length() - 1), file);
            return flawed(
                    file,
                    Problem.of(ProblemCode.YAML_ENCODING, place, Messages.text("SourceText.fileEndsInsideCharacter")));
        }
        return marked.length() > MAX_LINE ? withoutLongLines(marked, file) : new SourceText(file, marked, null);
    }

    private static SourceText withoutLongLines(String text, String file) {
        int line = 1;
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || text.charAt(i) == '\n' || text.charAt(i) == '\r') {
                if (i - start > MAX_LINE) {
                    return flawed(
                            file,
                            Problem.of(
                                            ProblemCode.YAML_LIMIT,
                                            new Origin(file, line, 1),
                                            Messages.text("SourceText.lineTooLong"))
                                    .withHint(Messages.text("SourceText.lineTooLongHint")));
                }
                boolean pair = i + 1 < text.length() && text.charAt(i) == '\r' && text.charAt(i + 1) == '\n';
                i += pair ? 1 : 0;
                start = i + 1;
                line++;
            }
        }
        return new SourceText(file, text, null);
    }

    /** The location after {@code before}, which is the start of the text. */
    static Origin placeAfter(CharSequence before, String file) {
        int line = 1;
        int column = 1;
        for (int i = 0; i < before.length(); i++) {
            char c = before.charAt(i);
            boolean endsLine = c == '\n' || (c == '\r' && !(i + 1 < before.length() && before.charAt(i + 1) == '\n'));
            if (endsLine) {
                line++;
                column = 1;
            } else if (!Character.isLowSurrogate(c)) {
                column++;
            }
        }
        return new Origin(file, line, column);
    }

    private static SourceText tooLarge(String file) {
        return flawed(
                file,
                Problem.of(ProblemCode.YAML_LIMIT, Origin.file(file), Messages.text("SourceText.fileTooLarge"))
                        .withHint(Messages.text("SourceText.fileTooLargeHint")));
    }

    private static SourceText flawed(String file, Problem flaw) {
        return new SourceText(file, "", flaw);
    }
}
