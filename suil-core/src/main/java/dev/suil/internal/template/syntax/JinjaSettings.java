package dev.suil.internal.template.syntax;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of Jinja that a {@code #jinja2:} line at the start of a template can change.
 *
 * @param delimiters the start and end of a block, of an expression and of a comment
 */
public record JinjaSettings(boolean trimBlocks, boolean lstripBlocks, boolean keepNewline, List<String> delimiters) {

    static final String HEADER = "#jinja2:";
    public static final JinjaSettings OF_ANSIBLE =
            new JinjaSettings(true, false, false, List.of("{%", "%}", "{{", "}}", "{#", "#}"));

    private static final List<String> NAMES = List.of(
            "block_start_string",
            "block_end_string",
            "variable_start_string",
            "variable_end_string",
            "comment_start_string",
            "comment_end_string",
            "trim_blocks",
            "lstrip_blocks",
            "keep_trailing_newline");

    /** These settings, changed by the first line of {@code source} if that is a header. */
    public JinjaSettings of(String source, String file) {
        if (!source.startsWith(HEADER)) {
            return this;
        }
        List<String> marks = new ArrayList<>(delimiters);
        boolean[] flags = {trimBlocks, lstripBlocks, keepNewline};
        for (String setting :
                source.substring(HEADER.length()).lines().findFirst().orElse("").split(",", -1)) {
            String[] parts = setting.split(":", 2);
            String name = parts[0].strip();
            String value = parts.length == 2 ? parts[1].strip() : "";
            boolean quoted = value.matches("'.+'|\".+\"");
            int at = NAMES.indexOf(name);
            if (at < 0) {
                throw new MistakeException(
                        Messages.text("TemplateReads.unknown", "setting", name), Suggest.hint(name, NAMES), file, 1);
            } else if (at < marks.size() && quoted) {
                marks.set(at, value.substring(1, value.length() - 1));
            } else if (at >= marks.size() && (quoted || value.matches("(?i)true|false"))) {
                flags[at - marks.size()] = !value.equalsIgnoreCase("false"); // in Python, "false" is true
            } else {
                throw new MistakeException(
                        Messages.text("Python.invalid", name), Messages.text("JinjaSettings.hint"), file, 1);
            }
        }
        return new JinjaSettings(flags[0], flags[1], flags[2], List.copyOf(marks));
    }
}
