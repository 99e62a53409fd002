package dev.suil.cli.render;

import dev.suil.Directory;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.OperationEnded;
import dev.suil.ssh.internal.report.PlanStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Reports what a run is doing: its phases, its notices and what takes long. With {@code -v}, it reports each operation. */
final class Activity {

    private static final Duration SLOW = Duration.ofSeconds(5);

    /** Work that is still running is reported after so many seconds, and then once a minute. */
    private static final int STILL_RUNNING = 10;

    private static final int MAX_NOTICE_LINES = 10;

    /** Stands for the node in the command of a notice, so that one command serves all its nodes. */
    private static final String OWN_NODE = "\0";

    private final RunOutput output;
    private final PlanStream plans;
    private final boolean readingOnly;
    private final int verbosity;
    private final Map<String, Work> working = new TreeMap<>();
    private final Set<String> started = new HashSet<>();

    /** The notices that are shown at the end, with their nodes: those of a dry run, and those that an earlier node had. */
    private final Map<String, Set<String>> held = new LinkedHashMap<>();

    /** The steps of users' modules whose plan could not tell whether they are needed, each as node and resource. */
    private final Set<List<String>> undecided = new HashSet<>();

    private int done;
    private boolean phases;
    private boolean dryRun;

    private static final class Work {
        private final String what;
        private String sent = "";
        private int seconds;

        Work(String what) {
            this.what = what;
        }
    }

    Activity(RunOutput output, PlanStream plans, int verbosity, boolean readingOnly) {
        this.output = output;
        this.plans = plans;
        this.readingOnly = readingOnly;
        this.verbosity = verbosity;
    }

    void tick() {
        working.forEach((node, work) -> {
            if (++work.seconds == STILL_RUNNING || work.seconds % 60 == 0) {
                progress(
                        0,
                        node,
                        Messages.text(
                                "Activity.running",
                                work.what + work.sent,
                                Durations.text(Duration.ofSeconds(work.seconds)).replace(".0", "")));
            }
        });
        if (output.silence() >= 60 && verbosity >= 0) {
            output.line(Messages.text("Activity.done", Messages.count(done, "node")));
        }
    }

    void on(RunEvent event) {
        if (event instanceof RunEvent.RunStarted e) {
            dryRun = e.dryRun();
            resolved(e.directory());
        } else if (event instanceof Events.RunResolved e) {
            resolved(e.directory());
        } else if (event instanceof Events.PhaseStarted e && (verbosity > 0 || verbosity == 0 && phases && !dryRun)) {
            output.phase("phase " + e.phase());
        } else if (event instanceof Events.PhaseEnded) {
            output.phase("");
        } else if (event instanceof Events.NodeStarted e) {
            started.add(e.node());
            progress(1, e.node(), "started");
        } else if (event instanceof Events.StepStarted e) {
            working.put(e.node(), new Work(step(e.step())));
        } else if (event instanceof Events.StepEnded e) {
            working.remove(e.node());
            // The operations of an apply speak for themselves.
            took(e.node(), step(e.step()), e.took(), e.step() != Events.Stage.APPLY && isSlow(e.took()));
        } else if (event instanceof RunEvent.ResourcePlanned e && !dryRun) {
            // A step that is planned again gets a row.
            undecided.remove(List.of(e.node(), e.resource().toString()));
            if (e.step().undecided() && !plans.isReady(e.module())) {
                undecided.add(List.of(e.node(), e.resource().toString()));
            }
        } else if (event instanceof RunEvent.OperationStarted e) {
            working.put(e.node(), new Work(e.summary()));
        } else if (event instanceof Events.TransferProgressed e && working.containsKey(e.node())) {
            Objects.requireNonNull(working.get(e.node())).sent = ": " + TransferText.of(e);
        } else if (event instanceof OperationEnded e) {
            working.put(e.node(), new Work(step(Events.Stage.APPLY)));
            operation(e);
        } else if (event instanceof Events.ModuleUnchanged e) {
            progress(1, e.node(), Messages.text("Activity.nothingToDo", e.module()));
        } else if (event instanceof RunEvent.Notice e) {
            notice(e);
        } else if (event instanceof Events.NodeEnded e) {
            took(e.node(), ProgressText.words(e.result(), readingOnly), e.took(), false);
            working.remove(e.node());
            started.remove(e.node());
            done++;
            undecided.removeIf(step -> step.get(0).equals(e.node()));
        } else if (event instanceof RunEvent.RunEnded) {
            working.clear();
            showHeldNotices();
        }
    }

    private void showHeldNotices() {
        StringBuilder text = new StringBuilder();
        held.forEach((notice, nodes) -> text.append(
                nodes.isEmpty()
                        ? ""
                        : plans.names(List.copyOf(nodes)) + ": "
                                + notice.replace(OWN_NODE, "--node " + String.join(" --node ", nodes) + " ") + "\n"));
        if (!text.isEmpty()) {
            output.remark(text.toString());
        }
    }

    private void resolved(Directory directory) {
        phases = directory.phases().stream()
                        .filter(phase -> !phase.nodes().isEmpty())
                        .count()
                > 1;
    }

    private void operation(OperationEnded event) {
        String module = verbosity > 0 && !event.module().startsWith("(") ? event.module() + ": " : "";
        boolean needed = undecided.remove(List.of(event.node(), event.resource()));
        String failed = event.status() > 0 ? ": " + Messages.text("AroundChange.failed", event.status()) : "";
        took(
                event.node(),
                module + event.summary() + failed,
                event.took(),
                event.status() <= 0 && (needed || isSlow(event.took())));
        if (event.status() != 0) {
            event.output().lines().forEach(line -> progress(1, event.node(), "| " + line));
        }
    }

    private void notice(RunEvent.Notice notice) {
        String node = notice.node().orElse(null);
        String text = verbosity > 0 ? notice.message() : shortened(notice.message());
        String general = text.replace("--node " + node + " ", OWN_NODE);
        boolean lasting = notice.code().isWarning()
                || Set.of(
                                NoticeCode.NEEDS_REVIEW,
                                NoticeCode.OTHER_WORKSPACE,
                                NoticeCode.RUN_ELSEWHERE,
                                NoticeCode.PENDING)
                        .contains(notice.code());
        if (node == null) {
            output.line(text);
        } else if (notice.code() == NoticeCode.CODE_CHANGED) {
            progress(1, node, text);
        } else if (lasting && verbosity <= 0 && (held.putIfAbsent(general, new LinkedHashSet<>()) != null || dryRun)) {
            Objects.requireNonNull(held.get(general)).add(node);
        } else {
            output.progress(node, text, false);
        }
    }

    /** The first lines of a long message. */
    private static String shortened(String text) {
        List<String> lines = text.lines().toList();
        return lines.size() <= MAX_NOTICE_LINES + 1
                ? text
                : Messages.text(
                        "Activity.moreLines",
                        String.join("\n", lines.subList(0, MAX_NOTICE_LINES)),
                        lines.size() - MAX_NOTICE_LINES);
    }

    private static String step(Events.Stage step) {
        return switch (step) {
            case FACTS, FACTS_AGAIN, PROBE -> Messages.text("Activity.reading");
            case CONFIGS, QUEUE -> "planning";
            case CONNECT -> "connecting";
            case APPLY -> "applying";
            default -> ProgressText.step(step);
        };
    }

    private static boolean isSlow(Duration took) {
        return took.compareTo(SLOW) > 0;
    }

    private void took(String node, String what, Duration took, boolean always) {
        progress(always ? 0 : 1, node, what + " (" + Durations.text(took) + ")");
    }

    private void progress(int level, String node, String text) {
        if (verbosity >= level) {
            output.progress(node, text, verbosity == 0 && started.size() == 1);
        }
    }
}
