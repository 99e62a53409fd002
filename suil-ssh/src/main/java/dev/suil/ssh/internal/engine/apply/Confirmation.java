package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.resolve.JumpHosts.Forward;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.config.JumpHost;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Confirms an apply on one node. Before suil closes its root shell, it logs in again, as the next run would. If that
 * fails, the host undoes the apply, and no more nodes start, because the same change would lock suil out of them too.
 */
public final class Confirmation {

    /** How long to keep retrying the login. The host may be busy, or sshd may be restarting. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /**
     * The seconds between the tries. A limit such as {@code ufw limit} counts refused tries too, and opens only after
     * half a minute with few of them.
     */
    private static final List<Integer> PAUSES = List.of(1, 2, 4, 8, 20);

    private static final Duration READING = Duration.ofSeconds(30);

    /** Matches the time format that the host uses. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String node;
    private final RunContext context;
    private final NodeLink link;
    private final SafeText safe;
    private final Journal journal;
    private final Duration limit;
    private boolean failed;

    private boolean undoneAlone;

    /** When confirmation began. If the connection is broken, the host lost it no later than this. */
    private Instant noticed = Instant.now();

    /** @param limit how long the host waits for a heartbeat before it undoes the apply; zero disables confirmation */
    Confirmation(NodeSession session, Journal journal, Duration limit) {
        this.node = session.name();
        this.context = session.context();
        this.link = session.link();
        this.safe = session.safe();
        this.journal = journal;
        this.limit = limit;
    }

    /**
     * The result of a fresh login: either an answer or the reason for the failure.
     *
     * @param atJumpHost whether it failed before it reached the node
     */
    private record Login(@Nullable Answer answer, @Nullable String refusal, boolean atJumpHost) {}

    /** Whether the host undid the apply automatically while disconnected. */
    public boolean isUndoneAlone() {
        return undoneAlone;
    }

    /** Whether the changes so far cannot be confirmed, because only the bootstrap login gets in yet. */
    boolean isTooEarly(ApplyChannel channel) {
        if (limit.isZero() || !channel.isUnconfirmed() || link.bootstrapped().isEmpty()) {
            return false;
        }
        try {
            link.readAgain(Probe.lastApply(), READING, null);
            return false;
        } catch (TransportException e) {
            return true;
        }
    }

    /** Makes the host back up everything that is changed through {@code channel}. */
    void protect(ApplyChannel channel) throws TransportException {
        if (!limit.isZero()) {
            link.beforeChanges();
        }
        channel.protect(limit);
    }

    /**
     * Confirms the changes, if there are any.
     *
     * @throws NodeFailure if the next run would be unable to log in, or the connection was lost. The host then undoes
     *     the changes
     */
    public void confirm(ApplyChannel channel) throws NodeFailure {
        if (failed || !channel.isUnconfirmed()) {
            return;
        } else if (limit.isZero()) {
            keep(channel);
            return;
        }
        failed = true;
        noticed = Instant.now();
        if (channel.isLost() && context.interruption().asked()) {
            throw alone("");
        }
        if (!channel.isLost()) {
            channel.flushAhead();
        }
        Login login = login(false);
        if (login.refusal() != null) {
            context.stop();
        }
        if (!channel.isLost()) {
            try {
                if (login.refusal() != null) {
                    throw undone(channel.undo(), login);
                }
                channel.confirm();
                failed = false;
                return;
            } catch (TransportException e) {
                // The host now undoes the apply automatically.
            } catch (ApplyRefusedException e) {
                throw NodeFailure.of(e);
            }
        }
        @Nullable String rest = login.answer() == null ? null : Probe.undone(login.answer());
        if (rest == null) {
            throw alone(
                    login.refusal() == null ? "" : Messages.text("Confirmation.cannotLogIn", login.refusal()) + "\n");
        }
        journal.undone(true);
        undoneAlone = true;
        context.stop();
        throw new NodeFailure(
                FailureCode.LOCKED_OUT,
                Messages.text(
                        "Confirmation.undoneByHost",
                        limit.toSeconds(),
                        except(rest.replaceFirst(".*\n?", "")),
                        safe.of(rest.lines().findFirst().orElse(""))),
                Messages.text("Confirmation.fixConnectionHint"));
    }

    /** Ends an apply that needs no new login. Without a connection, the host deletes what was saved. */
    private static void keep(ApplyChannel channel) throws NodeFailure {
        try {
            if (!channel.isLost()) {
                channel.confirm();
            }
        } catch (TransportException e) {
            // Recording the apply fails next, and reports it.
        } catch (ApplyRefusedException e) {
            throw NodeFailure.of(e);
        }
    }

    private NodeFailure alone(String why) {
        journal.awaitsUndo();
        return new NodeFailure(
                FailureCode.LOCKED_OUT,
                Messages.text("Confirmation.undoPending", why, limit.toSeconds(), TIME.format(noticed.plus(limit))),
                Messages.text("Confirmation.retryHint"));
    }

    private NodeFailure undone(Outcome undo, Login refused) {
        boolean undone = undo.status() == 0;
        String output = journal.restored(undo.output());
        if (undone) {
            journal.undone(false);
        }
        String first = Messages.text(
                "Confirmation.lockedOut",
                String.valueOf(refused.refusal()),
                undone
                        ? Messages.text("Confirmation.undone", except(output))
                        : Messages.text("Confirmation.cannotUndo", output));
        if (refused.atJumpHost()) {
            return new NodeFailure(
                    FailureCode.LOCKED_OUT, first.stripTrailing(), Messages.text("Confirmation.jumpHostHint"));
        }
        @Nullable String still = login(true).refusal();
        return still == null
                ? new NodeFailure(
                        FailureCode.LOCKED_OUT,
                        Messages.text("Confirmation.loginWorksAgain", first.stripTrailing()),
                        link.bootstrapped()
                                .map(login -> Messages.text(
                                        "Confirmation.bootstrapHint",
                                        login.next().user(),
                                        String.valueOf(login.next().port())))
                                .orElseGet(() -> Messages.text("Confirmation.changeLoginHint")))
                : new NodeFailure(
                        FailureCode.LOCKED_OUT,
                        Messages.text("Confirmation.loginStillFails", first.stripTrailing(), still),
                        link.isBehindJumpHost()
                                ? Messages.text("Confirmation.behindJumpHostHint")
                                : Messages.text("Confirmation.consoleHint"));
    }

    /** A message suffix that lists what could not be undone; empty if everything was undone. */
    private String except(String rest) {
        String lines = safe.ofOutput(rest.strip());
        return lines.isEmpty() ? "" : ", except:\n" + lines.indent(2).stripTrailing();
    }

    /** @param asBefore whether to use the login of this run, not that of the next */
    private Login login(boolean asBefore) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (int tries = 0; ; tries++) {
            try {
                Section last = Probe.lastApply();
                return new Login(
                        asBefore ? link.readAsBefore(last, READING) : link.readAgain(last, READING, behind()),
                        null,
                        false);
            } catch (TransportException e) {
                boolean mayPass = Kind.of(e) == Kind.UNREACHABLE || Kind.of(e) == Kind.LOST;
                if (!mayPass || System.nanoTime() > end || !pause(tries)) {
                    return new Login(null, String.valueOf(e.getMessage()), JumpHost.isBlamed(e) && !link.isJumpHost());
                }
            }
        }
    }

    private @Nullable Forward behind() {
        WorkspaceData data = ResolvedRun.of(context.directory()).workspace();
        return data == null ? null : data.jumpHosts().through(node).orElse(null);
    }

    /** Returns false if there is no further try. */
    private static boolean pause(int tries) {
        return tries < PAUSES.size() && IntStream.range(0, PAUSES.get(tries)).allMatch(second -> Interruption.pause());
    }
}
