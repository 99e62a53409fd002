package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.report.Diffs;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A report as Markdown, for a comment on a pull request. Long diffs are collapsed. A report that is too long loses
 * diffs first, then its end, and says so below its heading.
 */
public final class ReportMarkdown {

    /** Diffs with more lines than this are collapsed. */
    private static final int OPEN_LINES = 12;

    /** GitHub refuses a comment above 65,536 characters. A report stays below this size, with its notes. */
    private static final int MAX_BYTES = 60_000;

    private static final int NOTE_BYTES = 1000;

    /** GitHub turns these into links, except in code. */
    private static final Pattern LINK = Pattern.compile("(?i)(?<![\\w.-])[\\w.-]*?(?:www\\.|://)[\\w./-]*");

    private final Diffs diffs;
    private final StringBuilder text = new StringBuilder();
    /** Where in {@link #text} the part about each node ends. */
    private final Map<String, Integer> ends = new LinkedHashMap<>();

    private long bytesForDiffs;
    private int diffsLeftOut;
    private int endOfRisks;

    private ReportMarkdown(Diffs diffs, long bytesForDiffs) {
        this.diffs = diffs;
        this.bytesForDiffs = bytesForDiffs;
    }

    /** @param diffs {@link Diffs#NONE} omits the diffs */
    public static String of(ChangeReport report, Diffs diffs) {
        ReportMarkdown whole = of(report, diffs, Long.MAX_VALUE);
        if (bytes(whole.text) < MAX_BYTES) {
            return whole.text.toString();
        }
        // The note on what is left out needs room too, and its length depends on the cut.
        int room = MAX_BYTES;
        String shorter;
        do {
            room -= NOTE_BYTES;
            shorter = shortened(report, diffs, room);
        } while (bytes(shorter) >= MAX_BYTES && room > NOTE_BYTES);
        return shorter;
    }

    private static String shortened(ChangeReport report, Diffs diffs, int room) {
        int free = room - bytes(of(report, diffs, 0).text);
        if (free >= 0) {
            ReportMarkdown some = of(report, diffs, free);
            return some.noted(Messages.text("PlanMarkdown.diffsLeftOut", Messages.count(some.diffsLeftOut, "diff")));
        }
        return of(report, Diffs.NONE, 0).cut(room);
    }

    private static ReportMarkdown of(ChangeReport report, Diffs diffs, long bytesForDiffs) {
        ReportMarkdown markdown = new ReportMarkdown(diffs, bytesForDiffs);
        markdown.add(report);
        return markdown;
    }

    /** Returns the whole lines that fit. Without diffs, no line opens something that a later line must close. */
    private String cut(int room) {
        byte[] all = text.toString().getBytes(StandardCharsets.UTF_8);
        int end = new String(all, 0, Math.min(all.length, room), StandardCharsets.UTF_8).lastIndexOf('\n') + 1;
        int lines = (int) text.substring(end).lines().count();
        text.setLength(end);
        List<String> missing = ends.keySet().stream()
                .filter(node -> ends.getOrDefault(node, 0) > end)
                .toList();
        String note = lines == 0
                ? Messages.text("PlanMarkdown.diffsLeftOut", Messages.text("PlanMarkdown.allDiffs"))
                : Messages.text("PlanMarkdown.cut", Messages.count(lines, "line"));
        if (end < endOfRisks) {
            note += "\n\n" + Messages.text("ReportMarkdown.risksCut");
        }
        if (!missing.isEmpty()) {
            String names = names(missing);
            note += "\n\n" + Messages.text("PlanMarkdown.cutNodes", Messages.count(missing.size(), "node"), names);
        }
        return noted(note);
    }

    /** Returns the text with {@code note} below the heading. */
    private String noted(String note) {
        return text.insert(text.indexOf("\n") + 1, "\n" + note + "\n").toString();
    }

    private static int bytes(CharSequence markdown) {
        return markdown.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    private void add(ChangeReport report) {
        text.append("### ").append(plain(report.title())).append("\n\n");
        report.facts()
                .forEach(fact -> text.append(html(fact).replaceAll("\\b[0-9a-f]{40,64}\\b", "`$0`"))
                        .append("\n\n"));
        report.risks()
                .forEach(risk -> text.append(Messages.text("PlanMarkdown.risk", names(risk.nodes()), code(risk.text())))
                        .append("\n\n"));
        endOfRisks = text.length() - 1;
        report.warnings()
                .forEach(warning -> text.append(Messages.text("PlanMarkdown.warning", code(warning)))
                        .append("\n\n"));
        if (!report.leftovers().isEmpty()) {
            text.append(Messages.text("PlanMarkdown.leftovers")).append("\n| --- | --- | --- |\n");
            report.leftovers().forEach(one -> row(names(one.nodes()), one.name(), one.fate()));
            text.append('\n');
        }
        report.failures().forEach(this::add);
        report.sections().forEach(this::add);
        if (!report.unchanged().isEmpty()) {
            text.append(Messages.text("PlanMarkdown.unchanged", names(report.unchanged())))
                    .append("\n");
        }
    }

    private void add(ChangeReport.Remark failure) {
        List<String> lines = failure.text().lines().toList();
        text.append(
                failure.nodes().isEmpty()
                        ? Messages.text("ReportMarkdown.error")
                        : Messages.text("ReportMarkdown.failed", names(failure.nodes())));
        text.append(' ').append(code(lines.get(0))).append(lines.size() > 1 ? "\n" : "");
        lines.stream().skip(1).forEach(line -> text.append("\n- ").append(code(line.strip())));
        failure.nodes().forEach(node -> ends.put(node, text.length()));
        text.append("\n\n");
    }

    private void add(ChangeReport.Section section) {
        text.append("**").append(names(section.nodes())).append("**\n\n| | resource | change |\n| --- | --- | --- |\n");
        for (ChangeRow row : section.rows()) {
            row(
                    plain(row.module()),
                    row.titled(),
                    Stream.concat(row.text().lines(), row.notes().stream()).collect(Collectors.joining("\n")));
        }
        section.nodes().forEach(node -> ends.put(node, text.length()));
        text.append('\n');
        section.rows()
                .forEach(row -> (diffs == Diffs.NONE ? List.<String>of() : row.diffs())
                        .forEach(diff -> diff(row.subject(), diff)));
    }

    private void row(String first, String resource, String change) {
        text.append("| ").append(first).append(" | ").append(cell(resource)).append(" | ");
        text.append(change.lines().map(ReportMarkdown::cell).collect(Collectors.joining("<br>")));
        text.append(" |\n");
    }

    private void diff(String subject, String diff) {
        String title = subject + ": " + DiffLines.count(diff);
        String fence = "`".repeat(Math.max(3, longestRun(diff) + 1));
        String fenced = fence + "diff\n" + diff + (diff.endsWith("\n") ? "" : "\n") + fence + "\n\n";
        String block = diff.lines().count() > OPEN_LINES
                ? "<details><summary><code>" + html(title) + "</code></summary>\n\n" + fenced + "</details>\n\n"
                : code(title) + "\n\n" + fenced;
        int size = bytes(block);
        if (size <= bytesForDiffs) {
            bytesForDiffs -= size;
            text.append(block);
        } else {
            diffsLeftOut++;
            text.append(Messages.text("PlanMarkdown.diffLeftOut", code(title))).append("\n\n");
        }
    }

    private static String names(List<String> nodes) {
        return plain(ChangeReport.names(nodes));
    }

    /** Escapes what Markdown would read in a name, such as that of a node or a branch. */
    private static String plain(String name) {
        StringBuilder plain = new StringBuilder();
        int done = 0;
        for (Matcher link = LINK.matcher(name); link.find(); done = link.end()) {
            plain.append(escaped(name.substring(done, link.start()))).append(code(link.group()));
        }
        return plain + escaped(name.substring(done));
    }

    private static String escaped(String name) {
        return html(name).replaceAll("[\\\\`*\\[\\]|~@#]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])", "\\\\$0");
    }

    private static String cell(String value) {
        return code(value).replace("|", "\\|");
    }

    /** Formats {@code value} as code, so that none of its characters has a special meaning. */
    private static String code(String value) {
        String line = value.lines().collect(Collectors.joining(" "));
        String fence = "`".repeat(longestRun(line) + 1);
        String space = fence.length() > 1 ? " " : "";
        return line.isBlank() ? "" : fence + space + line + space + fence;
    }

    private static int longestRun(String value) {
        int longest = 0;
        int run = 0;
        for (int i = 0; i < value.length(); i++) {
            run = value.charAt(i) == '`' ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        return longest;
    }

    private static String html(String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
