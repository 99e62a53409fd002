package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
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
    private static final int OPEN_LINES = 24;

    /** GitHub refuses a comment above 65,536 characters. A report stays below this size, with its notes. */
    private static final int MAX_BYTES = 60_000;

    private static final int NOTE_BYTES = 1000;

    /** GitHub turns these into links, except in code. */
    private static final Pattern LINK = Pattern.compile("(?i)(?<![\\w.-])[\\w.-]*?(?:www\\.|://)[\\w./-]*");

    private final boolean withDiffs;
    private final StringBuilder text = new StringBuilder();
    /** Where in {@link #text} the part about each node ends. */
    private final Map<String, Integer> ends = new LinkedHashMap<>();

    private long bytesForDiffs;
    private int diffsLeftOut;
    private int endOfRisks;

    private ReportMarkdown(boolean withDiffs, long bytesForDiffs) {
        this.withDiffs = withDiffs;
        this.bytesForDiffs = bytesForDiffs;
    }

    public static String of(ChangeReport report) {
        ReportMarkdown whole = of(report, true, Long.MAX_VALUE);
        if (bytes(whole.text) < MAX_BYTES) {
            return whole.text.toString();
        }
        // The note on what is left out needs room too, and its length depends on the cut.
        int room = MAX_BYTES;
        String shorter;
        do {
            room -= NOTE_BYTES;
            shorter = shortened(report, room);
        } while (bytes(shorter) >= MAX_BYTES && room > NOTE_BYTES);
        return shorter;
    }

    private static String shortened(ChangeReport report, int room) {
        int free = room - bytes(of(report, true, 0).text);
        if (free >= 0) {
            ReportMarkdown some = of(report, true, free);
            return some.noted(Messages.text("PlanMarkdown.diffsLeftOut", Messages.count(some.diffsLeftOut, "diff")));
        }
        return of(report, false, 0).cut(room);
    }

    private static ReportMarkdown of(ChangeReport report, boolean withDiffs, long bytesForDiffs) {
        ReportMarkdown markdown = new ReportMarkdown(withDiffs, bytesForDiffs);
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
            String names = plain(Layout.of(null, 1, Diffs.SHORT, false).some(missing));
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
        report.blocks().forEach(this::add);
        text.append(report.facts().stream()
                .map(fact -> plain(fact) + "\n")
                .collect(Collectors.joining("\n"))
                .replaceAll("\\b[0-9a-f]{40,64}\\b", "`$0`"));
    }

    private void add(Block block) {
        if (!block.heading().isEmpty()) {
            line("**" + plain(block.heading()) + "**", code(block.text()), aside(block.aside()));
            text.append('\n');
        }
        for (Group group : block.groups()) {
            if (!group.module().isEmpty()) {
                line("- **" + plain(group.module()) + "**", aside(group.aside()));
            }
            group.rows().forEach(row -> add(row, group.module().isEmpty() ? "" : "  "));
        }
        block.nodes().forEach(node -> ends.put(node, text.length()));
        if (block.kind().isDanger() && block.kind() != Kind.FAILURE) {
            endOfRisks = text.length();
        }
        text.append(block.groups().stream().allMatch(group -> group.rows().isEmpty()) ? "" : "\n");
    }

    private void add(Row row, String indent) {
        line(
                indent + "- " + code(row.mark().before(row.subject()))
                        + (row.parts().isEmpty() ? "" : ":"),
                code(row.text()),
                aside(row.aside()));
        for (Row.Diff diff : row.diffs()) {
            if (!diff.heading().isEmpty()) {
                line(indent + "  - " + code(diff.heading()));
            }
            if (withDiffs) {
                diff(diff.text(), indent + (diff.heading().isEmpty() ? "  " : "    "));
            }
        }
        row.notes().forEach(note -> line(indent + "  - " + code(note)));
    }

    private void line(String... parts) {
        text.append(Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" ")))
                .append('\n');
    }

    private static String aside(String aside) {
        return aside.isEmpty() ? "" : "(*" + code(aside) + "*)";
    }

    private void diff(String diff, String indent) {
        String fence = "`".repeat(Math.max(3, longestRun(diff) + 1));
        String fenced = fence + "diff\n" + diff + (diff.endsWith("\n") ? "" : "\n") + fence + "\n";
        String count = html(DiffLines.count(diff));
        String block = (diff.lines().count() > OPEN_LINES
                        ? "<details><summary>" + count + "</summary>\n\n" + fenced + "\n</details>\n\n"
                        : fenced)
                .lines()
                .map(line -> line.isEmpty() ? "\n" : indent + line + "\n")
                .collect(Collectors.joining());
        int size = bytes(block);
        if (size <= bytesForDiffs) {
            bytesForDiffs -= size;
            text.append(block);
        } else {
            diffsLeftOut++;
            line(indent + "- " + Messages.text("PlanMarkdown.diffLeftOut", count));
        }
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
