package dev.suil.cli.render;

import dev.suil.cli.process.Terminal;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.report.text.Table;
import dev.suil.ssh.internal.report.text.Wrapping;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Shows live progress on a terminal: a line for each active node, below the output of another listener. */
public final class LiveProgress implements RunListener, AutoCloseable {

    private final RunListener inner;
    private final Colours colours;
    private final Supplier<Terminal.Size> size;
    private final LongSupplier nanoTime;
    private final SortedMap<String, Work> working = new TreeMap<>();
    private final Set<String> started = new HashSet<>();
    private final LiveLines lines;

    /** Set if ssh may ask on the terminal, because each update would erase its question. */
    private boolean hidden;

    /** @param sent the progress of a transfer; empty if none is running */
    private record Work(String step, String operation, long since, String sent) {

        Work(String step, String operation, long since) {
            this(step, operation, since, "");
        }
    }

    /**
     * @param size the current size of the terminal
     * @param nanoTime a clock in nanoseconds, with an arbitrary origin
     */
    public LiveProgress(
            RunListener inner,
            PrintStream terminal,
            Colours colours,
            Supplier<Terminal.Size> size,
            LongSupplier nanoTime) {
        this.inner = inner;
        this.colours = colours;
        this.size = size;
        this.nanoTime = nanoTime;
        this.lines = new LiveLines(terminal, this::lines, () -> size.get().columns());
    }

    /** Starts updating the times between events. */
    public void start() {
        lines.start();
    }

    @Override
    public void on(RunEvent event) {
        above(() -> {
            note(event);
            inner.on(event);
        });
    }

    /** Runs {@code print}, which may write whole lines to the terminal. */
    public void above(Runnable print) {
        lines.above(print);
    }

    @Override
    public void close() {
        lines.close();
    }

    private void note(RunEvent event) {
        long now = nanoTime.getAsLong();
        if (event instanceof Events.NodeStarted e) {
            started.add(e.node());
            working.put(e.node(), new Work("", "", now));
        } else if (event instanceof Events.StepStarted e) {
            working.put(e.node(), new Work(ProgressText.step(e.step()), "", now));
        } else if (event instanceof Events.StepEnded e && !started.contains(e.node())) {
            working.remove(e.node()); // only its OS was read; it starts later
        } else if (event instanceof RunEvent.OperationStarted e) {
            String operation =
                    TerminalSanitizer.inLine((e.module().startsWith("(") ? "" : e.module() + ": ") + e.summary());
            working.put(e.node(), new Work(ProgressText.step(Events.Stage.APPLY), operation, now));
        } else if (event instanceof Events.TransferProgressed e) {
            String sent = e.sent() < e.total() ? ": " + TransferText.of(e) : "";
            working.computeIfPresent(
                    e.node(), (node, work) -> new Work(work.step(), work.operation(), work.since(), sent));
        } else if (event instanceof RunEvent.OperationEnded e) {
            working.computeIfPresent(e.node(), (node, work) -> new Work(work.step(), "", now));
        } else if (event instanceof Events.NodeEnded e) {
            working.remove(e.node());
        } else if (event instanceof RunEvent.Notice e && e.code() == NoticeCode.OPENSSH_FALLBACK) {
            hidden = true;
        } else if (event instanceof RunEvent.RunEnded) {
            working.clear();
        }
    }

    private List<String> lines() {
        if (hidden) {
            return List.of();
        }
        Terminal.Size now = size.get();
        int room = Math.max(1, now.rows() / 2);
        int shown = working.size() <= room ? working.size() : room - 1;
        long time = nanoTime.getAsLong();
        Table table = new Table(Integer.MAX_VALUE, 2)
                .column(text -> text)
                .column(text -> text)
                .column(text -> text)
                .column(text -> text);
        working.entrySet().stream().limit(shown).forEach(entry -> {
            Work work = entry.getValue();
            // Truncate a long name, so that there is space for the operation.
            String node = Wrapping.cut(entry.getKey(), Math.max(1, now.columns() / 3));
            table.row(node, work.step(), seconds(Duration.ofNanos(time - work.since())), work.operation());
        });
        List<String> all = new ArrayList<>();
        Iterator<Work> works = working.values().iterator();
        for (String line : table.toString().lines().toList()) {
            String sent = works.hasNext() ? works.next().sent() : "";
            String start = sent.isEmpty() ? line : Wrapping.cut(line, Math.max(2, now.columns() - 1 - sent.length()));
            all.add(colours.faint(Wrapping.cut(start + sent, now.columns() - 1)));
        }
        if (shown < working.size()) {
            all.add(colours.faint("  " + Messages.text("ResolvedRun.andMore", working.size() - shown)));
        }
        return all;
    }

    /** Formats whole seconds, because a line that changes faster is unreadable. */
    private static String seconds(Duration time) {
        return time.toSeconds() < 60 ? time.toSeconds() + " s" : Durations.text(time);
    }
}
