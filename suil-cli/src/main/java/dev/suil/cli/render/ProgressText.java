package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Titles;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.report.LeftoverText;
import dev.suil.ssh.internal.report.PlanStream;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.report.Diffs;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports a run as text. Each line starts with the name of its node, because nodes can run in parallel. Each node's
 * changes are shown as a table. Changes go to standard output; progress and failures go to standard error.
 */
public final class ProgressText implements RunListener {

    private static final int MAX_NOTICE_LINES = 10;

    /** A stream and its colours. */
    public record Target(PrintStream stream, Colours colours) {}

    /** How changes are shown. The ready modules of the workspace are shown briefly. */
    public record View(@Nullable Path workspace, int width, Diffs diffs) {}

    private final Target out;
    private final Target err;
    private final PlanStream plans;
    private final int verbosity;
    private final boolean readingOnly;
    private final SummaryText summary;
    private final Map<String, List<RunEvent>> planned = new HashMap<>();
    private final Map<String, List<PlannedLeftover>> staying = new HashMap<>();
    private final Map<String, CountedOperations> counted = new HashMap<>();
    /** The planned resources with their titles, files and lines, by node and resource. */
    private final Map<String, Map<String, String>> names = new HashMap<>();
    /** The last failed operation, by node. */
    private final Map<String, String> failed = new HashMap<>();
    /** The quarters of its running transfer that were reported, by node. */
    private final Map<String, Integer> quarters = new HashMap<>();

    private boolean dryRun;
    private boolean starts = true;
    private long printed;

    /**
     * @param verbosity 1 for verbose, 0 for normal, -1 for quiet
     * @param readingOnly whether the run only reads facts and compares nothing
     */
    public ProgressText(Target out, Target err, View view, int verbosity, boolean readingOnly) {
        this.out = out;
        this.err = err;
        this.plans = new PlanStream(view.workspace(), view.width(), view.diffs(), out.colours(), verbosity > 0);
        this.verbosity = verbosity;
        this.readingOnly = readingOnly;
        this.summary = new SummaryText(view.width(), out.colours(), readingOnly);
    }

    /** Does not report starts and transfers, because {@link LiveProgress} shows what is running. */
    public ProgressText withoutStarts() {
        starts = false;
        return this;
    }

    @Override
    public void on(RunEvent event) {
        summary.overview().note(event);
        if (event instanceof RunEvent.RunStarted e) {
            dryRun = e.dryRun();
        } else if (event instanceof RunEvent.PhaseStarted e) {
            progress(
                    0,
                    err.colours().heading("phase " + e.phase()) + ": "
                            + RunText.count(e.nodes().size(), "node"));
        } else if (event instanceof RunEvent.NodeStarted e) {
            progress(starts ? 0 : 2, Messages.text("ProgressText.started", e.node()));
        } else if (event instanceof RunEvent.StepStarted e) {
            reportPlan(e.node());
        } else if (event instanceof RunEvent.StepEnded e) {
            progress(1, e.node() + ": " + step(e.step()) + ", " + Durations.text(e.took()));
        } else if (event instanceof RunEvent.Notice e) {
            progress(
                    -1,
                    (e.node() == null ? "" : e.node() + ": ") + (verbosity > 0 ? e.message() : shortened(e.message())));
        } else if (event instanceof RunEvent.RiskPlanned e) {
            String risk = Messages.text("ProgressText.risk", e.module(), e.message());
            result(-1, e.node() + ": " + out.colours().failed(risk) + "\n");
        } else if (event instanceof RunEvent.LeftoverFound e && LeftoverText.staysOnPurpose(e.leftover())) {
            staying.computeIfAbsent(e.node(), node -> new ArrayList<>()).add(e.leftover());
        } else if (event instanceof RunEvent.LeftoverFound e) {
            summary.note(e.leftover());
            String line = LeftoverText.line(e.leftover());
            boolean urgent = e.leftover().waits() || e.leftover().access() && LeftoverText.remains(e.leftover());
            result(urgent ? -1 : 0, e.node() + ": " + (urgent ? out.colours().failed(line) : line) + "\n");
        } else if (event instanceof RunEvent.ModuleUnchanged e) {
            unchanged(e);
        } else if (event instanceof RunEvent.ResourcePlanned e) {
            String place = e.place() == null ? "" : " (" + e.place() + ")";
            names.computeIfAbsent(e.node(), node -> new HashMap<>())
                    .put(e.resource().toString(), Titles.beside(e.resource(), e.title()) + place);
            planned.computeIfAbsent(e.node(), node -> new ArrayList<>()).add(e);
        } else if (event instanceof RunEvent.HandlerPlanned e) {
            planned.computeIfAbsent(e.node(), node -> new ArrayList<>()).add(e);
        } else if (event instanceof RunEvent.CommandPlanned e) {
            planned.computeIfAbsent(e.node(), node -> new ArrayList<>()).add(e);
        } else if (event instanceof RunEvent.OperationStarted e) {
            progress(1, e.node() + ": " + e.module() + ": " + e.summary() + " ...");
        } else if (event instanceof RunEvent.TransferProgressed e) {
            transfer(e);
        } else if (event instanceof RunEvent.OperationEnded e) {
            quarters.remove(e.node());
            summary.note(e);
            operation(e);
        } else if (event instanceof RunEvent.NodeEnded e) {
            reportPlan(e.node());
            node(e);
            names.remove(e.node());
            counted.remove(e.node());
        } else if (event instanceof RunEvent.RunEnded e) {
            result(-1, summary.of(e, dryRun, verbosity >= 0, printed));
        }
    }

    /** The first lines of a long message. */
    private static String shortened(String text) {
        List<String> lines = text.lines().toList();
        return lines.size() <= MAX_NOTICE_LINES + 1
                ? text
                : Messages.text(
                        "ProgressText.moreLines",
                        String.join("\n", lines.subList(0, MAX_NOTICE_LINES)),
                        lines.size() - MAX_NOTICE_LINES);
    }

    /** Prints the planned changes of a node. They are complete when its next step begins. */
    private void reportPlan(String node) {
        reportCounted(node);
        LeftoverText.lines(staying.getOrDefault(node, List.of())).forEach(line -> result(0, node + ": " + line + "\n"));
        staying.remove(node);
        List<RunEvent> events = planned.remove(node);
        if (events != null) {
            result(0, plans.of(node, events, dryRun));
            counted.put(node, new CountedOperations(plans.bulk(events)));
        }
    }

    private void unchanged(RunEvent.ModuleUnchanged event) {
        String where = event.node() + ": " + event.module() + ": ";
        if (event.dataOnly()) {
            progress(0, Messages.text("ProgressText.dataOnly", where));
        } else {
            progress(1, Messages.text("ProgressText.nothingToDo", where));
        }
    }

    private void transfer(RunEvent.TransferProgressed event) {
        int quarter = TransferText.percent(event) / 25;
        if (starts && quarter < 4 && quarter > quarters.getOrDefault(event.node(), 0)) {
            progress(0, event.node() + ": " + event.summary() + ": " + TransferText.of(event));
        }
        quarters.put(event.node(), quarter);
    }

    private void reportCounted(String node) {
        Optional.ofNullable(counted.get(node))
                .flatMap(CountedOperations::take)
                .ifPresent(line -> result(0, node + ": " + line + "\n"));
    }

    private void operation(RunEvent.OperationEnded event) {
        CountedOperations bulk = counted.get(event.node());
        if (bulk != null && bulk.add(event)) {
            return;
        }
        reportCounted(event.node());
        String where = event.node() + ": " + event.module() + ": ";
        if (event.status() == 0) {
            String took = out.colours().faint(" (" + Durations.text(event.took()) + ")");
            result(0, where + event.summary() + took + "\n");
            return;
        }
        String how = switch (event.status()) {
            case -1 -> Messages.text("ProgressText.connectionLost");
            case -2 -> Messages.text("AroundChange.timedOut");
            default -> Messages.text("AroundChange.failed", event.status());
        };
        List<String> lines = event.output().lines().toList();
        String reason = event.reason().map(line -> ": " + line).orElse("");
        StringBuilder text = new StringBuilder(where)
                .append(err.colours().failed("'" + event.summary() + "' " + how + reason))
                .append("\n  ")
                .append(Messages.text(
                        "ProgressText.whileApplying",
                        names.getOrDefault(event.node(), Map.of()).getOrDefault(event.resource(), event.resource())));
        if (lines.size() > 1) {
            lines.forEach(line -> text.append("\n  | ").append(line));
        }
        progress(-1, text.toString());
        failed.put(event.node(), "'" + event.summary() + "'");
    }

    /** Reports the result of a node. Does not repeat the message of a failed operation that was already reported. */
    private void node(RunEvent.NodeEnded event) {
        summary.note(event);
        String changes = event.changes() == 0 ? "" : ", " + RunText.count(event.changes(), "resource");
        if (event.changes() > 0 && event.message() != null && !dryRun) {
            changes = " " + Messages.text("ProgressText.afterChanging", RunText.count(event.changes(), "resource"));
        }
        String line = event.node() + ": " + words(event.result(), readingOnly) + changes;
        @Nullable String message = event.message();
        if (message == null) {
            result(0, line + out.colours().faint(" (" + Durations.text(event.took()) + ")") + "\n");
            return;
        }
        @Nullable String reported = failed.remove(event.node());
        // The first line is about the operation: print only the lines after it.
        int next = reported == null || !message.contains(reported) ? -1 : message.indexOf('\n') + 1;
        String why = next == 0 ? "" : ": " + message.substring(Math.max(next, 0));
        String hint = event.hint() == null || event.hint().isEmpty() ? "" : "\n  " + event.hint();
        progress(-1, err.colours().failed(line + why) + hint);
    }

    private void progress(int level, String text) {
        if (verbosity >= level) {
            out.stream().flush();
            printed += text.lines().count();
            err.stream().print(text + "\n");
            err.stream().flush();
        }
    }

    private void result(int level, String text) {
        if (verbosity >= level) {
            printed += text.lines().count();
            out.stream().print(text);
            out.stream().flush();
        }
    }

    static String words(NodeResult result, boolean readingOnly) {
        if (readingOnly && result == NodeResult.UNCHANGED) {
            return "read";
        }
        return result.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String step(RunEvent.@Nullable Step step) {
        return step == null ? "" : step.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
