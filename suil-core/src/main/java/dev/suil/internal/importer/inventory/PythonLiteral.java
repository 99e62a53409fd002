package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.Messages;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a value in an INI inventory as a Python literal, such as {@code 80}, {@code True} or {@code ['a', 'b']}.
 * Anything else is a string.
 */
final class PythonLiteral {

    private static final Pattern PREFIXED = Pattern.compile("0[xX][0-9a-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+");
    private static final Pattern NUMBER =
            Pattern.compile("([0-9][0-9_]*\\.?[0-9_]*|\\.[0-9][0-9_]*)([eE][-+]?[0-9]+)?");
    private static final Pattern LEADING_ZERO = Pattern.compile("0[0-9_]*[1-9][0-9_]*");
    private static final Pattern WORD = Pattern.compile("[A-Za-z_][A-Za-z_0-9]*");

    private final String text;
    private final Origin place;
    private int at;
    private int depth;

    private PythonLiteral(String text, Origin place) {
        this.text = text;
        this.place = place;
    }

    /** Parses {@code text}. The result and all nested values get the same location. */
    static Value read(String text, Origin place) {
        PythonLiteral literal = new PythonLiteral(text, place);
        Value value = literal.value();
        return value != null && literal.isAtEnd() ? value : Scalar.text(text, place);
    }

    private boolean isAtEnd() {
        skipSpace();
        return at == text.length() || text.charAt(at) == '#';
    }

    /** Parses the value at the current position. Returns null if it is not a literal. */
    private @Nullable Value value() {
        skipSpace();
        if (at == text.length()) {
            return null;
        }
        if (++depth > Contents.MAX_DEPTH) {
            throw new SuilException(
                    List.of(IniSource.bad(place, Messages.text("TreeBuilder.tooDeep", Contents.MAX_DEPTH))));
        }
        Value value = switch (text.charAt(at)) {
            case '[' -> list(']');
            case '(' -> list(')');
            case '{' -> mapping();
            case '\'', '"' -> string();
            case '+', '-', '.', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
            default -> word();
        };
        depth--;
        return value;
    }

    private @Nullable Value word() {
        String word = match(WORD);
        if (word == null) {
            return null;
        }
        boolean quoted = at < text.length() && (text.charAt(at) == '\'' || text.charAt(at) == '"');
        return switch (word) {
            case "True", "False" -> new Scalar(Scalar.Type.BOOLEAN, word.toLowerCase(Locale.ROOT), place);
            case "None" -> new Scalar(Scalar.Type.NULL, "null", place);
            case "u", "U" -> quoted ? string() : null;
            default -> null;
        };
    }

    private @Nullable Value number() {
        boolean negative = text.charAt(at) == '-';
        at += negative || text.charAt(at) == '+' ? 1 : 0;
        String prefixed = match(PREFIXED);
        String number = prefixed == null ? match(NUMBER) : prefixed;
        boolean ends = at == text.length() || !Character.isLetterOrDigit(text.charAt(at)) && text.charAt(at) != '.';
        if (number == null
                || !ends
                || number.endsWith("_")
                || LEADING_ZERO.matcher(number).matches()) {
            return null;
        }
        String dense = number.replace("_", "");
        String sign = negative ? "-" : "";
        if (prefixed != null) {
            int radix = switch (Character.toLowerCase(dense.charAt(1))) {
                case 'x' -> 16;
                case 'o' -> 8;
                default -> 2;
            };
            return new Scalar(Scalar.Type.INTEGER, new BigInteger(sign + dense.substring(2), radix).toString(), place);
        }
        boolean whole = dense.chars().allMatch(Character::isDigit);
        return new Scalar(
                whole ? Scalar.Type.INTEGER : Scalar.Type.FLOAT,
                (whole ? new BigInteger(sign + dense) : new BigDecimal(sign + dense)).toString(),
                place);
    }

    /** Parses one or more adjacent strings and concatenates them. */
    private @Nullable Value string() {
        StringBuilder all = new StringBuilder();
        while (at < text.length() && (text.charAt(at) == '\'' || text.charAt(at) == '"')) {
            char quote = text.charAt(at++);
            while (at < text.length() && text.charAt(at) != quote) {
                char c = text.charAt(at++);
                if (c == '\\' && at < text.length()) {
                    escape(all);
                } else {
                    all.append(c);
                }
            }
            if (at++ >= text.length()) {
                return null;
            }
            skipSpace();
        }
        return Scalar.text(all.toString(), place);
    }

    private void escape(StringBuilder all) {
        char c = text.charAt(at++);
        int digits = c == 'x' ? 2 : c == 'u' ? 4 : 0;
        if (digits > 0 && text.substring(at).matches("(?s)[0-9a-fA-F]{" + digits + "}.*")) {
            all.append((char) Integer.parseInt(text, at, at + digits, 16));
            at += digits;
            return;
        }
        switch (c) {
            case 'n' -> all.append('\n');
            case 't' -> all.append('\t');
            case 'r' -> all.append('\r');
            case '\\', '\'', '"' -> all.append(c);
            default -> all.append('\\').append(c);
        }
    }

    private @Nullable Value list(char end) {
        List<Value> items = new ArrayList<>();
        boolean commas = false;
        at++;
        while (!skipped(end)) {
            Value item = value();
            if (item == null) {
                return null;
            }
            items.add(item);
            boolean comma = skipped(',');
            commas |= comma;
            if (!comma && !isNext(end)) {
                return null;
            }
        }
        return end == ')' && items.size() == 1 && !commas ? items.get(0) : new Sequence(items, place);
    }

    private @Nullable Value mapping() {
        Map<String, Value> entries = new LinkedHashMap<>();
        at++;
        while (!skipped('}')) {
            Value key = value();
            if (!(key instanceof Scalar) || !skipped(':')) {
                return null;
            }
            Value value = value();
            if (value == null || !skipped(',') && !isNext('}')) {
                return null;
            }
            entries.put(key.toString(), value);
        }
        ArrayEntries.Builder<Value> all = new ArrayEntries.Builder<>(entries.size());
        entries.forEach((key, value) -> all.add(key, place, value));
        return new Mapping(all.build(), place);
    }

    private boolean isNext(char c) {
        skipSpace();
        return at < text.length() && text.charAt(at) == c;
    }

    private boolean skipped(char c) {
        boolean next = isNext(c);
        at += next ? 1 : 0;
        return next;
    }

    private void skipSpace() {
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
            at++;
        }
    }

    private @Nullable String match(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return null;
        }
        at = matcher.end();
        return matcher.group();
    }
}
