package dev.suil.internal.template.syntax;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits a template into tokens, with Jinja's rules for white space, strings and numbers. */
final class JinjaLexer {

    private static final Pattern WORD = Pattern.compile(
            "([\\p{L}_][\\p{L}\\p{N}_]*)"
                    + "|(0x[\\da-fA-F_]+|0o[0-7_]+|0b[01_]+|(?<=[^.]\\.)\\d+|\\d[\\d_]*(?:\\.\\d[\\d_]*)?(?:[eE][+-]?\\d+)?)"
                    + "|('(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\")"
                    + "|//|\\*\\*|[=!<>]=|\\.\\.|[-+*/%~<>|()\\[\\]{}?:.,=]",
            Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|U(000\\p{XDigit}{5})|([0-7]{1,3})|(.))", Pattern.DOTALL);

    /** The tags after which a line has usually ended. After any other, the next line is meant to go on. */
    private static final Set<String> CLOSING = Set.of("endif", "endfor", "endwith", "endfilter", "endcall", "endblock");

    private static final Delimiters USUAL = Delimiters.of(JinjaSettings.OF_ANSIBLE.delimiters());

    private final List<Token> tokens = new ArrayList<>();
    private final JinjaSettings settings;
    private final List<String> marks;
    private final String source;
    private final String file;
    private final boolean keepsBackslashes;
    private int at;
    private int line = 1;

    /** The last line that prints something of its own. */
    private int printingLine;

    /** The last line that asks for the first or last round of a loop. Such a line prints a separator. */
    private int separatorLine;

    private record Delimiters(Pattern start, Pattern endOfRaw) {

        static Delimiters of(List<String> marks) {
            String starts = Stream.of(marks.get(0), marks.get(2), marks.get(4))
                    .sorted(Comparator.comparing(String::length).reversed())
                    .map(Pattern::quote)
                    .collect(Collectors.joining("|"));
            String end = Pattern.quote(marks.get(1));
            return new Delimiters(
                    Pattern.compile(
                            "(" + starts + ")([-+]?)(\\s*+(?:raw|verbatim)\\s*+(?:-" + end + "\\s*|" + end + "))?"),
                    Pattern.compile(
                            Pattern.quote(marks.get(0)) + "([-+]?)\\s*+end(?:raw|verbatim)\\s*+(?=[-+]?" + end + ")"));
        }
    }

    /** @param keepsBackslashes whether a backslash in a printed expression is plain text, as in Ansible's tasks */
    JinjaLexer(String written, JinjaSettings settings, boolean keepsBackslashes, String file) {
        String text = written.replace("\r\n", "\n").replace('\r', '\n');
        this.source = text.endsWith("\n") && !settings.keepNewline() ? text.substring(0, text.length() - 1) : text;
        this.settings = settings;
        this.marks = settings.delimiters();
        this.keepsBackslashes = keepsBackslashes;
        this.file = file;
    }

    List<Token> tokens() {
        if (source.startsWith(JinjaSettings.HEADER)) {
            moveTo(source.contains("\n") ? source.indexOf('\n') + 1 : source.length());
        }
        Delimiters delimiters = marks.equals(JinjaSettings.OF_ANSIBLE.delimiters()) ? USUAL : Delimiters.of(marks);
        Matcher start = delimiters.start().matcher(source);
        while (start.find(at)) {
            int kind = marks.indexOf(start.group(1));
            text(start.start(), start.group(2), kind != 2);
            moveTo(kind == 0 ? start.end() : start.end(2));
            if (kind == 4) {
                comment();
            } else if (kind == 0 && start.group(3) != null) {
                raw(delimiters.endOfRaw().matcher(source));
            } else {
                tag(kind == 0, marks.get(kind + 1));
            }
        }
        text(source.length(), "", false);
        tokens.add(new Token(Token.Type.END, "", line));
        return tokens;
    }

    private void moveTo(int position) {
        for (; at < position; at++) {
            line += source.charAt(at) == '\n' ? 1 : 0;
        }
    }

    /** Adds the text up to {@code end}, where a tag starts with {@code sign}. */
    private void text(int end, String sign, boolean block) {
        String text = source.substring(at, end);
        int lineStart = text.lastIndexOf('\n') + 1;
        boolean startsLine = lineStart > 0 || at == 0 || source.charAt(at - 1) == '\n';
        boolean endsBlank = text.substring(lineStart).isBlank();
        if (sign.equals("-")) {
            text = text.stripTrailing();
        } else if (block && sign.isEmpty() && settings.lstripBlocks() && startsLine && endsBlank) {
            text = text.substring(0, lineStart);
        }
        if (!text.isEmpty()) {
            tokens.add(new Token(Token.Type.TEXT, text, line));
        }
        moveTo(end);
        printingLine = endsBlank ? printingLine : line;
    }

    private void comment() {
        int end = source.indexOf(marks.get(5), at);
        if (end < 0) {
            throw new MistakeException(
                    Messages.text("JinjaLexer.openComment"), Messages.text("Jinja.unclosedComment"), file, line);
        }
        moveTo(end > at && "+-".indexOf(source.charAt(end - 1)) >= 0 ? end - 1 : end);
        close(marks.get(5), true, isAfterText());
    }

    private void raw(Matcher end) {
        if (!end.find(at)) {
            throw TemplateParser.openBlock("endraw", file, line);
        }
        text(end.start(), end.group(1), true);
        moveTo(end.end());
        close(marks.get(1), true, isAfterText());
    }

    private boolean isAfterText() {
        return printingLine == line && separatorLine != line;
    }

    private boolean isAtEnd(String end, boolean block) {
        return source.startsWith(end, at)
                || ((source.startsWith("-", at) || (block && source.startsWith("+", at)))
                        && source.startsWith(end, at + 1));
    }

    /**
     * Takes the end of a tag, and the white space that it removes.
     *
     * @param endsLine whether the author hardly wants to lose a line break after the tag
     */
    private void close(String end, boolean block, boolean endsLine) {
        if (source.startsWith("-" + end, at)) {
            moveTo(at + end.length() + 1);
            skipSpace();
        } else if (!source.startsWith(end, at)) {
            moveTo(at + end.length() + 1);
        } else {
            moveTo(at + end.length());
            if (block && settings.trimBlocks() && source.startsWith("\n", at)) {
                if (endsLine && !isTrimmedAhead()) {
                    tokens.add(new Token(Token.Type.LOST_BREAK, "", line));
                }
                moveTo(at + 1);
            }
        }
    }

    /** Whether the next line starts with a tag that asks for the white space before it to go. */
    private boolean isTrimmedAhead() {
        int next = at + 1;
        while (source.startsWith(" ", next) || source.startsWith("\t", next)) {
            next++;
        }
        return source.startsWith(marks.get(0) + "-", next) || source.startsWith(marks.get(2) + "-", next);
    }

    private void skipSpace() {
        while (at < source.length()
                && (Character.isWhitespace(source.charAt(at)) || Character.isSpaceChar(source.charAt(at)))) {
            moveTo(at + 1);
        }
    }

    private void tag(boolean block, String end) {
        int first = tokens.size();
        tokens.add(new Token(block ? Token.Type.TAG_START : Token.Type.PRINT_START, "", line));
        Matcher word = WORD.matcher(source).useTransparentBounds(true);
        int open = 0;
        for (skipSpace(); open > 0 || !isAtEnd(end, block); skipSpace()) {
            if (at == source.length()) {
                throw new Token(Token.Type.END, "", tokens.get(first).line()).unexpected(file, null);
            } else if (!word.region(at, source.length()).lookingAt()) {
                throw new Token(Token.Type.SIGN, Character.toString(source.codePointAt(at)), line)
                        .unexpected(file, null);
            }
            Token token = token(word, block);
            tokens.add(token);
            open += token.type() != Token.Type.SIGN
                    ? 0
                    : "([{".contains(token.text()) ? 1 : ")]}".contains(token.text()) ? -1 : 0;
            separatorLine =
                    source.startsWith("loop.last", at) || source.startsWith("loop.first", at) ? line : separatorLine;
            moveTo(word.end());
        }
        tokens.add(new Token(block ? Token.Type.TAG_END : Token.Type.PRINT_END, end, line));
        printingLine = block ? printingLine : line;
        String name = tokens.get(first + 1).text();
        close(end, block, name.equals("include") || (CLOSING.contains(name) && isAfterText()));
    }

    private Token token(Matcher word, boolean block) {
        String text = word.group();
        if (word.start(1) >= 0) {
            return new Token(Token.Type.NAME, text, line);
        } else if (word.start(2) >= 0) {
            return new Token(Token.Type.NUMBER, text.replace("_", ""), line);
        } else if (word.start(3) >= 0) {
            String inner = text.substring(1, text.length() - 1);
            return new Token(Token.Type.STRING, keepsBackslashes && !block ? inner : unescaped(inner), line);
        }
        return new Token(Token.Type.SIGN, text, line);
    }

    private static String unescaped(String text) {
        return text.indexOf('\\') < 0
                ? text
                : ESCAPE.matcher(text).replaceAll(escape -> {
                    for (int group = 1; group < 5; group++) {
                        if (escape.group(group) != null) {
                            return Matcher.quoteReplacement(
                                    Character.toString(Integer.parseInt(escape.group(group), group == 4 ? 8 : 16)));
                        }
                    }
                    int known = "abfnrtv\\'\"".indexOf(escape.group(5));
                    return escape.group(5).equals("\n")
                            ? ""
                            : Matcher.quoteReplacement(
                                    known < 0 ? escape.group() : "\007\b\f\n\r\t\013\\'\"".substring(known, known + 1));
                });
    }
}
