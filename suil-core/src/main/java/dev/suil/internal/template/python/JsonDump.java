package dev.suil.internal.template.python;

import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Undefined;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON byte for byte like Python's {@code json.dumps}.
 *
 * @param indent the spaces per level; negative for one line
 */
record JsonDump(int indent, boolean sorted, boolean ascii, String comma, String colon) {

    static final String PARAMETERS = "indent sort_keys ensure_ascii separators";

    static JsonDump of(Builtin.Arguments args, int indentByDefault, boolean sorted) {
        int indent = args.given("indent") ? args.number("indent", -1) : indentByDefault;
        Object separators = args.get("separators");
        return new JsonDump(
                indent,
                args.flag("sort_keys", sorted),
                args.flag("ensure_ascii", true),
                separators != null
                        ? Python.string(Python.attribute(separators, "0"))
                        : indent < 0 && indentByDefault < 0 ? ", " : ",",
                separators != null ? Python.string(Python.attribute(separators, "1")) : ": ");
    }

    String text(@Nullable Object given, int depth) {

        Object value = MarkedText.typed(Undefined.used(given));
        if (value instanceof Map<?, ?> map) {
            List<@Nullable Object> keys = Python.list(map);
            if (sorted) {
                keys.sort(Python::compare);
            }
            return group(
                    "{",
                    "}",
                    depth,
                    Python.each(
                            keys,
                            key -> quoted(key instanceof String name ? name : text(key, 0))
                                    + colon
                                    + text(map.get(key), depth + 1)));
        } else if (value instanceof Collection) {
            return group("[", "]", depth, Python.each(value, item -> text(item, depth + 1)));
        } else if (value instanceof Number number) {
            String text = Numbers.text(number).replaceFirst("^\\+", "");
            return text.matches("-?0[\\dxo].*") || Numbers.isStringInAnsible(number)
                    ? quoted(Numbers.text(number))
                    : text.matches("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?") ? text : Numbers.text(number.doubleValue());
        }
        return value == null || value instanceof Boolean ? String.valueOf(value) : quoted(Python.str(value));
    }

    private String group(String open, String close, int depth, List<@Nullable Object> items) {
        return items.isEmpty()
                ? open + close
                : open + line(depth + 1) + Python.join(items, comma + line(depth + 1)) + line(depth) + close;
    }

    private String line(int depth) {
        return indent < 0 ? "" : "\n" + " ".repeat(indent * depth);
    }

    private String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.chars().forEach(c -> {
            int escape = "\"\\\n\r\t\b\f".indexOf(c);
            if (escape >= 0) {
                out.append('\\').append("\"\\nrtbf".charAt(escape));
            } else if (c < ' ' || (ascii && c > '~')) {
                out.append("\\u").append(Python.hex(c, 4));
            } else {
                out.append((char) c);
            }
        });
        return out.append('"').toString();
    }
}
