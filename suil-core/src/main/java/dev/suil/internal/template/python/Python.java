package dev.suil.internal.template.python;

import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Tuple;
import dev.suil.internal.template.value.Undefined;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** How Python prints, compares and iterates values. */
public final class Python {

    private Python() {}

    /** The kind of a value, for messages, such as {@code a mapping}. */
    public static String kind(@Nullable Object value) {
        if (Undefined.used(value) == null) {
            return Messages.text("Kinds.empty");
        } else if (value instanceof Map) {
            return Messages.text("Kinds.mapping");
        } else if (value instanceof Collection) {
            return Messages.text("Kinds.list");
        } else if (value instanceof Number) {
            return Messages.text("Kinds.number");
        }
        return value instanceof Boolean ? Messages.text("Kinds.boolean") : Messages.text("Kinds.string");
    }

    static IllegalArgumentException expected(String kind, @Nullable Object value) {
        return new IllegalArgumentException(Messages.text("Python.expected", kind, kind(value)));
    }

    static IllegalArgumentException invalid(String argument) {
        return new IllegalArgumentException(Messages.text("Python.invalid", argument));
    }

    public static boolean isTrue(@Nullable Object value) {
        if (value instanceof Boolean is) {
            return is;
        } else if (value instanceof MarkedText.Word word) {
            return word.truth();
        } else if (value instanceof MarkedText.NumberLabel label) {
            return isTrue(label.number());
        }
        return MarkedText.unmarked(value) instanceof String text
                ? !text.isEmpty()
                : Truth.ofObject(Undefined.used(value));
    }

    /** Any value as a string, like {@code str()}. */
    public static String str(@Nullable Object value) {
        if (MarkedText.unmarked(value) instanceof String text) {
            return text;
        }
        return value instanceof Undefined undefined ? undefined.text() : repr(value);
    }

    /** A single value as the data would spell it: {@code true} in lower case, and null as nothing. */
    public static String plain(@Nullable Object given) {
        Object value = Undefined.used(given);
        if (value instanceof Map || value instanceof Collection) {
            throw new IllegalArgumentException(Messages.text("Python.notSingle", kind(value)));
        }
        return given == null ? "" : value instanceof Boolean ? value.toString() : str(given);
    }

    /** A value as Python code, like {@code repr()}. */
    static String repr(@Nullable Object given) {
        Object value = MarkedText.unmarked(Undefined.used(given));
        if (value == null) {
            return "None";
        } else if (value instanceof Boolean is) {
            return is ? "True" : "False";
        } else if (value instanceof Number number) {
            return Numbers.text(number);
        } else if (value instanceof String text) {
            return quoted(text);
        }

        if (value instanceof Map<?, ?> map) {
            StringJoiner all = new StringJoiner(", ", "{", "}");
            map.forEach((key, item) -> all.add(repr(key) + ": " + repr(item)));
            return all.toString();
        } else if (value instanceof Collection<?> list) {
            String items = list.stream().map(Python::repr).collect(Collectors.joining(", "));
            return value instanceof Tuple ? "(" + items + (list.size() == 1 ? ",)" : ")") : "[" + items + "]";
        }
        throw new IllegalArgumentException(Messages.text("Python.notPrintable"));
    }

    private static String quoted(String text) {
        char quote = text.contains("'") && !text.contains("\"") ? '"' : '\'';
        StringBuilder out = new StringBuilder().append(quote);
        text.codePoints().forEach(c -> {
            int escape = "\n\r\t\\".indexOf(c);
            if (escape >= 0 || c == quote) {
                out.append('\\').append(escape >= 0 ? "nrt\\".charAt(escape) : quote);
            } else if (c != ' '
                    && (Character.isISOControl(c)
                            || Character.isSpaceChar(c)
                            || Character.getType(c) == Character.FORMAT)) {
                out.append(c < 0x100 ? "\\x" : c < 0x10000 ? "\\u" : "\\U")
                        .append(hex(c, c < 0x100 ? 2 : c < 0x10000 ? 4 : 8));
            } else {
                out.appendCodePoint(c);
            }
        });
        return out.append(quote).toString();
    }

    static String hex(int number, int digits) {
        return HexFormat.of().toHexDigits(number).substring(8 - digits);
    }

    /** A value that must be a string. */
    static String string(@Nullable Object value) {
        if (value instanceof String || value instanceof MarkedText || value instanceof Undefined) {
            return str(value);
        }
        throw expected(Messages.text("Kinds.string"), value);
    }

    /** A value that must be a mapping. */
    static Map<?, ?> mapping(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map;
        } else if (value instanceof Undefined && Undefined.used(value) == null) {
            return Map.of();
        }
        throw expected(Messages.text("Kinds.mapping"), value);
    }

    /** A new list with the items of a list, the keys of a mapping or the characters of a string. */
    public static List<@Nullable Object> list(@Nullable Object value) {
        if (value instanceof Collection<?> items) {
            return new ArrayList<>(items);
        } else if (MarkedText.unmarked(value) instanceof String text) {
            return new ArrayList<>(
                    text.codePoints().mapToObj(Character::toString).toList());
        } else if (value instanceof Map || value instanceof Undefined) {
            return new ArrayList<>(mapping(value).keySet());
        }
        throw expected(Messages.text("Kinds.list"), value);
    }

    /** A new list with the result of {@code rule} for each item. */
    static List<@Nullable Object> each(@Nullable Object value, Function<@Nullable Object, @Nullable Object> rule) {
        List<@Nullable Object> items = list(value);
        items.replaceAll(rule::apply);
        return items;
    }

    /** The keys and values of a mapping, as pairs. */
    static List<@Nullable Object> items(@Nullable Object value) {
        List<@Nullable Object> items = new ArrayList<>();
        mapping(value).forEach((key, item) -> items.add(Tuple.pair(key, item)));
        return items;
    }

    static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    public static boolean equal(@Nullable Object left, @Nullable Object right) {
        Object a = Undefined.used(left);
        Object b = Undefined.used(right);
        if (a instanceof MarkedText || b instanceof MarkedText) {
            return a instanceof MarkedText marked ? equalsMarked(marked, b) : equal(b, a);
        } else if (a instanceof String || b instanceof String) {
            return Objects.equals(a, b)
                    || ((Numbers.isStringInAnsible(a) || Numbers.isStringInAnsible(b))
                            && String.valueOf(a).equals(String.valueOf(b)));
        } else if (Numbers.is(a) && Numbers.is(b)) {
            return Numbers.exact(a).compareTo(Numbers.exact(b)) == 0;
        }

        if (a instanceof Map<?, ?> one && b instanceof Map<?, ?> other) {
            return one.size() == other.size()
                    && one.keySet().stream()
                            .allMatch(key -> other.containsKey(key) && equal(one.get(key), other.get(key)));
        } else if (a instanceof List<?> one && b instanceof List<?> other) {
            return (a instanceof Tuple) == (b instanceof Tuple)
                    && one.size() == other.size()
                    && IntStream.range(0, one.size()).allMatch(i -> equal(one.get(i), other.get(i)));
        }
        return Objects.equals(a, b);
    }

    private static boolean equalsMarked(MarkedText marked, @Nullable Object other) {
        if (marked.text().equals(MarkedText.unmarked(other))) {
            return true;
        } else if (marked instanceof MarkedText.Word word) {
            return Numbers.is(MarkedText.typed(other)) && equal(word.truth(), MarkedText.typed(other));
        }
        return other instanceof Number && compare(marked, other) == 0;
    }

    /** A value for use as a key. */
    public static @Nullable Object asKey(@Nullable Object value) {
        return MarkedText.unmarked(Undefined.used(value));
    }

    /** Compares like {@code compareTo}. */
    public static int compare(@Nullable Object left, @Nullable Object right) {
        if (left instanceof Unknown || right instanceof Unknown) { // the gaps of a list go to its end
            return left instanceof Unknown && right instanceof Unknown
                    ? left.toString().compareTo(right.toString())
                    : left instanceof Unknown ? 1 : -1;
        } else if ((left instanceof MarkedText.Release || right instanceof MarkedText.Release)
                && isTextOrNumber(left)
                && isTextOrNumber(right)) {
            return Versions.compare(str(left), str(right));
        }
        boolean texts = MarkedText.unmarked(left) instanceof String && MarkedText.unmarked(right) instanceof String;
        Object a = texts ? MarkedText.unmarked(left) : meant(left);
        Object b = texts ? MarkedText.unmarked(right) : meant(right);
        if (Numbers.is(a) && Numbers.is(b)) {
            return Numbers.exact(a).compareTo(Numbers.exact(b));
        } else if (a instanceof String one && b instanceof String other) {

            return Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray());
        } else if (a instanceof List<?> one
                && b instanceof List<?> other
                && (a instanceof Tuple) == (b instanceof Tuple)) {
            for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
                if (!equal(one.get(i), other.get(i))) {
                    return compare(one.get(i), other.get(i));
                }
            }
            return Integer.compare(one.size(), other.size());
        }
        throw new IllegalArgumentException(Messages.text("Python.notComparable", kind(a), kind(b)));
    }

    private static boolean isTextOrNumber(@Nullable Object value) {
        return MarkedText.unmarked(value) instanceof String || value instanceof Number;
    }

    /** What a marked text means beside a value that is not a text. */
    private static @Nullable Object meant(@Nullable Object value) {
        return value instanceof MarkedText.NumberLabel label ? label.number() : MarkedText.typed(value);
    }

    public static boolean contains(@Nullable Object container, @Nullable Object item) {
        if (MarkedText.unmarked(container) instanceof String text) {
            return !Undefined.isEmpty(item) && text.contains(string(item));
        } else if (container instanceof Map<?, ?> map) {
            return key(map, item) != null;
        }
        return list(container).stream().anyMatch(one -> equal(one, item));
    }

    /** The key under which {@code map} holds {@code key}; null if there is none. In data, all keys are strings. */
    public static @Nullable Object key(Map<?, ?> map, @Nullable Object wanted) {
        Object key = asKey(wanted);
        if (key == null || map.containsKey(key)) {
            return key;
        } else if (wanted instanceof MarkedText || key instanceof Number || key instanceof Boolean) {
            return map.containsKey(key.toString())
                    ? key.toString()
                    : map.keySet().stream()
                            .filter(one -> equal(one, wanted))
                            .findFirst()
                            .orElse(null);
        }
        return null;
    }

    /** The value at a key or position, which counts from the end if it is negative; else {@code otherwise}. */
    public static @Nullable Object item(@Nullable Object value, @Nullable Object key, @Nullable Object otherwise) {
        if (value instanceof Map<?, ?> map) {
            Object found = key(map, key);
            if (found == null && map instanceof KnownKeys known && MarkedText.unmarked(key) instanceof String name) {
                return known.absent(name, otherwise);
            }
            return found == null ? otherwise : map.get(found);
        } else if (value instanceof Tuple tuple
                && key instanceof String
                && tuple.names().contains(key)) {
            return tuple.get(tuple.names().indexOf(key));
        } else if ((value instanceof List || MarkedText.unmarked(value) instanceof String) && Numbers.isWhole(key)) {
            List<?> items = value instanceof List<?> list ? list : list(value);
            long position = Numbers.clamped(key);
            position += position < 0 ? items.size() : 0;
            return position >= 0 && position < items.size() ? items.get((int) position) : otherwise;
        }
        return otherwise;
    }

    /** The value at a dotted path such as {@code a.0.b}; the value itself if {@code path} is null. */
    static @Nullable Object attribute(@Nullable Object value, @Nullable Object path) {
        Object here = value;
        for (String key : path == null ? new String[0] : str(path).split("\\.", -1)) {
            if (!(here instanceof Undefined)) {
                Undefined missing = Undefined.because(Messages.text("Python.noAttribute"));
                here = item(here, key.matches("\\d{1,9}") ? Long.valueOf(key) : key, missing);
            }
        }
        return here;
    }

    /** {@code value[start:stop:step]} */
    public static Object slice(
            @Nullable Object value, @Nullable Object start, @Nullable Object stop, @Nullable Object by) {
        if (value instanceof Map) {
            throw expected(Messages.text("Kinds.list"), value);
        }
        List<@Nullable Object> all = list(value);
        long step = by == null ? 1 : Numbers.clamped(by);
        if (step == 0) {
            throw invalid("step");
        }
        long first = step > 0 ? 0 : -1;
        long last = all.size() + first;
        long from = start == null ? (step > 0 ? first : last) : bound(start, all.size(), first);
        long to = stop == null ? (step > 0 ? last : first) : bound(stop, all.size(), first);
        List<@Nullable Object> items = new ArrayList<>();
        for (long i = from; step > 0 ? i < to : i > to; i += step) {
            items.add(all.get((int) i));
        }
        return MarkedText.unmarked(value) instanceof String
                ? join(items, "")
                : value instanceof Tuple ? new Tuple(items) : items;
    }

    private static long bound(Object position, int size, long first) {
        long at = Numbers.clamped(position);
        return Math.max(first, Math.min(size + first, at < 0 ? at + size : at));
    }

    /** Like {@link #join}, and keeps the unknown parts of the items. */
    public static CharSequence joined(Collection<?> items, String separator) {
        Unknown.Builder all = new Unknown.Builder();
        String before = "";
        for (Object item : items) {
            all.append(before).append(item instanceof Unknown unknown ? unknown : str(item));
            before = separator;
        }
        return all.build();
    }

    static String join(Collection<?> items, String separator) {
        return items.stream().map(Python::str).collect(Collectors.joining(separator));
    }
}
