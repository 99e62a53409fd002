package dev.suil.internal.template.filters;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Quoting;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.ValueSet;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Undefined;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.Sha2Crypt;
import org.jspecify.annotations.Nullable;

/** The filters and tests that Jinja and Ansible lack. They write {@code true} and {@code false} in lower case. */
public final class OwnFilters {

    public static final Map<String, Builtin> FILTERS = filters();
    public static final Map<String, Builtin> TESTS = tests();

    /** The placeholders in the format of {@code lines}. */
    private static final Pattern PLACE = Pattern.compile("\\{(key|value)}");

    private OwnFilters() {}

    private static Map<String, Builtin> filters() {
        Builtin.Table filters = new Builtin.Table();
        filters.add("keys", "", ofValue((x, args) -> new ArrayList<>(map(x).keySet())));
        filters.add("merge", "other", ofValue((x, args) -> merged(x, some(args.get("other")))));
        filters.add("without", "other", ofValue((x, args) -> without(x, args.get("other"))));
        filters.add("lines", "format", ofValue((x, args) -> lines(x, text(args, "format", "{value}"))));
        filters.add("password_hash", "algorithm salt", ofValue(OwnFilters::passwordHash));
        filters.add("json", "", (x, args) -> JsonFilter.json(exported(x)));
        filters.add("yaml", "", (x, args) -> Undefined.used(x) == null ? "null" : YamlWriter.fragment(exported(x)));
        filters.add("sh", "", (x, args) -> words(x, Sh::quote));
        filters.add("cron", "", (x, args) -> words(x, Quoting::cron));
        filters.add("systemd", "place", OwnFilters::systemd);
        filters.add(
                "nginx",
                "variables",
                (x, args) ->
                        words(x, Python.isTrue(args.get("variables")) ? Quoting::nginxWithVariables : Quoting::nginx));
        filters.add("postgresql", "", (x, args) -> Quoting.postgresql(Python.plain(x)));
        filters.add("mariadb", "", (x, args) -> Quoting.mariadb(Python.plain(x)));
        filters.add("redis", "", (x, args) -> words(x, Quoting::redis));
        filters.add("haproxy", "", (x, args) -> words(x, Quoting::haproxy));
        filters.add("logrotate", "", (x, args) -> words(x, Quoting::logrotate));
        return filters.all();
    }

    private static Map<String, Builtin> tests() {
        Builtin.Table tests = new Builtin.Table();
        tests.add("null", "", (x, args) -> Undefined.used(x) == null);
        tests.add("empty", "", (x, args) -> isEmpty(Undefined.used(x)));
        tests.add("list", "", (x, args) -> Undefined.used(x) instanceof Collection);
        tests.add("secret", "", (x, args) -> args.library().isSecret(Undefined.used(x)));
        return tests.all();
    }

    public static boolean isEmpty(@Nullable Object value) {
        return value == null
                || (value instanceof String text && text.trim().isEmpty())
                || (value instanceof Collection<?> list && list.isEmpty())
                || (value instanceof Map<?, ?> map && map.isEmpty());
    }

    /** {@code rule}, for an input that has a value. Any other input is passed on. */
    private static Builtin.Rule ofValue(BiFunction<Object, Builtin.Arguments, Object> rule) {
        return (x, args) -> x == null || Undefined.used(x) == null ? x : rule.apply(x, args);
    }

    private static String text(Builtin.Arguments args, String name, String otherwise) {
        return args.get(name) == null ? otherwise : Python.plain(args.get(name));
    }

    private static Object some(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException(Messages.text("Filters.emptyValue"));
        }
        return value;
    }

    private static Collection<?> list(Object value) {
        if (value instanceof Collection<?> items) {
            return items;
        }
        throw new IllegalArgumentException(Messages.text("Filters.expectedList", Python.kind(value)));
    }

    private static Map<?, ?> map(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw new IllegalArgumentException(Messages.text("Filters.expectedMapping", Python.kind(value)));
    }

    /** A copy with only the types that JSON and YAML have. */
    private static @Nullable Object exported(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>(map);
            copy.replaceAll((key, item) -> exported(item));
            return copy;
        } else if (value instanceof Collection<?> items) {
            List<@Nullable Object> copy = new ArrayList<>(items);
            copy.replaceAll(OwnFilters::exported);
            return copy;
        }
        return MarkedText.unmarked(MarkedText.typed(Undefined.used(value)));
    }

    private static Object merged(Object value, Object other) {
        if (value instanceof Collection<?> items) {
            List<Object> all = new ArrayList<>(items);
            all.addAll(list(other));
            return all;
        }
        Map<Object, Object> all = new LinkedHashMap<>(map(value));
        all.putAll(map(other));
        return all;
    }

    /** A number also leaves out its text, and a text its number, because the keys of the data are always texts. */
    private static Object without(Object value, @Nullable Object other) {
        if (other == null) {
            return value;
        }
        List<@Nullable Object> unwanted =
                other instanceof Collection ? Python.list(other) : Python.list(List.of(other));
        ValueSet equal = ValueSet.of(unwanted);
        Set<String> texts = unwanted.stream()
                .filter(OwnFilters::isTextOrNumber)
                .map(Python::plain)
                .collect(Collectors.toSet());
        Predicate<@Nullable Object> goes =
                item -> equal.contains(item) || (isTextOrNumber(item) && texts.contains(Python.plain(item)));
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> left = new LinkedHashMap<>(map);
            left.keySet().removeIf(goes);
            return left;
        }
        List<@Nullable Object> left = new ArrayList<>(list(value));
        left.removeIf(goes);
        return left;
    }

    private static boolean isTextOrNumber(@Nullable Object value) {
        return value instanceof String || value instanceof Number;
    }

    private static String lines(Object value, String format) {
        List<String> lines = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, items) -> (items instanceof Collection<?> all ? all : Collections.singletonList(items))
                    .forEach(item -> lines.add(filled(format, Python.plain(key), item))));
        } else {
            list(value).forEach(item -> lines.add(filled(format, null, item)));
        }
        return String.join("\n", lines);
    }

    /** Replaces {@code {key}} and {@code {value}} in one pass, because a key may contain {@code {value}}. */
    private static String filled(String format, @Nullable String key, @Nullable Object value) {
        if (format.contains("{value}") && !format.contains("{key}")) {
            return format.replace("{value}", Python.plain(value));
        }
        return PLACE.matcher(format).replaceAll(place -> {
            if (place.group().equals("{value}")) {
                return Matcher.quoteReplacement(Python.plain(value));
            } else if (key == null) {
                throw new IllegalArgumentException(Messages.text("Filters.listWithoutKey"));
            }
            return Matcher.quoteReplacement(key);
        });
    }

    private static String words(@Nullable Object value, UnaryOperator<String> quote) {
        return value instanceof Collection<?> words
                ? words.stream().map(Python::plain).map(quote).collect(Collectors.joining(" "))
                : quote.apply(Python.plain(value));
    }

    private static String systemd(@Nullable Object value, Builtin.Arguments args) {
        return switch (text(args, "place", "command")) {
            case "command" -> words(value, Quoting::systemd);
            case "list" -> words(value, Quoting::systemdWord);
            case "line" -> Quoting.systemdLine(Python.plain(value));
            default -> throw new IllegalArgumentException(Messages.text("Filters.unknownPlace"));
        };
    }

    private static String passwordHash(Object value, Builtin.Arguments args) {
        String salt = text(args, "salt", "");
        if (!text(args, "algorithm", "sha512").equals("sha512")) {
            throw new IllegalArgumentException(Messages.text("Filters.onlySha512"));
        } else if (args.get("salt") == null) {
            throw new IllegalArgumentException(Messages.text("Filters.needsSalt"));
        } else if (!salt.matches("[./0-9A-Za-z]+")) {
            throw new IllegalArgumentException(Messages.text("Filters.invalidSalt"));
        }
        return Sha2Crypt.sha512Crypt(Python.plain(value).getBytes(StandardCharsets.UTF_8), "$6$" + salt);
    }
}
