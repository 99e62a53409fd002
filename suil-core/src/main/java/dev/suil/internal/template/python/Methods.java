package dev.suil.internal.template.python;

import static dev.suil.internal.template.python.Python.str;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Tuple;
import dev.suil.internal.template.value.Undefined;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The methods of Python's strings, lists and mappings. */
public final class Methods {

    private static final Map<String, Builtin> OF_STRINGS = ofStrings();
    private static final Map<String, Builtin> OF_LISTS = ofLists();
    private static final Map<String, Builtin> OF_MAPPINGS = ofMappings();

    private static final Set<String> NAMES = allNames();

    private Methods() {}

    /** The names of all methods. */
    public static Set<String> names() {
        return NAMES;
    }

    private static Set<String> allNames() {
        Set<String> names = new TreeSet<>(OF_STRINGS.keySet());
        names.addAll(OF_LISTS.keySet());
        names.addAll(OF_MAPPINGS.keySet());
        return Collections.unmodifiableSet(names);
    }

    /** The method of {@code value}; null if it has none of that name. */
    public static @Nullable Builtin find(@Nullable Object value, String name) {
        if (MarkedText.unmarked(value) instanceof String) {
            return OF_STRINGS.get(name);
        }
        return value instanceof List ? OF_LISTS.get(name) : value instanceof Map ? OF_MAPPINGS.get(name) : null;
    }

    private static Map<String, Builtin> ofStrings() {
        Builtin.Table table = new Builtin.Table();
        table.add("lower", "", (x, args) -> str(x).toLowerCase(Locale.ROOT));
        table.add("upper", "", (x, args) -> str(x).toUpperCase(Locale.ROOT));
        table.add("capitalize", "", (x, args) -> capitalized(str(x)));
        table.add("title", "", (x, args) -> titled(str(x), "\\p{L}+"));
        table.add("strip", "chars", (x, args) -> stripped(str(x), args.get("chars"), true, true));
        table.add("lstrip", "chars", (x, args) -> stripped(str(x), args.get("chars"), true, false));
        table.add("rstrip", "chars", (x, args) -> stripped(str(x), args.get("chars"), false, true));
        table.add("startswith", "prefix", (x, args) -> any(args.required("prefix"), str(x)::startsWith));
        table.add("endswith", "suffix", (x, args) -> any(args.required("suffix"), str(x)::endsWith));
        table.add(
                "removeprefix",
                "prefix",
                (x, args) -> str(x).replaceFirst("^" + Pattern.quote(args.text("prefix")), ""));
        table.add(
                "removesuffix",
                "suffix",
                (x, args) -> str(x).replaceFirst(Pattern.quote(args.text("suffix")) + "\\z", ""));
        table.add("split", "sep maxsplit", (x, args) -> split(str(x), args.get("sep"), args.number("maxsplit", -1)));
        table.add("rsplit", "sep maxsplit", (x, args) -> {
            Object separator = args.get("sep") == null ? null : reversed(args.text("sep"));
            List<String> parts = split(reversed(str(x)), separator, args.number("maxsplit", -1));
            Collections.reverse(parts);
            parts.replaceAll(Methods::reversed);
            return parts;
        });
        table.add("splitlines", "", (x, args) -> Python.list(str(x).lines().toList()));
        table.add("partition", "sep", (x, args) -> partition(str(x), args.text("sep"), true));
        table.add("rpartition", "sep", (x, args) -> partition(str(x), args.text("sep"), false));
        table.add(
                "replace",
                "old new count",
                (x, args) -> replaced(str(x), args.text("old"), args.text("new"), args.number("count", -1)));
        table.add(
                "join", "items", (x, args) -> Python.join(Python.each(args.required("items"), Python::string), str(x)));
        table.add("format", "*", (x, args) -> Formats.braces(str(x), args));
        table.add("find", "sub", (x, args) -> position(str(x), str(x).indexOf(args.text("sub"))));
        table.add("rfind", "sub", (x, args) -> position(str(x), str(x).lastIndexOf(args.text("sub"))));
        table.add("index", "sub", (x, args) -> position(str(x), found(str(x).indexOf(args.text("sub")))));
        table.add(
                "count",
                "sub",
                (x, args) -> Pattern.compile(Pattern.quote(args.text("sub")))
                        .matcher(str(x))
                        .results()
                        .count());
        table.add(
                "zfill",
                "width",
                (x, args) -> Formats.padded(str(x), args.number("width", 0), "0", str(x).startsWith(" ") ? ">" : "="));
        table.add(
                "ljust",
                "width fillchar",
                (x, args) -> Formats.padded(str(x), args.number("width", 0), args.text("fillchar", " "), "<"));
        table.add(
                "rjust",
                "width fillchar",
                (x, args) -> Formats.padded(str(x), args.number("width", 0), args.text("fillchar", " "), ">"));
        table.add(
                "center",
                "width fillchar",
                (x, args) -> centered(str(x), args.number("width", 0), args.text("fillchar", " ")));
        table.add("isdigit isnumeric isdecimal", "", (x, args) -> str(x).matches("\\p{Nd}+"));
        table.add("isalpha", "", (x, args) -> str(x).matches("\\p{L}+"));
        table.add("isalnum", "", (x, args) -> str(x).matches("[\\p{L}\\p{N}]+"));
        table.add("isspace", "", (x, args) -> str(x).matches("(?U)\\s+"));
        table.add("islower", "", (x, args) -> hasOnly(str(x), Character::isLowerCase, Character::isUpperCase));
        table.add("isupper", "", (x, args) -> hasOnly(str(x), Character::isUpperCase, Character::isLowerCase));
        return table.all();
    }

    private static Map<String, Builtin> ofLists() {
        Builtin.Table table = new Builtin.Table();
        table.add("index", "value", (x, args) -> (long) index(x, args.required("value")));
        table.add(
                "count",
                "value",
                (x, args) -> Python.list(x).stream()
                        .filter(one -> Python.equal(one, args.required("value")))
                        .count());
        table.add("copy", "", (x, args) -> Python.list(x));
        table.add("append", "value", nothing((x, args) -> list(x).add(args.required("value"))));
        table.add("extend", "items", nothing((x, args) -> list(x).addAll(Python.list(args.required("items")))));
        table.add("remove", "value", nothing((x, args) -> list(x).remove(index(x, args.required("value")))));
        table.add("clear", "", nothing((x, args) -> list(x).removeIf(one -> true)));
        table.add("insert", "index value", (x, args) -> {
            list(x).add(
                            Python.list(Python.slice(x, null, args.required("index"), null))
                                    .size(),
                            args.required("value"));
            return null;
        });
        table.add("pop", "index", (x, args) -> {
            int index = args.number("index", -1);
            index += index < 0 ? list(x).size() : 0;
            return list(x).remove(found(index < list(x).size() ? index : -1));
        });
        table.add("reverse", "", (x, args) -> {
            Collections.reverse(list(x));
            return null;
        });
        table.add("sort", "reverse", (x, args) -> {
            list(x).sort(args.flag("reverse", false) ? (a, b) -> Python.compare(b, a) : Python::compare);
            return null;
        });
        return table.all();
    }

    private static Map<String, Builtin> ofMappings() {
        Builtin.Table table = new Builtin.Table();
        table.add("items", "", (x, args) -> Python.items(x));
        table.add("keys", "", (x, args) -> Python.list(x));
        table.add("values", "", (x, args) -> Python.list(Python.mapping(x).values()));
        table.add("get", "key default", (x, args) -> {
            Object value = Python.item(x, args.required("key"), Undefined.EMPTY);
            return Undefined.EMPTY.equals(value) ? args.raw("default") : value;
        });
        table.add("copy", "", (x, args) -> new LinkedHashMap<>(Python.mapping(x)));
        table.add("update", "*", (x, args) -> {
            map(x).putAll(dict(args));
            return null;
        });
        table.add(
                "__setitem__",
                "key value",
                nothing((x, args) -> map(x).put(Python.asKey(args.required("key")), args.required("value"))));
        table.add("setdefault", "key default", (x, args) -> {
            if (!Python.contains(x, args.required("key"))) {
                map(x).put(Python.asKey(args.get("key")), args.get("default"));
            }
            return Python.item(x, args.get("key"), null);
        });
        table.add("pop", "key default", (x, args) -> {
            Object key = Python.key(map(x), args.required("key"));
            if (key == null && !args.given("default")) {
                throw notFound();
            }
            return key == null ? args.get("default") : map(x).remove(key);
        });
        return table.all();
    }

    /** The mapping that {@code dict(...)} builds from its arguments. */
    public static Map<@Nullable Object, @Nullable Object> dict(Builtin.Arguments args) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (Object source : args.positional()) {
            for (Object pair : source instanceof Map ? Python.items(source) : Python.list(source)) {
                List<@Nullable Object> both = Python.list(pair);
                if (both.size() != 2) {
                    throw new IllegalArgumentException(Messages.text("Methods.notPairs"));
                }
                map.put(Python.asKey(both.get(0)), both.get(1));
            }
        }
        map.putAll(args.named());
        return map;
    }

    private static Builtin.Rule nothing(Builtin.Rule change) {
        return (x, args) -> {
            change.apply(x, args);
            return null;
        };
    }

    @SuppressWarnings("unchecked") // the lists of a template hold any value
    private static List<@Nullable Object> list(@Nullable Object value) {
        if (value instanceof ArrayList) {
            return (List<@Nullable Object>) value;
        }
        throw new IllegalArgumentException(Messages.text("Methods.readOnly"));
    }

    @SuppressWarnings("unchecked") // the mappings of a template hold any value
    private static Map<@Nullable Object, @Nullable Object> map(@Nullable Object value) {
        if (value instanceof Map) {
            return (Map<@Nullable Object, @Nullable Object>) value;
        }
        throw new IllegalArgumentException(Messages.text("Methods.readOnly"));
    }

    private static int index(@Nullable Object list, @Nullable Object item) {
        List<@Nullable Object> items = Python.list(list);
        return IntStream.range(0, items.size())
                .filter(i -> Python.equal(items.get(i), item))
                .findFirst()
                .orElseThrow(Methods::notFound);
    }

    private static int found(int position) {
        if (position < 0) {
            throw notFound();
        }
        return position;
    }

    private static IllegalArgumentException notFound() {
        return new IllegalArgumentException(Messages.text("Methods.notFound"));
    }

    private static long position(String text, int index) {
        return index < 0 ? -1 : text.codePointCount(0, index);
    }

    private static boolean any(@Nullable Object wanted, Predicate<String> test) {
        return wanted instanceof List<?> all
                ? all.stream().map(Python::string).anyMatch(test)
                : test.test(Python.string(wanted));
    }

    static boolean hasOnly(String text, IntPredicate wanted, IntPredicate other) {
        return text.codePoints().anyMatch(wanted) && text.codePoints().noneMatch(other);
    }

    static String reversed(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    static String capitalized(String text) {
        int first = text.isEmpty() ? 0 : text.offsetByCodePoints(0, 1);
        return text.substring(0, first).toUpperCase(Locale.ROOT)
                + text.substring(first).toLowerCase(Locale.ROOT);
    }

    static String titled(String text, String word) {
        return Pattern.compile(word)
                .matcher(text)
                .replaceAll(one -> Matcher.quoteReplacement(capitalized(one.group())));
    }

    static String centered(String text, int width, String fill) {
        int room = Math.max(0, width - Python.length(text));
        int left = room / 2 + (room & width & 1);
        return fill.repeat(left) + text + fill.repeat(room - left);
    }

    static String stripped(String text, @Nullable Object chars, boolean left, boolean right) {
        IntPredicate goes = c -> chars == null
                ? Character.isWhitespace(c) || Character.isSpaceChar(c)
                : Python.string(chars).indexOf(c) >= 0;
        int start = 0;
        int end = text.length();
        while (left && start < end && goes.test(text.codePointAt(start))) {
            start = text.offsetByCodePoints(start, 1);
        }
        while (right && start < end && goes.test(text.codePointBefore(end))) {
            end = text.offsetByCodePoints(end, -1);
        }
        return text.substring(start, end);
    }

    static List<String> split(String text, @Nullable Object separator, int most) {
        int limit = most < 0 ? -1 : most + 1;
        if (separator == null) {
            List<String> words =
                    new ArrayList<>(List.of(stripped(text, null, true, false).split("(?U)\\s+", limit)));
            words.removeIf(String::isEmpty);
            return words;
        } else if (Python.string(separator).isEmpty()) {
            throw Python.invalid("sep");
        }
        return new ArrayList<>(List.of(text.split(Pattern.quote(str(separator)), limit)));
    }

    static String replaced(String text, String old, String replacement, int count) {
        int[] done = {0};
        return count < 0
                ? text.replace(old, replacement)
                : Pattern.compile(Pattern.quote(old))
                        .matcher(text)
                        .replaceAll(one -> Matcher.quoteReplacement(done[0]++ < count ? replacement : old));
    }

    private static Tuple partition(String whole, String separator, boolean first) {
        int at = first ? whole.indexOf(separator) : whole.lastIndexOf(separator);
        if (at < 0) {
            return new Tuple(first ? List.of(whole, "", "") : List.of("", "", whole));
        }
        return new Tuple(List.of(whole.substring(0, at), separator, whole.substring(at + separator.length())));
    }
}
