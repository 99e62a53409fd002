package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Bundled;
import dev.suil.plan.Titles;
import dev.suil.ssh.NodeRecord;
import java.util.List;

/** Changes on an HTML page. Each resource has a box with its diff. */
public final class ChangesHtml {

    private ChangesHtml() {}

    public static String of(List<NodeRecord.Planned> planned) {
        StringBuilder html = new StringBuilder();
        for (NodeRecord.Planned resource : planned) {
            html.append(box(
                    Titles.beside(resource.resource(), resource.title()),
                    resource.place() == null ? resource.module() : resource.place(),
                    ChangeTexts.changes(resource.changes()),
                    DiffLines.among(resource.changes()),
                    List.of()));
        }
        return html.toString();
    }

    /** One change. */
    static String box(String subject, String where, String text, List<String> diffs, List<String> notes) {
        StringBuilder html = new StringBuilder("<div class=\"change\"><b>")
                .append(escaped(subject))
                .append("</b> <span class=\"dim\">")
                .append(escaped(where))
                .append("</span>\n<p>")
                .append(escaped(text).replace("\n", "<br>"))
                .append("</p>\n");
        diffs.forEach(diff -> html.append(box(diff)));
        notes.forEach(
                note -> html.append("<p class=\"dim\">").append(escaped(note)).append("</p>\n"));
        return html.append("</div>\n").toString();
    }

    /** A heading with its lines; nothing if there are none. */
    public static String list(String heading, List<String> lines) {
        StringBuilder html = new StringBuilder();
        lines.forEach(line -> html.append("<li>").append(escaped(line)).append("</li>\n"));
        return lines.isEmpty() ? "" : "<h3>" + heading + "</h3>\n<ul>\n" + html + "</ul>\n";
    }

    /** A diff; long diffs are collapsed. */
    private static String box(String diff) {
        List<String> lines = diff.lines().toList();
        StringBuilder html = new StringBuilder(lines.size() > DiffLines.SHORT_LINES ? "<details>" : "<details open>")
                .append("<summary class=\"dim\">diff</summary><pre>");
        for (String line : lines) {
            String kind = line.startsWith("+") ? "added" : line.startsWith("-") ? "removed" : "";
            String text = escaped(line) + "\n";
            html.append(kind.isEmpty() ? text : "<span class=\"" + kind + "\">" + text + "</span>");
        }
        return html.append("</pre></details>\n").toString();
    }

    /** The start of a page, up to its body. */
    public static String head(String title) {
        return """
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
                <title>suil: %s</title>
                <style>
                %s</style>
                </head>
                <body>
                """.formatted(escaped(title), Bundled.text(ChangesHtml.class, "run.css"));
    }

    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
