package dev.suil.internal.released;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.account.KeysEdit;
import dev.suil.internal.types.base.FileEdit;
import dev.suil.internal.types.base.TextLines;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.BlockEdit;
import dev.suil.internal.types.edit.IniSection;
import dev.suil.internal.types.edit.LineEdit;
import dev.suil.internal.types.edit.LineRewrite;
import dev.suil.internal.types.edit.OneLineEdit;
import dev.suil.internal.types.edit.ReplaceEdit;
import dev.suil.internal.types.edit.SectionEdit;
import dev.suil.resource.Bytes;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The edits as the host's shell made them. */
final class ReleasedEdits {

    /** Separates the parts of a {@code sed} command. */
    private static final char END = 1;

    private ReleasedEdits() {}

    static String script(FileEdit edit, UnaryOperator<String> gone) {
        if (edit instanceof LineEdit line) {
            return line(line);
        } else if (edit instanceof SectionEdit section) {
            return section(section, gone);
        } else if (edit instanceof BlockEdit block) {
            return block(block, gone);
        } else if (edit instanceof LineRewrite rewrite) {
            return find("n", rewrite.first(), "-E", rewrite.match())
                    + "[ -n \"$n\" ] || exit 0\nsed -E -e \"$n!b\" -f \"$in\" \"$old\" > \"$tmp\"\n";
        } else if (edit instanceof ReplaceEdit replace) {
            return replace.after() == null
                    ? "sed -E -f \"$in\" \"$old\" > \"$tmp\"\n"
                    : find("n", true, "-E", replace.after()) + """
                    [ -n "$n" ] || exit 0
                    { head -n "$n" "$old"; tail -n "+$((n + 1))" "$old" | sed -E -f "$in"; } > "$tmp"
                    """;
        }
        return edit instanceof KeysEdit keys ? keys.script() : "";
    }

    static @Nullable Bytes input(FileEdit edit) {
        if (edit instanceof SectionEdit section) {
            return input(section.line());
        } else if (edit instanceof LineEdit line) {
            return line.text() == null ? null : Bytes.of(line.text() + "\n");
        } else if (edit instanceof BlockEdit block && block.content() != null) {
            List<String> lines = new ArrayList<>(TextLines.of(block.content()).lines());
            lines.add(0, TextLines.bytesOf(block.marker().replace("{mark}", "BEGIN")));
            lines.add(TextLines.bytesOf(block.marker().replace("{mark}", "END")));
            return new TextLines(lines, "\n").bytes();
        } else if (edit instanceof LineRewrite rewrite) {
            return Bytes.of("s" + END + rewrite.match() + END + "\\\n" + escaped(rewrite.text()) + "\\\n" + END
                    + "\ns/^.*\\n(.*)\\n.*$/\\1/\n");
        } else if (edit instanceof ReplaceEdit replace) {
            return Bytes.of((replace.before() == null ? "" : "\\" + END + replace.before() + END + ",$b\n") + "s" + END
                    + replace.match() + END + escaped(replace.text()) + END + "g\n");
        }
        return edit instanceof KeysEdit keys ? keys.input() : Bytes.of("");
    }

    private static String section(SectionEdit edit, UnaryOperator<String> gone) {
        OneLineEdit line = edit.line();
        String match = line.match();
        String grep =
                match == null ? "-F -x -f \"$in\"" : (line.search().plain() ? "-F" : "-E") + " -e " + Sh.quote(match);
        return "any_header=" + Sh.quote(IniSection.ANY) + " own_header="
                + Sh.quote(edit.section().pattern())
                + " new_header="
                + Sh.quote(
                        line instanceof LineEdit && !edit.removes()
                                ? edit.section().header()
                                : "")
                + " drops_header=" + edit.dropsHeader()
                + " which=" + (edit.removes() ? "all" : line.search().first() ? "first" : "last")
                + "\nsuil_has_line() { grep -q " + grep + " \"$old\"; }\n"
                + "suil_edit_line() {\n" + script(line, gone) + "}\n"
                + Bundled.script(ReleasedEdits.class, "line-section.sh");
    }

    private static String escaped(String text) {
        return text.replaceAll("\\\\(?![1-9])|[&\n" + END + "]", "\\\\$0");
    }

    private static String find(String variable, boolean first, String kind, String match) {
        return variable + "=$(suil_line " + (first ? "1 " : "'$' ") + kind + " " + Sh.quote(match) + ")\n";
    }

    private static String line(LineEdit line) {
        String kind = line.search().plain() ? "-F" : "-E";
        String match = line.match();
        if (line.absent()) {
            return "grep -v " + (match == null ? "-F -x -f \"$in\"" : kind + " -e " + Sh.quote(match))
                    + " \"$old\" > \"$tmp\" || [ $? -eq 1 ]\n";
        }
        return (match == null ? "n=\n" : find("n", line.search().first(), kind, match)) + """
                if [ -n "$n" ]; then
                  suil_put $((n - 1)) "$n"
                elif grep -q -F -x -f "$in" "$old"; then
                  exit 0
                else
                """
                + anchor(line.anchor(), line.search().first()).indent(2)
                + "  suil_put \"$keep\" \"$keep\"\nfi > \"$tmp\"\n";
    }

    private static String block(BlockEdit block, UnaryOperator<String> gone) {
        String markers = "begin=" + Sh.quote(block.marker().replace("{mark}", "BEGIN")) + "\nend="
                + Sh.quote(block.marker().replace("{mark}", "END")) + "\n" + gone.apply("block-markers.sh");
        if (block.content() == null) {
            return markers + "[ -n \"$from\" ] || exit 0\nsuil_put $((from - 1)) \"$to\" > \"$tmp\"\n";
        }
        return markers + "if [ -n \"$from\" ]; then\n  keep=$((from - 1))\nelse\n"
                + (anchor(block.anchor(), false) + "to=$keep\n").indent(2) + "fi\n"
                + (block.emptyBefore() ? gone.apply("block-empty-before.sh") : "")
                + (block.emptyAfter() ? "[ -z \"$(sed -n \"$((to + 1))p\" \"$old\")\" ] || echo >> \"$in\"\n" : "")
                + "suil_put \"$keep\" \"$to\" > \"$tmp\"\n";
    }

    private static String anchor(Anchor anchor, boolean first) {
        if (Anchor.TOP.equals(anchor.before())) {
            return "keep=0\n";
        }
        String match = anchor.after() != null ? anchor.after() : anchor.before();
        String end = "[ -n \"$keep\" ] || keep=$(wc -l < \"$old\")\n";
        return match == null
                ? "keep=\n" + end
                : find("keep", first, "-E", match)
                        + (anchor.after() != null ? "" : "[ -z \"$keep\" ] || keep=$((keep - 1))\n")
                        + end;
    }
}
