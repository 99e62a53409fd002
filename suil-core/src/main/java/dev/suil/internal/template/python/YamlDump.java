package dev.suil.internal.template.python;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Undefined;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes YAML 1.1 byte for byte like Ansible's {@code to_yaml}, but never with anchors. */
final class YamlDump {

    static final String PARAMETERS = "indent width sort_keys default_flow_style explicit_start explicit_end";

    /** The strings that YAML 1.1 would read as another type. */
    private static final Pattern TYPED = Pattern.compile(String.join(
            "|",
            "yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF|~|null|Null|NULL||<<|=",
            "[-+]?(0b[01_]+|0[0-7_]+|0|[1-9][\\d_]*|0x[\\da-fA-F_]+|[1-9][\\d_]*(:[0-5]?\\d)+)",
            "([-+]?\\d[\\d_]*\\.[\\d_]*|\\.\\d[\\d_]*)([eE][-+]\\d+)?|[-+]?\\d[\\d_]*(:[0-5]?\\d)+\\.[\\d_]*",
            "[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)|\\d{4}-\\d\\d-\\d\\d",
            "\\d{4}-\\d\\d?-\\d\\d?([Tt]|[ \\t]+)\\d\\d?:\\d\\d:\\d\\d(\\.\\d*)?([ \\t]*(Z|[-+]\\d\\d?(:\\d\\d)?))?"));

    private static final Pattern NOT_PLAIN =
            Pattern.compile("^(---|\\.\\.\\.|[#,\\[\\]{}&*!|>'\"%@` ]|[?-]( |\\z))|:( |\\z)| #| \\z|\n");
    private static final Pattern NOT_PLAIN_IN_FLOW = Pattern.compile("[,?\\[\\]{}:]");
    private static final Pattern NEEDS_ESCAPES =
            Pattern.compile("[^\n -~\\xa0-\\u2027\\u202a-\\ud7ff\\ue000-\\ufefe\\uff00-\\ufffd]| \n|\n ");
    private static final int LONGEST_KEY = 128;

    private final StringBuilder out = new StringBuilder();
    private final int step;
    private final int width;
    private final boolean sorted;
    /** Whether lists and mappings go into brackets; null if only those without nested ones do. */
    private final @Nullable Boolean brackets;

    private int column;
    private boolean afterSpace = true;
    /** Whether the line has only indentation and {@code -} so far. */
    private boolean atStart = true;

    private YamlDump(Builtin.Arguments args, boolean nice) {
        int indent = args.number("indent", nice ? 4 : 2);
        long wanted = args.get("width") == null ? 80 : Numbers.clamped(args.get("width"));
        step = indent > 1 && indent < 10 ? indent : 2;
        width = wanted < 0 ? Integer.MAX_VALUE : wanted <= step * 2L ? 80 : (int) wanted;
        sorted = args.flag("sort_keys", true);
        brackets = args.get("default_flow_style") == null && !nice
                ? null
                : Boolean.valueOf(args.flag("default_flow_style", false));
    }

    static String text(@Nullable Object value, Builtin.Arguments args, boolean nice) {
        YamlDump dump = new YamlDump(args, nice);
        if (args.flag("explicit_start", false)) {
            dump.mark("---", true, false, false);
        }
        dump.node(value, -1, false, false, false);
        dump.newLine(0);
        return dump.out + (args.flag("explicit_end", false) ? "...\n" : "");
    }

    /** Whether YAML 1.1 reads {@code text} without quotes as a string. */
    static boolean isPlainString(String text) {
        return !TYPED.matcher(text).matches();
    }

    /** @param outer the indentation of the enclosing list or mapping; negative at the top */
    private void node(@Nullable Object given, int outer, boolean flow, boolean inMapping, boolean key) {

        Object value = MarkedText.typed(Undefined.used(given));

        int inner = outer < 0 ? step : outer + step;
        if (!(value instanceof Map || value instanceof Collection)) {
            scalar(value, inner, flow, key);
            return;
        }
        Map<?, ?> map = value instanceof Map<?, ?> is ? is : null;
        List<@Nullable Object> items = Python.list(value);
        if (map != null && sorted) {
            items.sort(Python::compare);
        }
        boolean flat = (map == null ? items : map.values())
                .stream().noneMatch(one -> one instanceof Map || one instanceof Collection);
        if (flow || items.isEmpty() || (brackets == null ? flat : brackets)) {
            inBrackets(items, map, inner);
            return;
        }
        int indent = outer < 0 ? 0 : map == null && inMapping && !atStart ? outer : inner;
        for (Object item : items) {
            newLine(indent);
            if (map == null) {
                mark("-", true, false, true);
                node(item, indent, false, false, false);
            } else {
                entry(item, map.get(item), indent, false);
            }
        }
    }

    private void inBrackets(List<@Nullable Object> items, @Nullable Map<?, ?> map, int indent) {
        mark(map == null ? "[" : "{", true, true, false);
        for (int i = 0; i < items.size(); i++) {
            if (i > 0) {
                mark(",", false, false, false);
            }
            if (column > width) {
                newLine(indent);
            }
            if (map == null) {
                node(items.get(i), indent, true, false, false);
            } else {
                entry(items.get(i), map.get(items.get(i)), indent, true);
            }
        }
        mark(map == null ? "]" : "}", false, false, false);
    }

    private void entry(@Nullable Object key, @Nullable Object value, int indent, boolean flow) {
        String name = Python.str(key);
        if (name.getBytes(StandardCharsets.UTF_8).length > LONGEST_KEY
                || name.contains("\n")
                || name.contains("\r")
                || key instanceof List) {
            throw new IllegalArgumentException(Messages.text("YamlDump.longKey"));
        }
        node(key, indent, flow, true, true);
        mark(":", false, false, false);
        node(value, indent, flow, true, false);
    }

    private void scalar(@Nullable Object value, int indent, boolean flow, boolean key) {
        if (value == null || value instanceof Boolean || value instanceof Number) {
            String text = value instanceof Number number ? Numbers.text(number) : String.valueOf(value);
            mark(text.replaceFirst("^(-?\\d)e", "$1.0e"), true, false, false);
            return;
        }
        String text = Python.str(value);
        if (NEEDS_ESCAPES.matcher(text).find()) {
            mark("\"", true, false, false);
            escaped(text, indent, key);
            mark("\"", false, false, false);
        } else if (TYPED.matcher(text).matches()
                || NOT_PLAIN.matcher(text).find()
                || (flow && NOT_PLAIN_IN_FLOW.matcher(text).find())) {
            mark("'", true, false, false);
            folded(text.replace("'", "''"), indent, key);
            mark("'", false, false, false);
        } else {
            mark("", true, false, false);
            folded(text, indent, key);
        }
    }

    private void folded(String text, int indent, boolean key) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean afterBreak = i > 0 && text.charAt(i - 1) == '\n';
            if (c == '\n') {
                out.append(afterBreak ? "\n" : "\n\n");
                column = 0;
                atStart = true;
                afterSpace = true;
                if (!text.startsWith("\n", i + 1)) {
                    newLine(indent);
                }
            } else if (!key && canBreak(text, i) && text.charAt(i + 1) != ' ') {
                newLine(indent);
            } else {
                mark(String.valueOf(c), false, false, false);
            }
        }
    }

    private boolean canBreak(String text, int at) {
        return text.charAt(at) == ' '
                && column > width
                && at > 0
                && at + 1 < text.length()
                && text.charAt(at - 1) != ' ';
    }

    private void escaped(String text, int indent, boolean key) {
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int c = text.codePointAt(i);
            int escape = "\0\007\b\t\n\013\f\r\033\"\\\u0085\u2028\u2029".indexOf(c);
            String written = Character.toString(c);
            if (escape >= 0) {
                written = "\\" + "0abtnvfre\"\\NLP".charAt(escape);
            } else if (NEEDS_ESCAPES.matcher(written).find()) {
                written = (c < 0x100 ? "\\x" : c < 0x10000 ? "\\u" : "\\U")
                        + Python.hex(c, c < 0x100 ? 2 : c < 0x10000 ? 4 : 8).toUpperCase(Locale.ROOT);
            } else if (!key && canBreak(text, i)) {
                newLine(indent);
                written = text.charAt(i + 1) == ' ' ? "\\" : "";
            }
            mark(written, false, false, false);
        }
    }

    private void mark(String text, boolean needsSpace, boolean likeSpace, boolean likeIndentation) {
        String written = needsSpace && !afterSpace ? " " + text : text;
        out.append(written);
        column += written.length();
        afterSpace = likeSpace;
        atStart &= likeIndentation;
    }

    private void newLine(int indent) {
        if (!atStart || column > indent || (column == indent && !afterSpace)) {
            out.append('\n');
            column = 0;
        }
        out.append(" ".repeat(indent - column));
        column = indent;
        afterSpace = true;
        atStart = true;
    }
}
