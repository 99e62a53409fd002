package dev.suil.cli.render;

import dev.suil.ssh.NodeRecord;
import java.util.List;

/** A node's changes on a run's HTML page. Each resource has a box with its diff. */
final class ChangesHtml {

    private ChangesHtml() {}

    static String of(List<NodeRecord.Planned> planned) {
        StringBuilder html = new StringBuilder();
        for (NodeRecord.Planned resource : planned) {
            html.append("<div class=\"change\"><b>")
                    .append(RunsHtml.escaped(resource.resource()))
                    .append("</b> <span class=\"dim\">")
                    .append(RunsHtml.escaped(resource.place() == null ? resource.module() : resource.place()))
                    .append("</span>\n<p>")
                    .append(RunsHtml.escaped(PlanTable.changes(resource.changes()))
                            .replace("\n", "<br>"))
                    .append("</p>\n");
            Diffs.among(resource.changes()).forEach(diff -> html.append(box(diff)));
            html.append("</div>\n");
        }
        return html.toString();
    }

    /** A heading with its lines; nothing if there are none. */
    static String list(String heading, List<String> lines) {
        StringBuilder html = new StringBuilder();
        lines.forEach(line -> html.append("<li>").append(RunsHtml.escaped(line)).append("</li>\n"));
        return lines.isEmpty() ? "" : "<h3>" + heading + "</h3>\n<ul>\n" + html + "</ul>\n";
    }

    /** A diff; long diffs are collapsed. */
    private static String box(String diff) {
        List<String> lines = diff.lines().toList();
        StringBuilder html = new StringBuilder(lines.size() > Diffs.SHORT_LINES ? "<details>" : "<details open>")
                .append("<summary class=\"dim\">diff</summary><pre>");
        for (String line : lines) {
            String kind = line.startsWith("+") ? "added" : line.startsWith("-") ? "removed" : "";
            String text = RunsHtml.escaped(line) + "\n";
            html.append(kind.isEmpty() ? text : "<span class=\"" + kind + "\">" + text + "</span>");
        }
        return html.append("</pre></details>\n").toString();
    }
}
