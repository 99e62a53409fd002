package dev.suil.cli.help;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.text.Wrapping;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats the manual's Markdown for a terminal. Code is never wrapped, so that it can be copied. */
final class MarkdownText {

    private static final Pattern BLOCK = Pattern.compile(
            "(?m)^(?<margin> *)(?<fence>```+|~~~+)(?<language>\\S*) ?(?<file>.*)\n"
                    + "(?<code>(?s:.*?))^ *\\k<fence>$"
                    + "|(?<=\n\n)(?<indented>(?: {4}.*\n|\n(?= {4}))++)"
                    + "|(?<table>(?:^ *\\|.*\n)++)"
                    + "|^(?<level>#+) (?<heading>.*)"
                    + "|^(?<bullet> *(?:[-*]|\\d+\\.) | *)(?<text>\\S.*(?:\n(?! *(?:[-*] |\\d+\\. |```|~~~|\\||$)).*)*+)");

    private static final Pattern INLINE =
            Pattern.compile("(`+)(.+?)\\1(?!`)|(!?)\\[((?:`[^`]*`|[^]\\[`])*+)]\\(([^) ]*)\\)"
                    + "|(?<![\\w*])(\\*\\*?)(?=[\\w`\\[])(.+?)\\6|\\\\(\\p{Punct})");

    /** The headers of columns that need no label. */
    private static final String OBVIOUS = "meaning|effect|what it is|";

    private MarkdownText() {}

    static String of(String markdown, int width) {
        StringBuilder out = new StringBuilder();
        boolean inList = false;
        for (Matcher block = BLOCK.matcher(markdown + "\n"); block.find(); ) {
            boolean item = block.group("text") != null && !block.group("bullet").isBlank();
            out.append(out.isEmpty() || (item && inList) ? "" : "\n");
            inList = item;
            if (block.group("code") != null) {
                boolean named = !block.group("file").isEmpty()
                        && !block.group("language").equals("console");
                out.append(named ? "  " + block.group("file") + ":\n" : "")
                        .append(block.group("code")
                                .indent(4 - block.group("margin").length()));
            } else if (block.group("indented") != null) {
                out.append(block.group("indented"));
            } else if (block.group("table") != null) {
                table(block.group("table").lines().map(ManualSection::cells).toList(), width, out);
            } else if (block.group("heading") != null) {
                String heading = wrapped("", inline(block.group("heading"), ""), width);
                String line = block.group("level").length() < 3 ? "=" : "-";
                out.append(heading).append(line.repeat(Math.min(width, heading.length() - 1)) + "\n");
            } else {
                out.append(wrapped(block.group("bullet"), inline(block.group("text"), "'"), width));
            }
        }
        return out.toString().replaceAll("(?m) +$", "");
    }

    /** A list: the first cell of each row, and the others below it. */
    private static void table(List<List<String>> rows, int width, StringBuilder out) {
        List<String> header = rows.get(0);
        String caption = header.get(0).equals("field") ? Messages.text("MarkdownText.fields") : header.get(0) + ":";
        out.append(header.get(0).matches("key|") ? "" : wrapped("", inline(caption, ""), width));
        for (List<String> row : rows.subList(Math.min(2, rows.size()), rows.size())) {
            StringBuilder first = new StringBuilder(inline(row.get(0), ""));
            StringBuilder below = new StringBuilder();
            for (int i = 1; i < Math.min(row.size(), header.size()); i++) {
                String cell = inline(row.get(i), row.get(i).matches("`[^`]*`") ? "" : "'");
                if (header.get(i).equals("takes")) {
                    first.append(" (").append(cell).append(')');
                } else if (!cell.isEmpty()) {
                    String label = header.get(i).matches(OBVIOUS) ? "" : inline(header.get(i), "") + ": ";
                    below.append(wrapped("      ", label + cell, width));
                }
            }
            out.append(first.isEmpty() ? "" : wrapped("  ", first.toString(), width))
                    .append(below);
        }
    }

    /** Wraps {@code text}, and aligns its lines after {@code start}. */
    static String wrapped(String start, String text, int width) {
        List<String> lines = Wrapping.wrap(text, Math.max(1, width - start.length()));
        return start + String.join("\n" + " ".repeat(start.length()), lines) + "\n";
    }

    /** The text of a paragraph or a cell on one line, with {@code quote} around code that has no quotes itself. */
    static String inline(String markdown, String quote) {
        return INLINE.matcher(markdown.replaceAll("\n *", " ")).replaceAll(found -> {
            String text = found.group(8);
            if (found.group(2) != null) {
                String code = found.group(2).strip();
                text = code.contains("'") || code.startsWith("\"") ? code : quote + code + quote;
            } else if (found.group(4) != null) {
                text = inline(found.group(4), quote)
                        + (found.group(5).contains("://") ? " (" + found.group(5) + ")" : "");
            } else if (found.group(7) != null) {
                text = inline(found.group(7), quote);
            }
            return Matcher.quoteReplacement(text);
        });
    }
}
