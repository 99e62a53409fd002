package dev.suil.internal.template;

import io.pebbletemplates.pebble.error.ParserException;
import io.pebbletemplates.pebble.lexer.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits a template into Pebble's tokens, with Jinja's rules for white space, strings and numbers. */
final class JinjaLexer {

    private static final Pattern WORD = Pattern.compile(
            "([\\p{L}_][\\p{L}\\p{N}_]*)"
                    + "|(0x[\\da-fA-F_]+|0o[0-7_]+|0b[01_]+|(?<=[^.]\\.)\\d+|\\d[\\d_]*(?:\\.\\d[\\d_]*)?(?:[eE][+-]?\\d+)?)"
                    + "|('(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\")"
                    + "|(//|\\*\\*|[=!<>]=|\\.\\.|[-+*/%~<>|])"
                    + "|[()\\[\\]{}?:.,=]",
            Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|U(000\\p{XDigit}{5})|([0-7]{1,3})|(.))", Pattern.DOTALL);

    private final List<Token> tokens = new ArrayList<>();
    private final JinjaSettings settings;
    private final String source;
    private final String file;
    private final boolean keepsBackslashes;
    private int at;
    private int line = 1;

    /** @param keepsBackslashes whether a backslash in a printed expression is plain text, as in Ansible's tasks */
    JinjaLexer(String written, JinjaSettings settings, boolean keepsBackslashes, String file) {
        String text = written.replace("\r\n", "\n").replace('\r', '\n');
        this.source = text.endsWith("\n") && !settings.keepNewline() ? text.substring(0, text.length() - 1) : text;
        this.settings = settings;
        this.keepsBackslashes = keepsBackslashes;
        this.file = file;
    }

    List<Token> tokens() {
        if (source.startsWith(JinjaSettings.HEADER)) {
            moveTo(source.contains("\n") ? source.indexOf('\n') + 1 : source.length());
        }
        List<String> marks = settings.delimiters();
        String block = Pattern.quote(marks.get(0));
        String blockEnd = Pattern.quote(marks.get(1));
        String starts = Stream.of(marks.get(0), marks.get(2), marks.get(4))
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        Matcher start = Pattern.compile(
                        "(" + starts + ")([-+]?)(\\s*(?:raw|verbatim)\\s*(?:-" + blockEnd + "\\s*|" + blockEnd + "))?")
                .matcher(source);
        while (start.find(at)) {
            int kind = marks.indexOf(start.group(1));
            text(start.start(), start.group(2), kind != 2);
            moveTo(kind == 0 ? start.end() : start.end(2));
            if (kind == 4) {
                int end = source.indexOf(marks.get(5), at);
                if (end < 0) {
                    throw new ParserException(null, "Unclosed comment.", line, file);
                }
                moveTo(end > at && "+-".indexOf(source.charAt(end - 1)) >= 0 ? end - 1 : end);
                closes(marks.get(5), true);
            } else if (kind == 0 && start.group(3) != null) {
                Matcher end = Pattern.compile(block + "([-+]?)\\s*end(?:raw|verbatim)\\s*(?=[-+]?" + blockEnd + ")")
                        .matcher(source);
                if (!end.find(at)) {
                    throw new ParserException(null, "looking for the \"endraw\" tag", line, file);
                }
                text(end.start(), end.group(1), true);
                moveTo(end.end());
                closes(marks.get(1), true);
            } else {
                tag(kind == 0, marks.get(kind + 1));
            }
        }
        text(source.length(), "", false);
        tokens.add(new Token(Token.Type.EOF, null, line));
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
        if (sign.equals("-")) {
            text = text.stripTrailing();
        } else if (block
                && sign.isEmpty()
                && settings.lstripBlocks()
                && startsLine
                && text.substring(lineStart).isBlank()) {
            text = text.substring(0, lineStart);
        }
        if (!text.isEmpty()) {
            tokens.add(new Token(Token.Type.TEXT, text, line));
        }
        moveTo(end);
    }

    /** Takes the end of a tag and the white space that it removes, if the tag ends here. */
    private boolean closes(String end, boolean block) {
        if (source.startsWith("-" + end, at)) {
            moveTo(at + end.length() + 1);
            skipSpace();
        } else if (block && source.startsWith("+" + end, at)) {
            moveTo(at + end.length() + 1);
        } else if (source.startsWith(end, at)) {
            int after = at + end.length();
            moveTo(block && settings.trimBlocks() && source.startsWith("\n", after) ? after + 1 : after);
        } else {
            return false;
        }
        return true;
    }

    private void skipSpace() {
        while (at < source.length()
                && (Character.isWhitespace(source.charAt(at)) || Character.isSpaceChar(source.charAt(at)))) {
            moveTo(at + 1);
        }
    }

    private void tag(boolean block, String end) {
        tokens.add(new Token(block ? Token.Type.EXECUTE_START : Token.Type.PRINT_START, null, line));
        Matcher word = WORD.matcher(source).useTransparentBounds(true);
        int open = 0;
        while (true) {
            skipSpace();
            int here = line;
            if (open <= 0 && closes(end, block)) {
                tokens.add(new Token(block ? Token.Type.EXECUTE_END : Token.Type.PRINT_END, end, here));
                return;
            } else if (!word.region(at, source.length()).lookingAt()) {
                String found = at < source.length() ? Character.toString(source.codePointAt(at)) : "\0";
                throw new ParserException(null, "Unexpected character [" + found + "]", line, file);
            }
            String text = word.group();
            if (word.group(1) != null) {
                tokens.add(new Token(Token.Type.NAME, text, line));
            } else if (word.group(2) != null) {
                tokens.add(new Token(Token.Type.NUMBER, text.replace("_", ""), line));
            } else if (word.group(3) != null) {
                String inner = text.substring(1, text.length() - 1);
                tokens.add(new Token(Token.Type.STRING, keepsBackslashes && !block ? inner : unescaped(inner), line));
            } else {
                open += "([{".contains(text) ? 1 : ")]}".contains(text) ? -1 : 0;
                tokens.add(new Token(word.group(4) != null ? Token.Type.OPERATOR : Token.Type.PUNCTUATION, text, line));
            }
            moveTo(word.end());
        }
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> {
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
