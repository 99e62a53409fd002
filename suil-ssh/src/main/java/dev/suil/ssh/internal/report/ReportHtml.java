package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.report.Diffs;
import java.util.List;

/** A report as one HTML page. It has no scripts and loads no other files. */
public final class ReportHtml {

    /** Later sections are folded, so that the page shows who changes before it shows how. */
    private static final int OPEN_SECTIONS = 10;

    private final StringBuilder page = new StringBuilder();
    private final Diffs diffs;

    private ReportHtml(Diffs diffs) {
        this.diffs = diffs;
    }

    public static String of(ChangeReport report, Diffs diffs) {
        ReportHtml html = new ReportHtml(diffs);
        html.add(report);
        return html.page.toString();
    }

    private void add(ChangeReport report) {
        page.append(ChangesHtml.head(report.title()))
                .append("<header>\n<h1>")
                .append(escaped(report.title()))
                .append("</h1>\n");
        report.facts()
                .forEach(fact ->
                        page.append("<p class=\"dim\">").append(escaped(fact)).append("</p>\n"));
        page.append("</header>\n");
        remarks(Messages.text("RunsHtml.risks"), report.risks());
        page.append(ChangesHtml.list(Messages.text("ReportHtml.warnings"), report.warnings()));
        page.append(ChangesHtml.list(
                Messages.text("RunsHtml.leftovers"),
                report.leftovers().stream()
                        .map(one -> one.name() + ": " + one.fate() + " (" + String.join(", ", one.nodes()) + ")")
                        .toList()));
        remarks(Messages.text("ReportHtml.errors"), report.failures());
        for (int i = 0; i < report.sections().size(); i++) {
            add(report.sections().get(i), i < OPEN_SECTIONS);
        }
        if (!report.unchanged().isEmpty()) {
            page.append("<p class=\"dim\">")
                    .append(escaped(Messages.text("PlanMarkdown.unchanged", String.join(", ", report.unchanged()))))
                    .append("</p>\n");
        }
        page.append("</body>\n</html>\n");
    }

    private void remarks(String heading, List<ChangeReport.Remark> remarks) {
        if (!remarks.isEmpty()) {
            page.append("<h3>").append(heading).append("</h3>\n");
        }
        for (ChangeReport.Remark remark : remarks) {
            page.append("<div class=\"bad\"><p class=\"message\">")
                    .append(escaped(remark.text()).replace("\n", "<br>"))
                    .append("</p>\n");
            page.append(
                            isCounted(remark.nodes())
                                    ? all(remark.nodes())
                                    : "<p class=\"dim\">" + escaped(String.join(", ", remark.nodes())) + "</p>\n")
                    .append("</div>\n");
        }
    }

    private void add(ChangeReport.Section section, boolean open) {
        page.append(open ? "<details class=\"group\" open>" : "<details class=\"group\">")
                .append("<summary><b>")
                .append(escaped(ChangeReport.names(section.nodes())))
                .append("</b> <span class=\"dim\">")
                .append(Messages.count(section.rows().size(), "change"))
                .append("</span></summary>\n");
        page.append(isCounted(section.nodes()) ? all(section.nodes()) : "");
        for (ChangeRow row : section.rows()) {
            page.append(ChangesHtml.box(
                    row.titled(),
                    row.module(),
                    row.text(),
                    diffs == Diffs.NONE ? List.of() : row.diffs(),
                    row.notes()));
        }
        page.append("</details>\n");
    }

    private static boolean isCounted(List<String> nodes) {
        return !ChangeReport.names(nodes).equals(String.join(", ", nodes));
    }

    private static String all(List<String> nodes) {
        return "<details><summary class=\"dim\">" + Messages.count(nodes.size(), "node") + "</summary><p class=\"dim\">"
                + escaped(String.join(", ", nodes)) + "</p></details>\n";
    }

    private static String escaped(String text) {
        return ChangesHtml.escaped(text);
    }
}
