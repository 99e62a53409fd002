package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.report.text.Colours;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports a command that runs on many nodes, as text. Standard output has the complete output of each node, with the
 * node's name at the start of every line. Failures and a summary go to standard error.
 */
public final class ExecText implements RunListener {

    private final PrintStream out;
    private final PrintStream err;
    private final Colours colours;
    private final Colours errColours;
    private final int verbosity;
    private final List<String> failed = new ArrayList<>();

    /** @param verbosity 1 for verbose, 0 for normal, -1 for quiet */
    public ExecText(PrintStream out, PrintStream err, Colours colours, Colours errColours, int verbosity) {
        this.out = out;
        this.err = err;
        this.colours = colours;
        this.errColours = errColours;
        this.verbosity = verbosity;
    }

    @Override
    public void on(RunEvent event) {
        if (event instanceof Events.NodeEnded e) {
            ended(e);
        } else if (event instanceof RunEvent.Notice e && e.code() == NoticeCode.OPENSSH_FALLBACK) {
            report(e.message());
        } else if (event instanceof RunEvent.Notice e) {
            report((e.node() == null ? "" : e.node() + ": ") + e.message());
        } else if (event instanceof RunEvent.RunEnded e) {
            summary(e);
        }
    }

    /** Prints lines of a node on standard output. */
    public void output(String node, String lines) {
        print(out, colours.faint(node + ": "), lines);
    }

    /** Prints lines of a node on standard error. */
    public void errors(String node, String lines) {
        print(err, errColours.faint(node + ": "), lines);
    }

    private static void print(PrintStream stream, String prefix, String lines) {
        lines.lines().forEach(line -> stream.print(prefix + line + "\n"));
        stream.flush();
    }

    private void ended(Events.NodeEnded event) {
        String took = errColours.faint(" (" + Durations.text(event.took()) + ")");
        if (event.message() == null) {
            if (verbosity > 0) {
                report(Messages.text("ExecText.done", event.node(), took));
            }
            return;
        }
        String hint = event.hint() == null || event.hint().isEmpty() ? "" : "\n  " + event.hint();
        report(errColours.failed(event.node() + ": " + event.message()) + hint);
        failed.add(event.node());
    }

    private void summary(RunEvent.RunEnded event) {
        int nodes = event.result().nodes().size();
        long left = event.result().nodes().values().stream()
                .filter(result -> result == NodeResult.NOT_REACHED)
                .count();
        String notStarted = left == 0 ? "" : Messages.text("ExecText.notReached", left);
        if (!failed.isEmpty()) {
            report(Messages.text(
                    "ExecText.failed",
                    failed.size(),
                    Messages.count(nodes, "node"),
                    notStarted,
                    String.join(", ", failed)));
        } else if (verbosity >= 0) {
            report(Messages.count(nodes, "node") + (left == 0 ? ": OK" : notStarted));
        }
    }

    private void report(String text) {
        out.flush();
        err.print(text + "\n");
        err.flush();
    }
}
