package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.report.LeftoverText;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.internal.text.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats the run summary: each node's result and duration, the node counts, and where the run is recorded. */
final class SummaryText {

    /** If more nodes than this have the same result, some are only counted. Failed nodes are always named. */
    private static final int NAMED = 10;

    private final int width;
    private final Colours colours;
    private final boolean readingOnly;
    private final Map<String, RunEvent.NodeEnded> ended = new HashMap<>();
    private final Overview overview;

    /** The resources whose last operation has failed, each as node, module and resource. */
    private final Set<List<String>> unfinished = new HashSet<>();

    private int leftovers;
    private int waiting;

    SummaryText(int width, Colours colours, boolean readingOnly) {
        this.width = width;
        this.colours = colours;
        this.readingOnly = readingOnly;
        this.overview = new Overview(width, colours);
    }

    Overview overview() {
        return overview;
    }

    /** Stores the result of a node. */
    void note(RunEvent.NodeEnded event) {
        ended.put(event.node(), event);
    }

    void note(RunEvent.OperationEnded event) {
        List<String> resource = List.of(event.node(), event.module(), event.resource());
        // A reboot loses the connection, and is no failure.
        if (event.status() == 0 || event.status() == -1) {
            unfinished.remove(resource);
        } else {
            unfinished.add(resource);
        }
    }

    void note(PlannedLeftover leftover) {
        if (leftover.waits()) {
            waiting++;
        } else if (leftover.fate().equals(PlannedLeftover.PRUNABLE)
                || leftover.fate().equals(PlannedLeftover.KEPT) && leftover.access()) {
            leftovers++;
        }
    }

    /**
     * @param withNodes whether to name the nodes, if there is more than one
     * @param printed the number of lines that the run has printed. If they leave the screen, the overview is added
     */
    String of(RunEvent.RunEnded event, boolean dryRun, boolean withNodes, long printed) {
        Map<String, NodeResult> nodes = event.result().nodes();
        List<String> counts = new ArrayList<>();
        Table table = new Table(width, 2)
                .column(text -> text)
                .wrapping(colours::heading)
                .column(colours::faint)
                .wrapping(text -> text);
        for (NodeResult result : NodeResult.values()) {
            int count = Collections.frequency(nodes.values(), result);
            if (count > 0) {
                String words = ProgressText.words(result, readingOnly);
                counts.add(count + " " + words);
                rows(
                        table,
                        words,
                        nodes.keySet().stream()
                                .filter(node -> nodes.get(node) == result)
                                .toList());
            }
        }
        StringBuilder text = new StringBuilder(withNodes && nodes.size() > 1 ? "\n" + table : "");
        if (withNodes && !readingOnly && printed + text.toString().lines().count() >= Overview.SCREEN) {
            text.append(overview.text(dryRun));
        }
        text.append(counts.isEmpty() ? Messages.text("RunsText.noNodes") : String.join(", ", counts));
        if (event.result().ok() && !unfinished.isEmpty()) {
            text.append("; "
                    + Messages.text(
                            "SummaryText.optionalFailed", RunText.count(unfinished.size(), "optional resource")));
        } else if (!readingOnly && event.result().ok() && !event.result().changes() && waiting == 0) {
            text.append(": " + Messages.text("PlanText.nothingToDo"));
        } else if (dryRun && event.result().ok()) {
            text.append("; " + Messages.text("SummaryText.unchanged"));
        }
        text.append(" (").append(Durations.text(event.took())).append(")\n");
        if (waiting > 0) {
            text.append(Messages.text("SummaryText.waiting", LeftoverText.waiting(waiting)))
                    .append('\n');
        }
        if (leftovers > 0) {
            text.append(Messages.text("SummaryText.leftovers", RunText.count(leftovers, "leftover")))
                    .append('\n');
        }
        if (event.record() != null) {
            text.append(Messages.text("SummaryText.recorded", event.record())).append('\n');
        }
        return text.toString();
    }

    private void rows(Table table, String words, List<String> nodes) {
        boolean wrong = nodes.stream().anyMatch(this::failed);
        int named = wrong || nodes.size() <= NAMED ? nodes.size() : NAMED - 1;
        String first = words;
        for (String node : nodes.subList(0, named)) {
            RunEvent.@Nullable NodeEnded end = ended.get(node);
            String changes = end == null || end.changes() == 0 ? "" : RunText.count(end.changes(), "resource");
            table.row(first, node, end == null ? "" : time(end), changes);
            first = "";
        }
        if (named < nodes.size()) {
            table.row(first, Messages.text("ResolvedRun.andMore", nodes.size() - named), "", "");
        }
    }

    /** The duration, right-aligned. Its width is constant below a minute, so that runs have the same layout. */
    private static String time(RunEvent.NodeEnded end) {
        return String.format(Locale.ROOT, "%6s", Durations.text(end.took()));
    }

    private boolean failed(String node) {
        RunEvent.@Nullable NodeEnded end = ended.get(node);
        return end != null && end.message() != null;
    }
}
