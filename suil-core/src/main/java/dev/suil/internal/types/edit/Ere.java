package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A POSIX extended regular expression. suil and {@code grep -E} on every node must interpret it in the same way, so
 * syntax that only one of them supports is an error. It matches {@link Characters}.
 */
public final class Ere {

    static final char MARK = '\uFEFF';

    private static final String CONTROL = "\\x00-\\x1f\\x7f";
    private static final Map<String, String> CLASSES = Map.ofEntries(
            Map.entry("alpha", "\\p{IsAlphabetic}"),
            Map.entry("digit", "0-9"),
            Map.entry("alnum", "\\p{IsAlphabetic}0-9"),
            Map.entry("upper", "\\p{Lu}"),
            Map.entry("lower", "\\p{Ll}"),
            Map.entry("space", "\\t\\n\\x0B\\f\\r "),
            Map.entry("blank", "\\t "),
            Map.entry("punct", "\\p{Punct}\\p{P}\\p{S}"),
            Map.entry("print", "\\P{C}"),
            Map.entry("graph", "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}"),
            Map.entry("cntrl", CONTROL),
            Map.entry("xdigit", "0-9A-Fa-f"));

    private final String field;
    private final String text;
    private final StringBuilder translated = new StringBuilder();
    private int at;
    private boolean repeatable;
    private int depth;

    /** The runs of characters that every match has, with line breaks between them. */
    private final StringBuilder required = new StringBuilder();

    private boolean hasAlternatives;
    private boolean namesMark;
    private boolean namesReturn;

    private Ere(String field, String text) {
        this.field = field;
        this.text = text;
    }

    /**
     * Compiles the expression, for lines of characters.
     *
     * @param field the name of the field, for errors
     */
    public static Pattern compile(String field, String text) {
        return new Ere(field, text).compile();
    }

    /** Tests whether the expression matches anywhere in a line in which each character is a byte. */
    public static Predicate<String> finding(String field, String text) {
        Ere expression = new Ere(field, text);
        Predicate<String> finds = expression.compile().asPredicate();
        String longest = expression.hasAlternatives
                ? ""
                : expression
                        .required
                        .toString()
                        .lines()
                        .max(Comparator.comparingInt(String::length))
                        .orElse("");
        return new LineSearch(longest, line -> LargeStack.ifNeeded(() -> finds.test(Characters.of(line))));
    }

    /** Returns {@code file} with the byte order mark and the stray carriage returns in its lines, if the expression names them. */
    static TextFile seen(String text, TextFile file) {
        if (file.isPlain()) {
            return file;
        }
        Ere expression = read(text);
        return file.showing(expression.namesMark, expression.namesReturn);
    }

    /** Returns {@code shown} if it has more of the wanted lines than {@code file}. Otherwise, a line that is set keeps its ends. */
    static TextFile ifFoundMore(TextFile shown, TextFile file, Predicate<String> wanted) {
        return shown.lines().count(wanted) > file.lines().count(wanted) ? shown : file;
    }

    /** An expression cannot contain a carriage return, so {@code [:cntrl:]} is its only name. */
    static boolean namesReturn(String text) {
        return read(text).namesReturn;
    }

    private static Ere read(String text) {
        Ere expression = new Ere("match", text);
        expression.compile();
        return expression;
    }

    private Pattern compile() {
        if (text.chars().anyMatch(c -> c < ' ' && c != '\t')) {
            throw new BadResource(Messages.text("Ere.controlCharacter", field));
        }

        while (at < text.length()) {
            char c = text.charAt(at++);
            switch (c) {
                case '\\' -> escaped();
                case '[' -> bracket();
                case '*', '+', '?' -> repeat(String.valueOf(c));
                case '{' -> interval();
                case '(' -> {
                    depth++;
                    plain("(", false);
                }
                case ')' -> {
                    if (--depth < 0) {
                        throw wrong(Messages.text("Ere.unopenedParenthesis"));
                    }
                    plain(")", true);
                }
                case '|' -> {
                    hasAlternatives |= depth == 0;
                    plain("|", false);
                }
                case '^' -> plain("\\A", false);
                case '$' -> plain("\\z", false);
                case '.' -> plain(".", true);
                default -> character(c);
            }
        }
        if (depth > 0) {
            throw wrong(Messages.text("Ere.unclosedParenthesis"));
        }
        try {
            return Pattern.compile(translated.toString(), Pattern.DOTALL);
        } catch (PatternSyntaxException e) {
            throw wrong(Messages.text("Ere.backwardRange"));
        }
    }

    private void plain(String part, boolean canBeRepeated) {
        translated.append(part);
        required.append('\n');
        repeatable = canBeRepeated;
    }

    private void character(char c) {
        plain(literal(c), true);
        namesMark |= c == MARK;
        if (depth == 0 && c <= '~') {
            required.setCharAt(required.length() - 1, c);
        }
    }

    private void escaped() {
        if (at == text.length()) {
            throw wrong(Messages.text("Ere.trailingBackslash"));
        }
        char c = text.charAt(at++);
        if (Character.isLetterOrDigit(c) || c == '<' || c == '>' || c == '`' || c == '\'' || c > '~') {
            throw unknown(c);
        }
        character(c);
    }

    private void repeat(String quantifier) {
        if (!repeatable) {
            throw wrong(Messages.text("Ere.nothingToRepeat", quantifier));
        }
        required.setLength(required.length() - 1);
        plain(quantifier, false);
    }

    private void interval() {
        int end = text.indexOf('}', at);
        String inside = end < 0 ? "" : text.substring(at, end);
        if (!inside.matches("\\d{1,3}(,\\d{0,3})?")) {
            throw wrong(Messages.text("Ere.invalidBrace"));
        }
        at = end + 1;
        repeat("{" + inside + "}");
    }

    /**
     * In brackets, a backslash is a normal character. Only {@code ]}, {@code -} and classes have a special meaning. But
     * {@code sed} treats {@code [\n]} as a line break.
     */
    private void bracket() {
        StringBuilder set = new StringBuilder("[");
        if (at < text.length() && text.charAt(at) == '^') {
            set.append('^');
            at++;
        }
        boolean first = true;
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == ']' && !first) {
                if (set.indexOf("[^") != 0) {
                    namesMark |= set.indexOf(String.valueOf(MARK)) >= 0;
                    namesReturn |= set.indexOf(CONTROL) >= 0;
                }
                plain(set.append(']').toString(), true);
                return;
            }
            first = false;
            if (c == '\\' && at < text.length() && Character.isLetterOrDigit(text.charAt(at))) {
                throw unknown(text.charAt(at));
            }
            if (c == '[' && at < text.length() && ":.=".indexOf(text.charAt(at)) >= 0) {
                set.append(named());
            } else {
                set.append(c == '-' && inRange(set) ? "-" : literal(c));
            }
        }
        throw wrong(Messages.text("Ere.unclosedBracket"));
    }

    /** True if a {@code -} here is between two members and means a range. Otherwise it is a member. */
    private boolean inRange(StringBuilder set) {
        boolean first = set.length() == (set.indexOf("[^") == 0 ? 2 : 1);
        return !first && at < text.length() && text.charAt(at) != ']';
    }

    private String named() {
        int end = text.indexOf(":]", at + 1);
        String name = end < 0 || text.charAt(at) != ':' ? "" : text.substring(at + 1, end);
        String translated = CLASSES.get(name);
        if (translated == null) {
            throw wrong(Messages.text(
                    "Ere.unportableClass",
                    String.join(", ", CLASSES.keySet().stream().sorted().toList())));
        }
        at = end + 2;
        return translated;
    }

    private static String literal(char c) {
        boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c > '~';
        return letter ? String.valueOf(c) : "\\x" + HexFormat.of().toHexDigits((byte) c);
    }

    private BadResource unknown(char escaped) {
        return wrong(Messages.text("Ere.unportableEscape", escaped));
    }

    private BadResource wrong(String what) {
        return new BadResource(field + " " + what);
    }
}
