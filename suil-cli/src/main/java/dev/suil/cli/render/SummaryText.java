package dev.suil.cli.render;

import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.OperationEnded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The last lines of a run: the number of nodes with each result, where the run is recorded, and what to do next. */
final class SummaryText {

    private final Path folder;
    private final String retry;
    private final boolean readingOnly;

    /** The resources whose last operation has failed, each as node, module and resource. */
    private final Set<List<String>> unfinished = new HashSet<>();

    private int leftovers;
    private int waiting;

    /** The leftovers that give access, and that pruning does not remove. */
    private int open;

    /** Whether a failure names no command of its own. */
    private boolean again;

    SummaryText(ProgressText.View view, boolean readingOnly) {
        this.retry = view.retry();
        this.folder = view.folder().toAbsolutePath().normalize();
        this.readingOnly = readingOnly;
    }

    void note(RunEvent event) {
        if (event instanceof OperationEnded e) {
            List<String> resource = List.of(e.node(), e.module(), e.resource());
            // A reboot loses the connection, and is no failure.
            if (e.status() == 0 || e.status() == -1) {
                unfinished.remove(resource);
            } else {
                unfinished.add(resource);
            }
        } else if (event instanceof Events.LeftoverFound e) {
            PlannedLeftover leftover = e.leftover();
            if (leftover.waits()) {
                waiting++;
            } else if (leftover.fate().equals(PlannedLeftover.PRUNABLE)) {
                leftovers++;
            } else if (leftover.fate().equals(PlannedLeftover.KEPT) && leftover.access()) {
                open++;
            }
        } else if (event instanceof Events.NodeEnded e && e.code() != null) {
            again |= !Set.of(
                            RunResult.FailureCode.NEEDS_REVIEW,
                            RunResult.FailureCode.PLAN_DIFFERS,
                            RunResult.FailureCode.REMOVAL_WAITS)
                    .contains(e.code());
        }
    }

    String of(RunEvent.RunEnded event, boolean dryRun) {
        List<String> counts = new ArrayList<>();
        for (NodeResult result : NodeResult.values()) {
            int count = Collections.frequency(event.result().nodes().values(), result);
            if (count > 0) {
                // What changes comes first.
                counts.add(
                        result == NodeResult.CHANGED || result == NodeResult.WOULD_CHANGE ? 0 : counts.size(),
                        count + " " + ProgressText.words(result, readingOnly));
            }
        }
        StringBuilder text =
                new StringBuilder(counts.isEmpty() ? Messages.text("RunsText.noNodes") : String.join(", ", counts));
        if (event.result().ok() && !unfinished.isEmpty()) {
            text.append("; "
                    + Messages.text(
                            "SummaryText.optionalFailed", Messages.count(unfinished.size(), "optional resource")));
        } else if (!readingOnly && event.result().ok() && !event.result().changes() && waiting == 0) {
            text.append(": " + Messages.text("PlanText.nothingToDo"));
        } else if (dryRun && event.result().ok()) {
            text.append("; " + Messages.text("SummaryText.unchanged"));
        }
        text.append(" (").append(Durations.text(event.took())).append(')');
        Path record = event.record().orElse(null);
        if (record != null) {
            text.append(", ")
                    .append(Messages.text(
                            "SummaryText.recorded", record.startsWith(folder) ? folder.relativize(record) : record));
        }
        text.append('\n');
        if (waiting > 0) {
            String removals = waiting == 1
                    ? Messages.text("LeftoverText.oneWaits")
                    : Messages.text("LeftoverText.manyWait", waiting);
            text.append(Messages.text("SummaryText.waiting", removals)).append('\n');
        }
        if (leftovers > 0) {
            text.append(Messages.text("SummaryText.leftovers", Messages.count(leftovers, "leftover")))
                    .append('\n');
        }
        if (open > 0) {
            text.append(Messages.text("SummaryText.open", Messages.count(open, "leftover")))
                    .append('\n');
        }
        return text + (again && record != null && !readingOnly ? Messages.text("SummaryText.again", retry) + "\n" : "");
    }
}
