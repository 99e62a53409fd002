package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.host.Section;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.resource.Operation;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.shell.Request;
import dev.suil.ssh.internal.stored.StoredRecord;
import dev.suil.ssh.internal.transport.Threads;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Reboots a node and waits until it is back up. */
final class Rebooter {

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Section BOOT =
            new Section(Messages.text("Rebooter.bootTime"), "cat /proc/sys/kernel/random/boot_id || uptime -s");
    private static final String REFUSAL_FILE = "refusal=${SUIL_NODE_STATE:-/run}/suil-reboot-refused\n";

    /** A system that is shutting down can cut off the answer to the request, which is no refusal. */
    private static final Section REFUSAL = new Section(Messages.text("Rebooter.refusal"), REFUSAL_FILE + """
            [ -s "$refusal" ] && [ "$(systemctl is-system-running 2>/dev/null)" != stopping ] || exit 0
            cat "$refusal"
            systemd-inhibit --list --no-legend 2>/dev/null | tr -s ' ' | sed -n '/shutdown.* block/s/^/inhibited by: /p'
            """);

    /** Reboots in the background, so that the shell can still report that the operation finished. */
    private static final Operation REBOOT = Operation.of("reboot", REFUSAL_FILE + """
            rm -f "$refusal"
            (sleep 1; why=$(if command -v systemctl >/dev/null; then systemctl reboot; else reboot; fi 2>&1) ||
              printf '%s\\n' "${why:-exit status $?}" >"$refusal") </dev/null >/dev/null 2>&1 &
            """);

    private final NodeSession session;
    private final RunContext context;
    private final NodeLink link;
    private final Deployment deployment;
    private String lastTry = "";

    /** Why the node did not reboot; empty unless it refused. */
    private String refusal = "";

    Rebooter(NodeSession session, Deployment deployment) {
        this.session = session;
        this.context = session.context();
        this.link = session.link();
        this.deployment = deployment;
    }

    /**
     * Reboots the node.
     *
     * @param channel the node's channel; the reboot closes it
     * @param handler the pending handler; it is removed when the node is back
     * @param journal gets the reboot as an operation
     * @return the new channel
     */
    ApplyChannel reboot(ApplyChannel channel, HandlerRef handler, String module, Journal journal)
            throws TransportException, ApplyRefusedException, NodeFailure {
        String resource = "handler " + handler.name();
        long start = System.nanoTime();
        session.report(new Events.OperationStarted(session.name(), module, resource, handler.name()));
        String before = boot();
        channel.send(
                new Request(-1, Request.Kind.HANDLER, REBOOT, context.settings().timeout(), List.of(), List.of()));
        Outcome outcome = channel.await(n -> {});
        channel.close();
        link.close();
        boolean back = outcome.status() == 0 && isBack(before, start);
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        if (!refusal.isEmpty()) {
            session.report(
                    new Events.OperationEnded(session.name(), module, resource, handler.name(), 1, refusal, took));
            journal.ran(new StoredRecord.Operation(
                    module, resource, handler.name(), "failed", 1, refusal, took.toMillis()));
            throw new NodeFailure(
                    FailureCode.STEP_FAILED,
                    Messages.text("Rebooter.refused", refusal.replace("\n", "; ")),
                    Messages.text("Rebooter.refusedHint"));
        }
        int status = back ? 0 : outcome.status() == 0 ? Outcome.TIMED_OUT : outcome.status();
        session.report(new Events.OperationEnded(session.name(), module, resource, handler.name(), status, "", took));
        journal.ran(new StoredRecord.Operation(
                module, resource, handler.name(), back ? "done" : "timed out", back ? 0 : null, "", took.toMillis()));
        if (!back) {
            throw new NodeFailure(
                    FailureCode.UNREACHABLE,
                    Messages.text("Rebooter.notBack", took.toSeconds(), lastTry),
                    Messages.text("Rebooter.notBackHint"));
        }
        ApplyChannel fresh = ApplyChannel.open(
                link.connection(), link.elevation(), context.source().operator().holder());
        fresh.forget(List.of(handler));
        return fresh;
    }

    private String boot() throws TransportException {
        return read(BOOT);
    }

    private String read(Section section) throws TransportException {
        return new String(
                session.reader().read(List.of(section)).get(0).output().toArray(), StandardCharsets.UTF_8);
    }

    private boolean isBack(String before, long start) {
        long end = start + context.settings().timeout().toNanos();
        while (System.nanoTime() < end && !context.interruption().asked() && Threads.sleep(PAUSE)) {
            try {
                link.open(deployment);
                if (!boot().equals(before)) {
                    return true;
                }
                refusal = read(REFUSAL).strip();
                if (!refusal.isEmpty()) {
                    return false;
                }
                link.close();
            } catch (TransportException e) {
                // The node is down or not ready. If its address or host key changed, every attempt fails until the
                // timeout.
                lastTry = ": " + e.getMessage();
                link.close();
            }
        }
        return false;
    }
}
