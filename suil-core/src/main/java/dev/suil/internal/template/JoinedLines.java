package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds tags that join two lines, because the newline after a tag is removed. A tag is reported only if two
 * lines are joined, not if an empty line is gone.
 */
public final class JoinedLines {

    private static final Pattern LITERAL_BLOCK = Pattern.compile("([ -]*)\\w+: +\\|[-+0-9]* *(#.*)?");
    private static final Pattern TAG = Pattern.compile("\\{%.*?%}|\\{#.*?#}");
    private static final Pattern CLOSING = Pattern.compile("\\{%-? *end(if|for) *%}$|#}$");

    private static final Pattern VERBATIM = Pattern.compile("\\{%[-+]? *(end)?(verbatim|raw)\\b");
    private static final Pattern KEEPS_NEWLINES = Pattern.compile("(?i)#jinja2:.*trim_blocks *: *false");

    private JoinedLines() {}

    /**
     * Returns one warning for all such tags in a file.
     *
     * @param yaml whether the file is YAML, in which only literal blocks have lines
     */
    public static Optional<Problem> find(String file, String text, boolean yaml) {
        return find(file, text, yaml, false);
    }

    /** @param jinja whether the module has Jinja's meaning. A minus in a tag then joins lines on purpose */
    public static Optional<Problem> find(String file, String text, boolean yaml, boolean jinja) {
        if (!text.contains("%}") && !text.contains("#}")
                || jinja && KEEPS_NEWLINES.matcher(text).lookingAt()) {
            return Optional.empty();
        }
        List<String> lines = yaml ? literalBlocks(text) : text.lines().toList();
        List<Integer> found = new ArrayList<>();
        boolean verbatim = false;
        for (int i = 0; i + 1 < lines.size(); i++) {
            String line = lines.get(i);
            for (Matcher tag = VERBATIM.matcher(line); tag.find(); ) {
                verbatim = tag.group(1) == null;
            }
            if (!verbatim && joins(i == 0 || jinja ? "" : lines.get(i - 1), line, lines.get(i + 1))) {
                found.add(i + 1);
            }
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        int first = found.get(0);
        String numbers = found.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return Optional.of(Problem.of(
                        ProblemCode.MODULE_UPGRADE,
                        new Origin(file, first, lines.get(first - 1).length() - 1),
                        jinja
                                ? Messages.text("JoinedLines.joinedJinja", numbers)
                                : Messages.text("JoinedLines.joined", numbers))
                .withHint(Messages.text("JoinedLines.joinedHint")));
    }

    private static boolean joins(String previous, String line, String next) {
        boolean dropsNewline = line.endsWith("%}") && !line.endsWith("-%}")
                || line.endsWith("#}") && !line.endsWith("-#}") && !line.endsWith("+#}");
        if (!dropsNewline || next.isBlank() || trimsBefore(next)) {
            return false;
        } else if (TAG.matcher(line).replaceAll("").isBlank()) {
            return trimsBefore(line) && !previous.isBlank() && !previous.endsWith("-%}");
        }
        // A line that prints a separator between the items of a loop is meant to be joined.
        return TAG.matcher(line).find()
                && CLOSING.matcher(line).find()
                && !line.contains("loop.last")
                && !line.contains("loop.first")
                && !next.contains("endmacro");
    }

    private static boolean trimsBefore(String line) {
        return line.stripLeading().startsWith("{%-") || line.stripLeading().startsWith("{{-");
    }

    /** The lines of a YAML file. Those outside of literal blocks are empty. */
    private static List<String> literalBlocks(String text) {
        List<String> lines = new ArrayList<>();
        int keyIndent = Integer.MAX_VALUE;
        for (String line : text.lines().toList()) {
            if (line.isBlank() || line.length() - line.stripLeading().length() > keyIndent) {
                lines.add(line);
            } else {
                Matcher key = LITERAL_BLOCK.matcher(line);
                keyIndent = key.matches() ? key.end(1) : Integer.MAX_VALUE;
                lines.add("");
            }
        }
        return lines;
    }
}
