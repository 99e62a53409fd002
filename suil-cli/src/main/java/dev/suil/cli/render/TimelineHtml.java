package dev.suil.cli.render;

import static dev.suil.ssh.internal.report.ReportHtml.escaped;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.internal.stored.RecordedNode;
import dev.suil.ssh.internal.stored.RecordedRun;
import dev.suil.ssh.internal.stored.StoredRecord;
import dev.suil.ssh.internal.stored.StoredRun;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The end of a past run's page: when each node ran, its operations with their output, and its configuration. */
public final class TimelineHtml {

    private static final Set<String> WELL = Set.of("changed", "unchanged");

    private final RecordedRun run;
    private final StringBuilder page = new StringBuilder();

    private TimelineHtml(PastRun run) {
        this.run = RecordedRun.of(run);
    }

    /** @param nodes the nodes to show */
    public static String of(PastRun run, List<String> nodes) {
        TimelineHtml html = new TimelineHtml(run);
        html.write(nodes);
        return html.page.toString();
    }

    private void write(List<String> nodes) {
        StoredRun record = run.record();
        Set<String> wanted = new HashSet<>(nodes);
        for (StoredRun.Phase phase : record.phases()) {
            List<String> members =
                    phase.nodes().stream().filter(wanted::contains).toList();
            if (!members.isEmpty()) {
                page.append("<section>\n<h2>phase ")
                        .append(escaped(phase.name()))
                        .append("</h2>\n");
                members.forEach(this::node);
                page.append("</section>\n");
            }
        }
    }

    private void node(String name) {
        String result = Objects.requireNonNullElse(run.record().nodes().get(name), "not_reached");
        @Nullable
        StoredRecord record = run.recorded(name).map(RecordedNode::record).orElse(null);
        boolean well = WELL.contains(result);
        page.append("<details class=\"node ")
                .append(well ? escaped(result) : "bad")
                .append("\">\n<summary><b>")
                .append(escaped(name))
                .append("</b><span class=\"result\">")
                .append(escaped(RunsText.words(result)))
                .append("</span>");
        if (record == null) {
            page.append("</summary>\n</details>\n");
            return;
        }
        page.append("<span>")
                .append(escaped(Messages.count(record.operations().size(), "operation")))
                .append("</span><span class=\"time\">")
                .append(Durations.text(Duration.ofMillis(record.took())))
                .append("</span>");
        bar(since(run.record().started(), record.started()), record.took(), length(run.record()));
        page.append("</summary>\n");
        operations(record);

        steps(record);
        config(name);
        page.append("</details>\n");
    }

    private void operations(StoredRecord record) {
        if (record.operations().isEmpty()) {
            return;
        }
        long longest = Math.max(
                1,
                record.operations().stream()
                        .mapToLong(StoredRecord.Operation::took)
                        .max()
                        .orElse(1));
        page.append("<h3>" + Messages.text("TimelineHtml.operations") + "</h3>\n<table>\n");
        for (StoredRecord.Operation operation : record.operations()) {
            boolean done = operation.outcome().equals("done");
            page.append("<tr><td>")
                    .append(escaped(operation.module().startsWith("(") ? "" : operation.module()))
                    .append("</td><td class=\"wide\">");
            page.append("<span title=\"")
                    .append(escaped(operation.resource()))
                    .append("\">")
                    .append(escaped(operation.summary()))
                    .append("</span>");
            page.append("</td><td").append(done ? ">" : " class=\"bad\">").append(escaped(operation.outcome()));
            if (operation.status() != null && operation.status() != 0) {
                page.append(", status ").append(operation.status());
            }
            page.append("</td>");
            time(0, operation.took(), longest);
            if (!operation.output().isBlank()) {
                page.append("<tr><td></td><td colspan=\"4\">")
                        .append(done ? "<details>" : "<details open>")
                        .append("<summary class=\"dim\">" + Messages.text("TimelineHtml.output")
                                + "</summary><pre class=\"output\">")
                        .append(escaped(operation.output()))
                        .append("</pre></details></td></tr>\n");
            }
        }
        page.append("</table>\n");
    }

    private void steps(StoredRecord record) {
        if (record.steps().isEmpty()) {
            return;
        }
        page.append("<h3>" + Messages.text("TimelineHtml.steps") + "</h3>\n<table>\n");
        for (StoredRecord.TimedStage step : record.steps()) {
            page.append("<tr><td class=\"wide\">")
                    .append(escaped(RunsText.words(step.step())))
                    .append("</td>");
            time(since(record.started(), step.started()), step.took(), record.took());
        }
        page.append("</table>\n");
    }

    private void config(String name) {
        @Nullable String config = run.config(name).orElse(null);
        if (config != null) {
            page.append("<details><summary class=\"dim\">" + Messages.text("TimelineHtml.configuration")
                            + "</summary><pre>")
                    .append(escaped(config))
                    .append("</pre></details>\n");
        }
    }

    /** Adds the last cells of a row: the duration and its bar. */
    private void time(long from, long took, long whole) {
        page.append("<td class=\"time\">")
                .append(Durations.text(Duration.ofMillis(took)))
                .append("</td><td>");
        bar(from, took, whole);
        page.append("</td></tr>\n");
    }

    private void bar(long from, long took, long whole) {
        double all = Math.max(1, whole);
        double left = Math.min(100, Math.max(0, 100 * from / all));
        double width = Math.min(100 - left, Math.max(0, 100 * took / all));
        page.append(String.format(
                Locale.ROOT, "<div class=\"bar\"><i style=\"left:%.1f%%;width:%.1f%%\"></i></div>", left, width));
    }

    /**
     * The duration of the run in milliseconds. If the record has no end, this is the time until its last node ended.
     */
    private long length(StoredRun record) {
        if (record.ended() != null) {
            return since(record.started(), record.ended());
        }
        return record.nodes().keySet().stream()
                .flatMap(name -> run.node(name).stream())
                .mapToLong(node -> since(record.started(), node.started().toString())
                        + node.took().toMillis())
                .max()
                .orElse(0);
    }

    private static long since(String start, String moment) {
        return Duration.between(StoredRun.time(start), StoredRun.time(moment)).toMillis();
    }
}
