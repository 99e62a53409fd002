package dev.suil.cli.render;

import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunsDiff;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.report.text.Table;
import dev.suil.ssh.internal.stored.RecordedRun;
import dev.suil.ssh.internal.stored.StoredRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats past runs as text. */
public final class RunsText {

    private RunsText() {}

    /** A line for each run. */
    public static String list(List<PastRun> runs, int width, Times times) {
        Table table = new Table(width, 0)
                .column(text -> text)
                .column(text -> text)
                .column(text -> text)
                .wrapping(text -> text)
                .wrapping(text -> text);
        for (PastRun run : runs) {
            StoredRun record = RecordedRun.of(run).record();
            String person = who(record).replaceAll("@[^,]*", "");
            String result = counts(record) + (end(record).isEmpty() ? "" : "; " + end(record));
            table.row(run.name(), times.brief(record.started()), person, what(record), result);
        }
        return table.toString();
    }

    /** The title of a run's report, then who has started the run, from what, and when. */
    public static List<String> heading(PastRun run, Times times) {
        StoredRun record = RecordedRun.of(run).record();
        String end = end(record);
        List<String> lines = new ArrayList<>();
        lines.add(run.name() + ", " + what(record) + ": " + counts(record) + (end.isEmpty() ? "" : "; " + end));
        lines.add("by " + who(record));
        approval(record.approver(), record.reason()).ifPresent(lines::add);
        if (record.commit() != null) {
            lines.add("commit " + record.workspace());
        }
        lines.add("from " + times.exact(record.started())
                + (record.ended() == null ? "" : " to " + times.exact(record.ended())));
        return lines;
    }

    /** Shows the differences between two runs. Nodes without differences are only counted. */
    public static String diff(RunsDiff diff, Colours colours) {
        StringBuilder text = new StringBuilder()
                .append(diff.from().name())
                .append(" -> ")
                .append(diff.to().name())
                .append('\n');
        int same = 0;
        for (RunsDiff.NodeDiff node : diff.nodes()) {
            List<String> hidden = node.hidden();
            if (node.same() && hidden.isEmpty()) {
                same++;
            } else {
                diff(node, hidden, colours, text);
            }
        }
        return text.append(same == 0 ? "" : Messages.text("RunsText.same", Messages.count(same, "node")) + "\n")
                .toString();
    }

    private static void diff(RunsDiff.NodeDiff node, List<String> hidden, Colours colours, StringBuilder text) {
        text.append(colours.heading(node.name())).append(": ");
        if (node.before().equals(node.after())) {
            text.append(words(node.after()));
        } else {
            text.append(words(node.before())).append(" -> ").append(words(node.after()));
        }
        text.append('\n');
        node.code().forEach(module -> text.append("  " + Messages.text("RunsText.codeChanged", module) + "\n"));
        if (!hidden.isEmpty()) {
            text.append("  " + Messages.text("RunsText.hidden", String.join(", ", hidden)) + "\n");
        }
        node.removed()
                .forEach(id ->
                        text.append("  ").append(colours.removed("- " + id)).append('\n'));
        node.added()
                .forEach(
                        id -> text.append("  ").append(colours.added("+ " + id)).append('\n'));
        node.config()
                .lines()
                .forEach(
                        line -> text.append("  ").append(colours.diffLine(line)).append('\n'));
    }

    /** The options of the run, such as {@code role web, limit web-0*}. */
    static String what(StoredRun record) {
        return record.run().entrySet().stream()
                .map(entry -> entry.getKey().equals("all")
                        ? Messages.text("RunText.allNodes")
                        : entry.getValue().equals(true)
                                ? entry.getKey()
                                : entry.getKey() + " " + text(entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String text(Object value) {
        return value instanceof List<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(" "))
                : value.toString();
    }

    static String counts(StoredRun record) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        record.nodes().values().forEach(result -> counts.merge(result, 1, Integer::sum));
        return counts.isEmpty()
                ? Messages.text("RunsText.noNodes")
                : counts.entrySet().stream()
                        .map(entry -> entry.getValue() + " " + words(entry.getKey()))
                        .collect(Collectors.joining(", "));
    }

    static String end(StoredRun record) {
        return record.interrupted() ? "interrupted" : record.ended() == null ? Messages.text("RunsText.notEnded") : "";
    }

    /** Who started the run and on which machine, without the process. */
    static String who(StoredRun record) {
        return Stream.of(record.by().replaceAll(" \\(process [^)]*\\)", "").split(", "))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static String words(Optional<RunEvent.NodeResult> result) {
        return result.map(one -> words(one.name().toLowerCase(Locale.ROOT))).orElse(Messages.text("RunsText.notInRun"));
    }

    static String words(String result) {
        return result.replace('_', ' ');
    }

    static Optional<String> approval(@Nullable String approver, @Nullable String reason) {
        return Optional.ofNullable(approver)
                .map(name -> TerminalSanitizer.inLine(
                        Messages.text("LogEntry.approved", name, reason == null ? "" : ": " + reason)));
    }
}
