package dev.suil.internal.yaml;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/** Converts YAML library exceptions to problems. */
final class SyntaxProblems {

    private static final int MAX_WORDS = 200;

    private static final Pattern TWO_TAGS = Pattern.compile("[:-] +![a-z]+ +!(ENC|ENV|LOOKUP)\\b");
    private static final String ALIAS = "while scanning an alias";
    private static final String MISPLACED = "expected <block end>";

    private static final Pattern STRING_OR_COMMENT = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<!:)(/[/*])");

    private final Places places;
    private final Optional<Mark> reached;

    /** @param reached the location that was read last, for exceptions without a location */
    SyntaxProblems(Places places, Optional<Mark> reached) {
        this.places = places;
        this.reached = reached;
    }

    /** The index of the error in code points; {@link Integer#MAX_VALUE} if the exception has none. */
    static int index(RuntimeException refusal) {
        if (refusal instanceof ReaderException reader) {
            return reader.getPosition();
        }
        return refusal instanceof MarkedYamlEngineException marked
                ? mark(marked).map(Mark::getIndex).orElse(Integer.MAX_VALUE)
                : Integer.MAX_VALUE;
    }

    Problem of(RuntimeException refusal) {
        Matcher json = STRING_OR_COMMENT.matcher(places.file.endsWith(".json") ? places.text : "");
        while (json.find()) {
            if (json.group(1) != null) {
                Origin place = SourceText.placeAfter(places.text(0, json.start()), places.file);
                return Problem.of(ProblemCode.YAML_SYNTAX, place, Messages.text("SyntaxProblems.jsonComment"))
                        .withHint(Messages.text("SyntaxProblems.jsonCommentHint"));
            }
        }
        if (refusal instanceof ReaderException reader) {
            return badCharacter(reader);
        } else if (refusal instanceof MarkedYamlEngineException marked) {
            return marked(marked);
        }
        String message = refusal.getMessage();
        return Problem.of(
                ProblemCode.YAML_SYNTAX,
                reached.map(places::of).orElseGet(() -> places.at(0)),
                Messages.text(
                        "SyntaxProblems.invalidWithReason",
                        message == null
                                ? ""
                                : ": " + message.lines().findFirst().orElse("")));
    }

    private Problem badCharacter(ReaderException refusal) {
        String name = String.format(Locale.ROOT, "U+%04X", refusal.getCodePoint());
        return Problem.of(
                        ProblemCode.YAML_SYNTAX,
                        places.at(refusal.getPosition()),
                        Messages.text("SyntaxProblems.forbiddenCharacter", name))
                .withHint(Messages.text("SyntaxProblems.forbiddenCharacterHint"));
    }

    private Problem marked(MarkedYamlEngineException refusal) {
        Optional<Mark> mark = mark(refusal);
        Origin place = places.of(mark);
        @Nullable String what = refusal.getProblem();
        @Nullable String context = refusal.getContext();
        String message = what == null || what.isBlank() ? Messages.text("SyntaxProblems.invalid") : shorten(what);
        if (context != null && !context.isBlank()) {
            message += " " + context;
        }
        Origin other = refusal.getContextMark().map(places::of).orElse(place);
        if (refusal.getContextMark().map(places::restOfLine).orElse("").startsWith("!ENC[")) {
            return Problem.of(ProblemCode.SECRET_MALFORMED, other, Messages.text("SyntaxProblems.encNotClosed"))
                    .withHint(Messages.text("SyntaxProblems.encryptHint"));
        }
        return Problem.of(ProblemCode.YAML_SYNTAX, place, inPlainWords(message))
                .withOther(other.equals(place) ? null : other)
                .withHint(hint(message, mark));
    }

    /** Replaces library messages that only name the expected and actual tokens. */
    private static String inPlainWords(String message) {
        if (message.contains("(TAB)' that cannot start")) {
            return Messages.text("SyntaxProblems.tab");
        } else if (message.contains(ALIAS)) {
            return Messages.text("SyntaxProblems.alias");
        } else if (!message.startsWith(MISPLACED)) {
            return message;
        }
        return message.contains("'<scalar>'")
                ? Messages.text("SyntaxProblems.textAfterValue")
                : Messages.text("SyntaxProblems.badIndentation");
    }

    private @Nullable String hint(String message, Optional<Mark> mark) {
        String line = mark.map(places::line).orElse("");
        String before = mark.map(places::lineBefore).orElse("");
        if ((before + line).codePoints().anyMatch(c -> c > 0x7F && Character.isSpaceChar(c))) {
            return Messages.text("SyntaxProblems.specialSpaceHint");
        } else if (message.contains("TAB") || (line.isBlank() && line.indexOf('\t') >= 0)) {
            return Messages.text("SyntaxProblems.tabHint");
        } else if (message.contains(ALIAS)) {
            return Messages.text("SyntaxProblems.quoteAllHint");
        } else if (message.contains("while scanning a tag")) {
            return message.contains("'['")
                    ? Messages.text("SyntaxProblems.tagHint")
                    : Messages.text("SyntaxProblems.tagNeedsSpace");
        } else if (TWO_TAGS.matcher(line).find()) {
            return Messages.text("SyntaxProblems.twoTagsHint");
        } else if (message.contains("mapping values are not allowed here")) {
            return Messages.text("SyntaxProblems.colonHint");
        } else if (message.contains("could not find expected ':'")) {
            return Messages.text("SyntaxProblems.missingColonHint");
        } else if (message.contains("that cannot start any token")) {
            return Messages.text("SyntaxProblems.specialStartHint");
        } else if (message.startsWith(MISPLACED)) {
            return message.contains("'<scalar>'")
                    ? Messages.text("SyntaxProblems.quoteAllHint")
                    : Messages.text("SyntaxProblems.indentationHint");
        } else if (message.contains("unexpected end of stream")) {
            return Messages.text("SyntaxProblems.closeQuotes");
        }
        return null;
    }

    /** Shortens a library message, because it may contain a string of any length from the file. */
    private static String shorten(String words) {
        return words.length() <= MAX_WORDS ? words : words.substring(0, MAX_WORDS) + "...";
    }

    private static Optional<Mark> mark(MarkedYamlEngineException refusal) {
        return refusal.getProblemMark().or(refusal::getContextMark);
    }

    /** Converts the library's marks to locations in the file. */
    static final class Places {

        private final String file;
        private final String text;
        /** The index in code points at which each line starts; null if the marks have the right lines. */
        private final int @Nullable [] lineStarts;

        Places(SourceText source, boolean linesMoved) {
            this.file = source.file();
            this.text = source.text();
            this.lineStarts = linesMoved ? lineStarts(text) : null;
        }

        Origin file() {
            return Origin.file(file);
        }

        Origin of(Optional<Mark> mark) {
            return mark.map(this::of).orElseGet(this::file);
        }

        Origin of(Mark mark) {
            if (lineStarts == null) {
                return new Origin(file, mark.getLine() + 1, mark.getColumn() + 1);
            }
            int found = Arrays.binarySearch(lineStarts, mark.getIndex());
            int line = found >= 0 ? found : -found - 2;
            return new Origin(file, line + 1, mark.getIndex() - lineStarts[line] + 1);
        }

        /** The location of the code point at {@code index}, or the end of the text if it is shorter. */
        Origin at(int index) {
            return SourceText.placeAfter(text.substring(0, offset(index)), file);
        }

        String text(int from, int to) {
            return text.substring(from, to);
        }

        /** The index in chars of the code point at {@code index}. */
        int offset(int index) {
            int points = text.codePointCount(0, text.length());
            return text.offsetByCodePoints(0, Math.min(index, points));
        }

        /** The text from {@code mark} to the end of its line. */
        String restOfLine(Mark mark) {
            int from = offset(mark.getIndex());
            return text.substring(from, lineEnd(from));
        }

        /** The whole line that contains {@code mark}. */
        String line(Mark mark) {
            int at = offset(mark.getIndex());
            return text.substring(lineStart(at), lineEnd(at));
        }

        /** The line before the one that contains {@code mark}; empty if there is none. */
        String lineBefore(Mark mark) {
            int start = lineStart(offset(mark.getIndex()));
            return text.substring(lineStart(Math.max(0, start - 1)), start);
        }

        private int lineStart(int at) {
            return Math.max(text.lastIndexOf('\n', at - 1), text.lastIndexOf('\r', at - 1)) + 1;
        }

        private int lineEnd(int from) {
            int end = from;
            while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
                end++;
            }
            return end;
        }

        private static int[] lineStarts(String text) {
            IntStream.Builder starts = IntStream.builder().add(0);
            int points = 0;
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (!Character.isLowSurrogate(c)) {
                    points++;
                }
                if (c == '\n' || (c == '\r' && !(i + 1 < text.length() && text.charAt(i + 1) == '\n'))) {
                    starts.add(points);
                }
            }
            return starts.build().toArray();
        }
    }
}
