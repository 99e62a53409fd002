package dev.suil.internal.template.python;

import static dev.suil.internal.template.python.Python.str;
import static dev.suil.internal.template.python.Python.string;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Utf8;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Tuple;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The filters of Jinja and Ansible for strings. */
final class TextFilters {

    /** The namespace of Ansible's {@code to_uuid}. */
    private static final String NAMESPACE = "361e6d51faec444a9079341386da8e2e";

    private static final Pattern URL = Pattern.compile(
            "(?:(?<scheme>[a-zA-Z][\\w+.-]*):)?(?://(?<netloc>(?:(?<username>[^:/?#]*)(?::(?<password>[^/?#]*))?@)?"
                    + "(?<hostname>\\[[^]]*]|[^:/?#]*)(?::(?<port>\\d{0,5}))?))?"
                    + "(?<path>[^?#]*)(?:\\?(?<query>[^#]*))?(?:#(?<fragment>.*))?",
            Pattern.DOTALL);

    private TextFilters() {}

    static void addTo(Builtin.Table filters) {
        filters.add("string safe", "", (x, args) -> str(x));
        filters.add("lower", "", (x, args) -> str(x).toLowerCase(Locale.ROOT));
        filters.add("upper", "", (x, args) -> str(x).toUpperCase(Locale.ROOT));
        filters.add("capitalize", "", (x, args) -> Methods.capitalized(str(x)));
        filters.add("title", "", (x, args) -> Methods.titled(string(x), "[^-\\s({\\[<]+"));
        filters.add("trim", "chars", (x, args) -> Methods.stripped(str(x), args.get("chars"), true, true));
        filters.add("center", "width", (x, args) -> Methods.centered(str(x), args.number("width", 80), " "));
        filters.add(
                "replace",
                "old new count",
                (x, args) -> Methods.replaced(
                        str(x), str(args.required("old")), str(args.required("new")), args.number("count", -1)));
        filters.add(
                "split",
                "sep maxsplit",
                (x, args) -> Methods.split(string(x), args.get("sep"), args.number("maxsplit", -1)));
        filters.add(
                "format",
                "*",
                (x, args) ->
                        Formats.percent(str(x), args.named().isEmpty() ? new Tuple(args.positional()) : args.named()));
        filters.add("indent", "width first blank", TextFilters::indented);
        filters.add("truncate", "length killwords end leeway", TextFilters::truncated);
        filters.add(
                "wordcount",
                "",
                (x, args) ->
                        Pattern.compile("(?U)\\w+").matcher(str(x)).results().count());
        filters.add(
                "escape e",
                "",
                (x, args) -> str(x).replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;")
                        .replace("'", "&#39;")
                        .replace("\"", "&#34;"));
        filters.add("urlencode", "", (x, args) -> urlEncoded(x));
        filters.add("urlsplit", "query", (x, args) -> urlPart(string(x), args.text("query")));
        filters.add(
                "comment",
                "style decoration beginning end prefix postfix prefix_count postfix_count newline",
                TextFilters::comment);
        filters.add("quote", "", (x, args) -> quoted(x == null ? "" : str(x)));
        filters.add("basename", "", (x, args) -> string(x).substring(string(x).lastIndexOf('/') + 1));
        filters.add(
                "dirname",
                "",
                (x, args) ->
                        string(x).substring(0, string(x).lastIndexOf('/') + 1).replaceFirst("(?<=[^/])/+\\z", ""));
        filters.add("splitext", "", (x, args) -> {
            Matcher extension = Pattern.compile("(?s)(.*[^/.]\\.*)(\\.[^/.]*)").matcher(string(x));
            return extension.matches() ? Tuple.pair(extension.group(1), extension.group(2)) : Tuple.pair(string(x), "");
        });
        filters.add(
                "path_join",
                "",
                (x, args) -> MarkedText.unmarked(x) instanceof String text
                        ? text
                        : Python.list(x).stream()
                                .map(Python::string)
                                .reduce(
                                        "",
                                        (a, b) -> b.startsWith("/") || a.isEmpty()
                                                ? b
                                                : a.endsWith("/") ? a + b : a + "/" + b));
        filters.add(
                "b64encode",
                "encoding",
                (x, args) -> Base64.getEncoder().encodeToString(str(x).getBytes(charset(args))));
        filters.add("b64decode", "encoding", TextFilters::decoded);
        filters.add("hash", "hashtype", (x, args) -> digest(args.text("hashtype", "sha1"), bytes(x)));
        filters.add("checksum sha1", "", (x, args) -> digest("sha1", bytes(x)));
        filters.add("md5", "", (x, args) -> digest("md5", bytes(x)));
        filters.add("to_uuid", "", (x, args) -> {
            String hex = digest(
                    "sha1", HexFormat.of().parseHex(NAMESPACE + HexFormat.of().formatHex(bytes(x))));
            return new UUID(
                            (HexFormat.fromHexDigitsToLong(hex, 0, 16) & ~0xf000L) | 0x5000,
                            (HexFormat.fromHexDigitsToLong(hex, 16, 32) << 2 >>> 2) | Long.MIN_VALUE)
                    .toString();
        });
    }

    private static String indented(@Nullable Object value, Builtin.Arguments args) {
        String indent = MarkedText.unmarked(args.get("width")) instanceof String text
                ? text
                : " ".repeat(Math.max(0, args.number("width", 4)));
        List<String> lines = (string(value) + "\n").lines().toList();
        boolean blank = args.flag("blank", false);
        StringBuilder out = new StringBuilder(args.flag("first", false) ? indent : "").append(lines.get(0));
        for (String line : lines.subList(1, lines.size())) {
            out.append('\n').append(blank || !line.isEmpty() ? indent : "").append(line);
        }
        return out.toString();
    }

    private static String truncated(@Nullable Object value, Builtin.Arguments args) {
        String text = string(value);
        String end = args.text("end", "...");
        int length = args.number("length", 255);
        if (length < end.length()) {
            throw Python.invalid("length");
        } else if (Python.length(text) <= length + args.number("leeway", 5)) {
            return text;
        }
        String start = text.substring(0, text.offsetByCodePoints(0, length - end.length()));
        return (args.flag("killwords", false) || !start.contains(" ")
                        ? start
                        : start.substring(0, start.lastIndexOf(' ')))
                + end;
    }

    private static String comment(@Nullable Object value, Builtin.Arguments args) {
        List<String> style = switch (args.text("style", "plain")) {
            case "plain" -> List.of("", "# ", "");
            case "erlang" -> List.of("", "% ", "");
            case "c" -> List.of("", "// ", "");
            case "cblock" -> List.of("/*", " * ", " */");
            case "xml" -> List.of("<!--", " - ", "-->");
            default -> throw Python.invalid("style");
        };
        String newline = args.text("newline", "\n");
        String mark = args.text("decoration", style.get(1));
        String bare = mark.stripTrailing();
        String beginning = args.text("beginning", style.get(0));
        String prefix = args.text("prefix", bare);
        String end = args.text("end", style.get(2));
        String above = prefix.isEmpty() || prefix.equals(newline) ? prefix : prefix + newline;
        return (beginning.isEmpty() ? "" : beginning + newline)
                + above.repeat(Math.max(0, args.number("prefix_count", 1)))
                + (mark + string(value).replace(newline, newline + mark)).replace(mark + newline, bare + newline)
                + (newline + args.text("postfix", bare)).repeat(Math.max(0, args.number("postfix_count", 1)))
                + (end.isEmpty() ? "" : newline + end);
    }

    private static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\"'\"'") + "'";
    }

    private static String urlEncoded(@Nullable Object value) {
        if (!(value instanceof Map || value instanceof List)) {
            return inQuery(value).replace("+", "%20").replace("%2F", "/");
        }
        List<@Nullable Object> pairs = value instanceof Map ? Python.items(value) : Python.list(value);
        return Python.join(
                Python.each(
                        pairs,
                        pair -> inQuery(Python.attribute(pair, "0")) + "=" + inQuery(Python.attribute(pair, "1"))),
                "&");
    }

    private static String inQuery(@Nullable Object value) {
        return URLEncoder.encode(str(value), StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static @Nullable Object urlPart(String url, String name) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches() || !URL.pattern().contains("<" + name + ">")) {
            throw Python.invalid("query");
        }
        String part = Objects.requireNonNullElse(parts.group(name), "");
        return switch (name) {
            case "username", "password" -> parts.group(name);
            case "port" -> part.isEmpty() ? null : Long.valueOf(part);
            case "hostname" ->
                part.isEmpty() ? null : part.replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
            case "scheme" -> part.toLowerCase(Locale.ROOT);
            default -> part;
        };
    }

    private static Charset charset(Builtin.Arguments args) {
        return switch (args.text("encoding", "utf-8").toLowerCase(Locale.ROOT).replace("-", "")) {
            case "utf8" -> StandardCharsets.UTF_8;
            case "utf16le" -> StandardCharsets.UTF_16LE;
            default -> throw Python.invalid("encoding");
        };
    }

    private static String decoded(@Nullable Object value, Builtin.Arguments args) {
        Charset charset = charset(args);
        byte[] bytes;
        try {
            bytes = Base64.getMimeDecoder().decode(str(value));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Messages.text("TextFilters.notBase64"));
        }
        return Utf8.text(bytes, charset)
                .orElseThrow(() -> new IllegalArgumentException(Messages.text("TextFilters.notText")));
    }

    private static byte[] bytes(@Nullable Object value) {
        return str(value).getBytes(StandardCharsets.UTF_8);
    }

    private static String digest(String name, byte[] bytes) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance(name.replaceFirst("^sha(?=\\d+$)", "SHA-"))
                            .digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException(Messages.text("Filters.unknownDigest"));
        }
    }
}
