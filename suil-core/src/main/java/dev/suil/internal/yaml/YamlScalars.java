package dev.suil.internal.yaml;

import dev.suil.internal.support.text.Messages;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes strings as YAML scalars that both YAML 1.1 and 1.2 parsers read back unchanged. */
public final class YamlScalars {

    /** Text that would be read as another type: words, numbers in every notation of YAML 1.1 and 1.2, dates. */
    private static final Pattern OTHER_TYPE = Pattern.compile("(?i)~|null|true|false|yes|no|on|off|y|n|\\.inf|\\.nan"
            + "|[-+]?[0-9][0-9_]*(\\.[0-9_]*)?(e[-+]?[0-9]+)?|[-+]?\\.[0-9_]+(e[-+]?[0-9]+)?"
            + "|0[xob][0-9a-f_]+|[-+]?[0-9][0-9_]*(:[0-9]+)+(\\.[0-9_]*)?|[0-9]{4}-[0-9]+-[0-9]+.*");

    private YamlScalars() {}

    /** The string on one line, in double quotes if necessary. */
    public static String text(String text) {
        boolean plain = startsPlain(text)
                && !isOtherType(text)
                && !text.contains(": ")
                && !text.contains(" #")
                && !text.endsWith(":")
                && !text.endsWith(" ")
                && isPrintable(text);
        return plain ? text : quoted(text);
    }

    /**
     * The string on one line, or as a multiline block if it has line breaks.
     *
     * @param indent the number of spaces before each line of the block
     */
    public static String of(String text, int indent) {
        return wantsBlock(text) ? literal(text, indent) : text(text);
    }

    /** A program's value for {@code path} on one line, with each string in quotes. */
    public static String flow(String path, @Nullable Object value) {
        if (value instanceof CharSequence) {
            // Without the tag, a string of several lines can be read as an encrypted value.
            return (value.toString().contains("!ENC") ? "!!str " : "") + quoted(value.toString());
        } else if (value == null || value instanceof Boolean) {
            return String.valueOf(value);
        } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return new BigDecimal(number.toString()).toPlainString();
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(item -> flow(path, item)).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Map<?, ?> map && map.keySet().stream().allMatch(String.class::isInstance)) {
            return map.entrySet().stream()
                    .map(entry -> quoted((String) entry.getKey()) + ": " + flow(path, entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        throw new IllegalArgumentException(
                Messages.text("Run.invalidValue", path, value.getClass().getName()));
    }

    private static boolean startsPlain(String text) {
        char first = text.isEmpty() ? ' ' : text.charAt(0);
        return first < 0x7F && (Character.isLetterOrDigit(first) || "/_.".indexOf(first) >= 0);
    }

    /** Only a number, a date or one of a few short words needs the pattern. */
    private static boolean isOtherType(String text) {
        char first = text.charAt(0);
        return (first <= '9' || (text.length() <= "false".length() && "fnotyFNOTY".indexOf(first) >= 0))
                && OTHER_TYPE.matcher(text).matches();
    }

    private static boolean wantsBlock(String text) {
        return text.indexOf('\n') >= 0
                && !text.isBlank()
                && !text.startsWith(" ")
                && !text.startsWith("\n")
                && isPrintable(text.replace("\n", ""));
    }

    private static String literal(String text, int indent) {
        String chomping = !text.endsWith("\n") ? "-" : text.endsWith("\n\n") ? "+" : "";
        StringBuilder block = new StringBuilder("|").append(chomping);
        String body = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
        for (String line : body.split("\n", -1)) {
            block.append('\n').append(line.isEmpty() ? "" : " ".repeat(indent) + line);
        }
        return block.toString();
    }

    private static boolean isPrintable(String text) {
        for (int at = 0, point; at < text.length(); at += Character.charCount(point)) {
            point = text.codePointAt(at);
            if (!isPrintable(point)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPrintable(int point) {
        return point < 0x7F
                ? point >= ' '
                : !Character.isISOControl(point)
                        && Character.getType(point) != Character.FORMAT
                        && Character.getType(point) != Character.SURROGATE
                        && point != 0x2028
                        && point != 0x2029;
    }

    static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(point -> {
            switch (point) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (isPrintable(point)) {
                        out.appendCodePoint(point);
                    } else {
                        out.append(String.format(Locale.ROOT, point > 0xFFFF ? "\\U%08x" : "\\u%04x", point));
                    }
                }
            }
        });
        return out.append('"').toString();
    }
}
