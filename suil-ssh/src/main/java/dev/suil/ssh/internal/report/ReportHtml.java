package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import java.util.List;
import java.util.Locale;

/** A report as one HTML page. It has no scripts and loads no other files. */
public final class ReportHtml {

    /** Later blocks of changes are folded, so that the page shows who changes before it shows how. */
    private static final int OPEN_BLOCKS = 10;

    private final StringBuilder page = new StringBuilder();
    private int changes;

    private ReportHtml() {}

    /** @param appendix HTML that follows the report */
    public static String of(ChangeReport report, String appendix) {
        ReportHtml html = new ReportHtml();
        html.page.append("""
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
                <title>suil: %1$s</title>
                <style>
                %2$s</style>
                </head>
                <body>
                <header>
                <h1>%1$s</h1>
                """.formatted(escaped(report.title()), Bundled.text(ReportHtml.class, "run.css")));
        report.facts()
                .forEach(fact -> html.page.append(element("p", "dim", fact)).append('\n'));
        html.page.append("</header>\n");
        report.blocks().forEach(html::add);
        return html.page + appendix + "</body>\n</html>\n";
    }

    private void add(Block block) {
        boolean open = block.kind() != Kind.CHANGES
                || ++changes <= OPEN_BLOCKS
                || block.heading().isEmpty();
        String heading = block.heading().isEmpty() ? Messages.text("ReportHtml.newNodes") : block.heading();
        page.append("<details class=\"block ")
                .append(block.kind().isDanger() ? "danger" : block.kind().name().toLowerCase(Locale.ROOT))
                .append(open ? "\" open><summary>" : "\"><summary>")
                .append(element("b", "", heading) + " " + escaped(block.text())
                        + element("span", "aside", block.aside()))
                .append("</summary>\n");
        if (!block.heading().isEmpty()
                && !block.nodes().isEmpty()
                && !heading.contains(block.nodes().get(block.nodes().size() - 1))) {
            page.append("<details>"
                            + element(
                                    "summary",
                                    "dim",
                                    Messages.count(block.nodes().size(), "node")))
                    .append(element("p", "dim", String.join(", ", block.nodes())) + "</details>\n");
        }
        for (Group group : block.groups()) {
            if (!group.module().isEmpty()) {
                page.append("<h4>" + escaped(group.module()) + element("span", "aside", group.aside()) + "</h4>\n");
            }
            group.rows().forEach(this::add);
        }
        page.append("</details>\n");
    }

    private void add(Row row) {
        String mark = row.mark().name().toLowerCase(Locale.ROOT);
        page.append("<div class=\"row\"><p>")
                .append(element("span", "mark-" + mark, row.mark().before(row.subject())))
                .append(" " + escaped(row.text()) + element("span", "aside", row.aside()) + "</p>\n");
        for (Row.Diff named : row.diffs()) {
            String diff = named.text();
            page.append(element("p", "dim", named.heading()));
            List<String> lines = diff.lines().toList();
            boolean folded = lines.size() > DiffLines.SHORT_LINES;
            page.append(folded ? "<details>" + element("summary", "dim", DiffLines.count(diff)) : "")
                    .append("<pre>");
            for (MarkedLine line : MarkedLine.of(lines)) {
                String text = line.text();
                page.append("<span class=\""
                                + (text.startsWith("+") ? "added" : text.startsWith("-") ? "removed" : "dim") + "\">")
                        .append(line.format(0, text.length(), ReportHtml::escaped, word -> element("mark", "", word)))
                        .append("\n</span>");
            }
            page.append(folded ? "</pre></details>\n" : "</pre>\n");
        }
        row.notes().forEach(note -> page.append(element("p", "dim", note)).append('\n'));
        page.append("</div>\n");
    }

    /** An element with escaped text; nothing if the text is empty. */
    public static String element(String name, String style, String text) {
        String start = style.isEmpty() ? name : name + " class=\"" + style + "\"";
        return text.isEmpty() ? "" : "<" + start + ">" + escaped(text) + "</" + name + ">";
    }

    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
