package dev.suil.internal.template;

import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.template.python.TimeLimit;
import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value that only a host or a key can give. It is a string that holds its expression between two of Unicode's
 * noncharacters, so it passes through macros, variables and fields, and the text around it stays known. Equal
 * expressions have equal values on a host. The marks have a meaning only in a declaration with {@link RecordedReads}.
 */
public final class Unknown {
    private static final char OPEN = 0xFDD0;
    private static final char CLOSE = 0xFDD1;

    /** A longer expression is shown as its first source and a digest. */
    private static final int LONGEST = 60;

    private static final Pattern SOURCE =
            Pattern.compile("[\\w-]+\\.[\\w.]+ of [\\w.-]+|(host\\.|facts\\.|ansible_)[\\w.]+|sha256:\\w{8}");

    private Unknown() {}

    public static String of(String expression) {
        if (expression.length() <= LONGEST && expression.indexOf('\n') < 0) {
            return block(expression);
        }
        Matcher source = SOURCE.matcher(expression);
        return block((source.find() ? source.group() + " " : "") + "... #" + digest(expression));
    }

    static String digest(String text) {
        String digest = Bytes.of(text).sha256();
        return digest.substring(digest.length() - 12);
    }

    /** Text of any length that is unknown as a whole. */
    static String block(String text) {
        return OPEN + text + CLOSE;
    }

    /** Whether {@code value} is unknown, or is a string with an unknown part. */
    public static boolean is(@Nullable Object value) {
        return DataAttributes.unwrapped(value) instanceof String text && text.indexOf(OPEN) >= 0;
    }

    /** The text with each unknown part as {@code <host.cpus>}. */
    public static String shown(String text) {
        return text.replace(OPEN, '<').replace(CLOSE, '>').replace(OpenLists.MARK, "");
    }

    /** Returns {@code text} with {@code more} at the end of its last unknown part. */
    static String extended(String text, String more) {
        return new StringBuilder(text)
                .insert(Math.max(0, text.lastIndexOf(CLOSE)), more)
                .toString();
    }

    /** The items of a rendered list. A comma inside an unknown part separates none. */
    public static List<String> items(String list) {
        return split(list, ",").stream()
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Like {@link #items}, for the lines of a text. */
    public static List<String> lines(String text) {
        return split(text, "\n");
    }

    private static List<String> split(String text, String separator) {
        List<String> items = new ArrayList<>();
        StringBuilder item = new StringBuilder();
        for (String part : parts(text)) {
            if (part.equals(separator)) {
                items.add(item.toString());
                item.setLength(0);
            } else {
                item.append(part);
            }
        }
        items.add(item.toString());
        return items;
    }

    public static boolean startsWithOne(String text) {
        return text.replace(OpenLists.MARK, "").indexOf(OPEN) == 0;
    }

    /** The unknown at a key of the unknown {@code owner}. */
    static String child(@Nullable Object owner, @Nullable Object key) {
        return of(operand(owner) + (key instanceof String name && !is(name) ? "." + name : "[" + written(key) + "]"));
    }

    /** An unknown route as a mapping, so that its names are still checked; null for any other value. */
    static @Nullable Map<String, String> route(@Nullable Object value) {
        if (!is(value) || !(of("host.ipv4").equals(value) || of("host.ipv6").equals(value))) {
            return null;
        }
        return Stream.of("address", "interface", "gateway", "prefix")
                .collect(Collectors.toMap(key -> key, key -> child(value, key)));
    }

    /** A value as a part of an expression. Values that a template can tell apart get different texts. */
    public static String written(@Nullable Object given) {
        Object value = OpenLists.single(DataAttributes.unwrapped(given));
        if (value instanceof String text) {
            if (text.indexOf(OPEN) == 0
                    && (text.indexOf(CLOSE) == text.length() - 1 || parts(text).size() == 1)) {
                return shown(text.substring(1, text.length() - 1));
            }
            return BareWords.truth(text) != null
                    ? text
                    : "'"
                            + shown(text)
                                    .replace("\\", "\\\\")
                                    .replace("'", "\\'")
                                    .replace("\n", "\\n") + "'";
        } else if (value instanceof Map<?, ?> map) {
            return "{" + listed(map.entrySet())
                    + (map instanceof KnownKeys
                            ? "; " + listed(KnownKeys.all(map).entrySet())
                            : "") + "}";
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return written(entry.getKey()) + ": " + written(entry.getValue());
        } else if (value instanceof Collection<?> items) {
            return "[" + listed(items) + "]";
        }
        return value == null || value instanceof Number || value instanceof Boolean
                ? String.valueOf(value)
                : "undefined";
    }

    static String listed(Collection<?> values) {
        TimeLimit.check();
        return values.stream().map(Unknown::written).collect(Collectors.joining(", "));
    }

    /** Like {@link #written}, in brackets if it has operators of its own. */
    static String operand(@Nullable Object value) {
        String text = written(value);
        return is(value) && text.contains(" ") ? "(" + text + ")" : text;
    }

    /** Whether {@code word} is in {@code value} before its first unknown part. */
    static boolean surelyHas(@Nullable Object value, @Nullable Object word) {
        return value instanceof String text
                && word instanceof String known
                && is(text)
                && text.substring(0, text.indexOf(OPEN)).contains(known);
    }

    /** Whether two texts differ, whatever their unknown parts turn out to be. */
    public static boolean differ(String one, String other) {
        if (!OpenLists.gaps(one).equals(OpenLists.gaps(other))) {
            return false;
        }
        List<String> a = parts(one);
        List<String> b = parts(other);
        int shorter = Math.min(a.size(), b.size());
        int start = 0;
        int end = 0;
        while (start < shorter && a.get(start).equals(b.get(start))) {
            start++;
        }
        while (start + end < shorter && a.get(a.size() - 1 - end).equals(b.get(b.size() - 1 - end))) {
            end++;
        }
        a = a.subList(start, a.size() - end);
        b = b.subList(start, b.size() - end);
        if (a.isEmpty() || b.isEmpty()) {
            return Stream.concat(a.stream(), b.stream()).anyMatch(part -> !is(part));
        }
        return !is(a.get(0) + b.get(0)) || !is(a.get(a.size() - 1) + b.get(b.size() - 1));
    }

    /** Each known character, and each outermost unknown. */
    private static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            depth += text.charAt(i) == OPEN ? 1 : text.charAt(i) == CLOSE && depth > 0 ? -1 : 0;
            if (depth == 0 || i == text.length() - 1) {
                parts.add(text.substring(start, i + 1));
                start = i + 1;
            }
        }
        return parts;
    }
}
