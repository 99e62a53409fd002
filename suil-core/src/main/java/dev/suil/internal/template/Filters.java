package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Quoting;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Meanings;
import dev.suil.internal.template.python.ValueSet;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.Sha2Crypt;
import org.jspecify.annotations.Nullable;

/** The template filters, which follow a {@code |}. */
final class Filters {

    /** The placeholders in the format string of the {@code lines} filter. */
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private static final Pattern PLACE = Pattern.compile("\\{(key|value)}");

    /** The filters that write a missing value as an empty word. */
    private static final Set<String> QUOTING =
            Set.of("sh", "quote", "cron", "systemd", "nginx", "postgresql", "mariadb", "redis", "haproxy", "logrotate");

    private final Map<String, Builtin> filters = new LinkedHashMap<>();
    private final Map<String, String> descriptions = new LinkedHashMap<>();

    private static final Filters ALL = new Filters();

    private Filters() {
        Builtin otherwise = new Builtin(List.of("default"), (x, args) -> Tests.isEmpty(x) ? args.get("default") : x);
        filters.put("default", otherwise);
        filters.put("d", otherwise);
        describe("default", List.of("value"), Messages.text("Filters.default"));
        on(
                "join",
                List.of("separator"),
                Messages.text("Filters.join"),
                (x, args) -> list(x).stream().map(Printed::text).collect(Collectors.joining(args.text(0, ""))));
        on(
                "sort",
                Messages.text("Filters.sort"),
                x -> list(x).stream()
                        .sorted((a, b) -> Comparison.order(some(a), some(b)))
                        .toList());
        on(
                "reverse",
                Messages.text("Filters.reverse"),
                x -> x instanceof Collection<?> items
                        ? reversed(items)
                        : new StringBuilder(text(x)).reverse().toString());
        on("unique", Messages.text("Filters.unique"), Filters::unique);
        on(
                "length",
                Messages.text("Filters.length"),
                x -> x instanceof Collection<?> items
                        ? (Object) (long) items.size()
                        : x instanceof Map<?, ?> map ? map.size() : (long) text(x).codePointCount(0, text(x).length()));
        on("first", Messages.text("Filters.first"), x -> items(x).get(0));
        on("last", Messages.text("Filters.last"), x -> items(x).get(items(x).size() - 1));
        on("keys", Messages.text("Filters.keys"), x -> List.copyOf(map(x).keySet()));
        on("merge", List.of("other"), Messages.text("Filters.merge"), (x, args) -> merged(x, args.get(0)));
        on(
                "without",
                List.of("other"),
                Messages.text("Filters.without"),
                (x, args) -> args.has(0) ? without(x, args.get(0)) : x);
        on("lines", List.of("format"), Messages.text("Filters.lines"), Filters::lines);
        on("lower", Messages.text("Filters.lower"), x -> text(x).toLowerCase(Locale.ROOT));
        on("upper", Messages.text("Filters.upper"), x -> text(x).toUpperCase(Locale.ROOT));
        on("trim", Messages.text("Filters.trim"), x -> text(x).strip());
        on("replace", List.of("old", "new"), Messages.text("Filters.replace"), Filters::replaced);
        on(
                "split",
                List.of("separator"),
                Messages.text("Filters.split"),
                (x, args) -> args.has(0)
                        ? split(text(x), args.text(0, ""))
                        : text(x).isBlank() ? List.of() : List.of(SPACES.split(text(x).strip())));
        on(
                "indent",
                List.of("width"),
                Messages.text("Filters.indent"),
                (x, args) -> text(x).replaceAll("\n(?=[^\n])", "\n" + " ".repeat(args.number(0, 4))));
        on("basename", Messages.text("Filters.basename"), x -> path(text(x), true));
        on("dirname", Messages.text("Filters.dirname"), x -> path(text(x), false));
        on("sh", Messages.text("Filters.sh"), x -> words(x, Sh::quote));
        on("quote", Messages.text("Filters.quote"), x -> words(x, Sh::quote));
        on("cron", Messages.text("Filters.cron"), x -> words(x, Quoting::cron));
        on("systemd", List.of("place"), Messages.text("Filters.systemd"), Filters::systemd);
        on("nginx", List.of("variables"), Messages.text("Filters.nginx"), Filters::nginx);
        on("postgresql", Messages.text("Filters.postgresql"), x -> Quoting.postgresql(text(x)));
        on("mariadb", Messages.text("Filters.mariadb"), x -> Quoting.mariadb(text(x)));
        on("redis", Messages.text("Filters.redis"), x -> words(x, Quoting::redis));
        on("haproxy", Messages.text("Filters.haproxy"), x -> words(x, Quoting::haproxy));
        on("logrotate", Messages.text("Filters.logrotate"), x -> words(x, Quoting::logrotate));
        on("json", Messages.text("Filters.json"), x -> JsonFilter.json(some(Meanings.withBooleans(x))));
        on("yaml", Messages.text("Filters.yaml"), x -> YamlWriter.fragment(Meanings.withBooleans(x)));
        on(
                "b64encode",
                Messages.text("Filters.base64"),
                x -> Base64.getEncoder().encodeToString(text(x).getBytes(StandardCharsets.UTF_8)));
        on("password_hash", List.of("algorithm", "salt"), Messages.text("Filters.passwordHash"), Filters::passwordHash);
        on("hash", List.of("algorithm"), Messages.text("Filters.hash"), Filters::hash);
    }

    /** All filters by name. */
    static Map<String, Builtin> all() {
        return ALL.filters;
    }

    /** The filter descriptions, keyed by signature, such as {@code join(separator)}. */
    static Map<String, String> described() {
        return ALL.descriptions;
    }

    private interface Rule {
        @Nullable
        Object apply(Object input, Arguments arguments);
    }

    private interface PlainRule {
        @Nullable
        Object apply(Object input);
    }

    private void on(String name, String description, PlainRule rule) {
        on(name, List.of(), description, (input, arguments) -> rule.apply(input));
    }

    private void on(String name, List<String> arguments, String description, Rule rule) {
        filters.put(name, new Builtin(arguments, (input, given) -> apply(name, rule, input, given)));
        describe(name, arguments, description);
    }

    private void describe(String name, List<String> arguments, String description) {
        descriptions.put(arguments.isEmpty() ? name : name + "(" + String.join(", ", arguments) + ")", description);
    }

    /** The arguments of a filter. */
    private record Arguments(List<@Nullable Object> values) {
        boolean has(int position) {
            return values.get(position) != null;
        }

        Object get(int position) {
            return some(values.get(position));
        }

        String text(int position, String otherwise) {
            return has(position) ? Filters.text(get(position)) : otherwise;
        }

        int number(int position, int otherwise) {
            if (!has(position)) {
                return otherwise;
            } else if (get(position) instanceof Number number && number.intValue() >= 0 && number.intValue() <= 1000) {
                return number.intValue();
            }
            throw new IllegalArgumentException(Messages.text("Filters.expectedSmallNumber"));
        }
    }

    /** Calls a filter. A null input gives null, unless the filter handles null itself. */
    private static @Nullable Object apply(String name, Rule rule, @Nullable Object input, Builtin.Arguments given) {
        if (input == null && !QUOTING.contains(name)) {
            return switch (name) {
                case "length" -> 0L;
                case "json", "yaml" -> "null";
                default -> null;
            };
        }
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < given.parameters().size(); i++) {
            values.add(given.get(given.parameters().get(i)));
        }
        return rule.apply(input == null ? "" : input, new Arguments(values));
    }

    private static String text(Object value) {
        return Printed.text(value);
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
        throw new IllegalArgumentException(Messages.text("Filters.expectedList", PlainValues.kind(value)));
    }

    private static Map<?, ?> map(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw new IllegalArgumentException(Messages.text("Filters.expectedMapping", PlainValues.kind(value)));
    }

    /** The items of a list or the characters of a string; a single null if there are none. */
    private static List<?> items(Object value) {
        List<?> items = value instanceof Collection<?> list
                ? new ArrayList<>(list)
                : text(value).codePoints().mapToObj(Character::toString).toList();
        return items.isEmpty() ? Collections.singletonList(null) : items;
    }

    private static List<?> reversed(Collection<?> items) {
        List<?> reversed = new ArrayList<>(items);
        Collections.reverse(reversed);
        return reversed;
    }

    private static List<?> unique(Object value) {
        ValueSet seen = new ValueSet(List.of(), Comparison::equal);
        List<@Nullable Object> unique = new ArrayList<>();
        for (Object item : list(value)) {
            if (seen.add(item)) {
                unique.add(item);
            }
        }
        return unique;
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

    private static Object without(Object value, Object other) {
        ValueSet leftOut =
                new ValueSet(other instanceof Collection<?> items ? items : List.of(other), Comparison::equal);
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> left = new LinkedHashMap<>(map);
            left.keySet().removeIf(leftOut::contains);
            return left;
        }
        return list(value).stream().filter(item -> !leftOut.contains(item)).toList();
    }

    private static String lines(Object value, Arguments arguments) {
        String format = arguments.text(0, "{value}");
        List<String> lines = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, items) -> (items instanceof Collection<?> all ? all : Collections.singletonList(items))
                    .forEach(item -> lines.add(filled(format, text(key), item))));
        } else {
            list(value).forEach(item -> lines.add(filled(format, null, item)));
        }
        return String.join("\n", lines);
    }

    /** Replaces {@code {key}} and {@code {value}} in one pass, because a key may contain {@code {value}}. */
    private static String filled(String format, @Nullable String key, @Nullable Object value) {
        if (format.contains("{value}") && !format.contains("{key}")) {
            return format.replace("{value}", Printed.text(value));
        }
        return PLACE.matcher(format).replaceAll(place -> {
            if (place.group().equals("{value}")) {
                return Matcher.quoteReplacement(Printed.text(value));
            } else if (key == null) {
                throw new IllegalArgumentException(Messages.text("Filters.listWithoutKey"));
            }
            return Matcher.quoteReplacement(key);
        });
    }

    private static List<String> split(String text, String separator) {
        if (separator.isEmpty()) {
            return List.of(text.split("", -1));
        }
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (int at = text.indexOf(separator); at >= 0; at = text.indexOf(separator, start)) {
            parts.add(text.substring(start, at));
            start = at + separator.length();
        }
        parts.add(text.substring(start));
        return List.copyOf(parts);
    }

    private static String replaced(Object value, Arguments arguments) {
        String text = text(value);
        if (arguments.get(0) instanceof Map<?, ?> pairs) {
            for (Map.Entry<?, ?> pair : pairs.entrySet()) {
                text = text.replace(text(pair.getKey()), text(some(pair.getValue())));
            }
            return text;
        }
        return text.replace(arguments.text(0, ""), text(arguments.get(1)));
    }

    /** Like the commands {@code basename} and {@code dirname}, this ignores a trailing slash. */
    private static String path(String path, boolean last) {
        String plain = path.replaceFirst("(?<=.)/+$", "");
        int slash = plain.lastIndexOf('/');
        if (last) {
            return plain.equals("/") ? plain : plain.substring(slash + 1);
        }
        return slash < 0 ? "." : slash == 0 ? "/" : plain.substring(0, slash).replaceFirst("(?<=.)/+$", "");
    }

    private static String words(Object value, UnaryOperator<String> quote) {
        return value instanceof Collection<?> words
                ? words.stream().map(Printed::text).map(quote).collect(Collectors.joining(" "))
                : quote.apply(text(value));
    }

    private static String systemd(Object value, Arguments arguments) {
        return switch (arguments.text(0, "command")) {
            case "command" -> words(value, Quoting::systemd);
            case "list" -> words(value, Quoting::systemdWord);
            case "line" -> Quoting.systemdLine(text(value));
            default -> throw new IllegalArgumentException(Messages.text("Filters.unknownPlace"));
        };
    }

    private static String nginx(Object value, Arguments arguments) {
        return words(value, arguments.text(0, "").equals("true") ? Quoting::nginxWithVariables : Quoting::nginx);
    }

    private static String passwordHash(Object value, Arguments arguments) {
        if (!arguments.text(0, "sha512").equals("sha512")) {
            throw new IllegalArgumentException(Messages.text("Filters.onlySha512"));
        } else if (!arguments.has(1)) {
            throw new IllegalArgumentException(Messages.text("Filters.needsSalt"));
        } else if (!arguments.text(1, "").matches("[./0-9A-Za-z]+")) {
            throw new IllegalArgumentException(Messages.text("Filters.invalidSalt"));
        }
        return Sha2Crypt.sha512Crypt(text(value).getBytes(StandardCharsets.UTF_8), "$6$" + arguments.text(1, ""));
    }

    private static String hash(Object value, Arguments arguments) {
        String name = arguments.text(0, "sha256").toLowerCase(Locale.ROOT);
        if (!List.of("md5", "sha1", "sha256", "sha512").contains(name)) {
            throw new IllegalArgumentException(Messages.text("Filters.unknownDigest"));
        }
        try {
            MessageDigest digest = MessageDigest.getInstance(name.replaceFirst("sha", "SHA-"));
            return HexFormat.of().formatHex(digest.digest(text(value).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException(Messages.text("Filters.missingAlgorithm", name), e);
        }
    }
}
