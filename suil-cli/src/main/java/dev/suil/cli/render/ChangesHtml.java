package dev.suil.cli.render;

import dev.suil.plan.Titles;
import dev.suil.ssh.NodeRecord;
import java.util.List;

/** Changes on an HTML page. Each resource has a box with its diff. */
final class ChangesHtml {

    private ChangesHtml() {}

    static String of(List<NodeRecord.Planned> planned) {
        StringBuilder html = new StringBuilder();
        for (NodeRecord.Planned resource : planned) {
            html.append(box(
                    Titles.beside(resource.resource(), resource.title()),
                    resource.place() == null ? resource.module() : resource.place(),
                    ChangeTexts.changes(resource.changes()),
                    Diffs.among(resource.changes()),
                    List.of()));
        }
        return html.toString();
    }

    /** One change. */
    static String box(String subject, String where, String text, List<String> diffs, List<String> notes) {
        StringBuilder html = new StringBuilder("<div class=\"change\"><b>")
                .append(RunsHtml.escaped(subject))
                .append("</b> <span class=\"dim\">")
                .append(RunsHtml.escaped(where))
                .append("</span>\n<p>")
                .append(RunsHtml.escaped(text).replace("\n", "<br>"))
                .append("</p>\n");
        diffs.forEach(diff -> html.append(box(diff)));
        notes.forEach(note ->
                html.append("<p class=\"dim\">").append(RunsHtml.escaped(note)).append("</p>\n"));
        return html.append("</div>\n").toString();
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
