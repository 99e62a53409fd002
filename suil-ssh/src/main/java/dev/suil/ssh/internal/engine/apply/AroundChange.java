package dev.suil.ssh.internal.engine.apply;

import dev.suil.Node;
import dev.suil.internal.resolve.NodeCommand;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Reason;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a phase's {@code before} and {@code after} commands on other hosts when a node is changed. The {@code after}
 * command is pending from the first change until it succeeds. The host records this, so the node's next successful
 * apply can run the command.
 */
public final class AroundChange {

    private final RunContext context;
    private final CommandHosts hosts;
    private final Node changed;
    private final Journal journal;
    private final @Nullable NodeCommand before;
    private final @Nullable NodeCommand after;
    private final boolean wasPending;

    public AroundChange(RunContext context, CommandHosts hosts, CheckedPlan plan, Journal journal) {
        this.context = context;
        this.hosts = hosts;
        this.changed = plan.found().node();
        this.journal = journal;
        this.before = ResolvedRun.of(context.directory()).before(changed).orElse(null);
        this.after = ResolvedRun.of(context.directory()).after(changed).orElse(null);
        this.wasPending = plan.afterPending();
    }

    /** Records on the host whether {@code after} is pending. */
    @FunctionalInterface
    public interface Remembering {
        void write(boolean pending) throws TransportException, ApplyRefusedException;
    }

    /**
     * Runs {@code before} on every host. If it fails on one host, {@code after} runs on the
     * hosts where it succeeded, and the node is not changed.
     *
     * @throws NodeFailure if the command failed, or the run was interrupted meanwhile
     */
    public void before(Remembering host) throws NodeFailure, TransportException, ApplyRefusedException {
        host.write(after != null);
        List<Node> done = new ArrayList<>();
        @Nullable NodeFailure failure = before == null ? null : before(before, done);
        if (failure != null) {
            // If 'after' was already pending, a failed apply may have broken the node, so keep it out of service.
            host.write(wasPending || after != null && !run(after, done).isEmpty());
            throw failure;
        }
    }

    private @Nullable NodeFailure before(NodeCommand command, List<Node> done) {
        for (Node host : command.on()) {
            @Nullable NodeFailure failure = run("before", command, host);
            if (failure != null) {
                return failure;
            }
            done.add(host);
        }
        return context.interruption().asked()
                ? new NodeFailure(
                        FailureCode.INTERRUPTED, Messages.text("AroundChange.interruptedBeforeNodeChanged"), null)
                : null;
    }

    /**
     * Runs {@code after} on every host, even if it fails on one.
     *
     * @throws NodeFailure if the command failed. No more nodes are started, because this one may still be out of
     *     service
     */
    public void after(Remembering host) throws NodeFailure, TransportException, ApplyRefusedException {
        if (after == null) {
            return;
        }
        List<NodeFailure> failures = run(after, after.on());
        if (!failures.isEmpty()) {
            context.stop();
            throw failures.get(0);
        }
        host.write(false);
    }

    private List<NodeFailure> run(NodeCommand command, List<Node> on) {
        return on.stream()
                .flatMap(host -> Stream.ofNullable(run("after", command, host)))
                .toList();
    }

    private @Nullable NodeFailure run(String when, NodeCommand command, Node host) {
        String node = changed.name();
        String module = "phase " + changed.phase();
        String resource = when + " (" + command.place() + ")";
        String summary = when + " on " + host.name() + ": " + command.command();
        AtomicBoolean started = new AtomicBoolean();
        Outcome outcome;
        try {
            outcome = hosts.run(host, command.command(), () -> {
                started.set(true);
                context.listener().on(new Events.OperationStarted(node, module, resource, summary));
            });
        } catch (TransportException | ApplyRefusedException e) {
            NodeFailure cause = NodeFailure.of(e);
            if (!started.get()) {
                return failure(
                        when, Messages.text("AroundChange.cannotRun", resource, host.name(), cause.getMessage()));
            }
            outcome = new Outcome(0, -1, String.valueOf(cause.getMessage()), Duration.ZERO);
        }
        int status = outcome.status();
        String output = outcome.output();
        Events.OperationEnded ended =
                new Events.OperationEnded(node, module, resource, summary, status, output, outcome.took());
        context.listener().on(ended);
        journal.ran(StoredRecord.Operation.of(ended));
        String how = status == -1
                ? Messages.text("AroundChange.unknownOutcome")
                : status == -2 ? Messages.text("AroundChange.timedOut") : Messages.text("AroundChange.failed", status);
        String reason = Reason.in(output).map(line -> ": " + line).orElse("");
        return status == 0 ? null : failure(when, resource + ": '" + summary + "' " + how + reason);
    }

    private static NodeFailure failure(String when, String message) {
        return new NodeFailure(
                FailureCode.STEP_FAILED,
                message,
                when.equals("before")
                        ? Messages.text("AroundChange.unchangedHint")
                        : Messages.text("AroundChange.outOfServiceHint"));
    }
}
