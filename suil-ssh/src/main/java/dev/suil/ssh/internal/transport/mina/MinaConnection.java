package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.time.Duration;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;

/** An authenticated session with a node. */
final class MinaConnection implements Connection, HostKey.Shown, Transport.Forwarding {

    private static final Duration OPEN = Duration.ofSeconds(60);
    /** How long to retry a command that the host refuses. */
    private static final Duration REFUSED = Duration.ofSeconds(5);

    private final String node;
    private final ClientSession session;

    MinaConnection(String node, ClientSession session) {
        this.node = node;
        this.session = session;
    }

    @Override
    public HostKey hostKey() {
        return HostKeyCheck.describe(HostKeyCheck.plain(session.getServerKey()));
    }

    @Override
    public String user() {
        return session.getUsername();
    }

    /**
     * Starts a command. A host at its session limit refuses new sessions. Recently finished sessions still count until
     * the host has removed them, so a refusal is final only if it persists.
     */
    @Override
    public Exec exec(String command) throws TransportException {
        long end = System.nanoTime() + REFUSED.toNanos();
        long pause = 10;
        while (true) {
            try {
                return open(command);
            } catch (SshChannelOpenException e) {
                if (System.nanoTime() > end || !Threads.sleep(Duration.ofMillis(pause))) {
                    throw new TransportFailure(
                            Kind.UNREACHABLE,
                            Messages.text("MinaConnection.commandRefused", node, e.getMessage()),
                            Messages.text("MinaConnection.commandRefusedHint"),
                            e);
                }
                pause = Math.min(2 * pause, 500);
            }
        }
    }

    private Exec open(String command) throws TransportException, SshChannelOpenException {
        CommandChannel channel;
        try {
            // every session is a QuietSession
            channel = (CommandChannel) session.createExecChannel(command);
            Attempt attempt = Attempt.of(session);
            channel.setAgentForwarding(attempt != null && attempt.target.forwardedAgent() != null);
        } catch (IOException | IllegalStateException e) {
            throw lost(e);
        }
        MinaExec exec = new MinaExec(node, channel);
        try {
            channel.open().verify(OPEN);
            return exec;
        } catch (IOException | RuntimeException e) {
            exec.close();
            if (Failures.root(e) instanceof SshChannelOpenException refused) {
                throw refused;
            }
            throw lost(e);
        }
    }

    @Override
    public boolean forwards(String host, int port) {
        return ProxyJump.refusal(session, host, port, REFUSED) == null;
    }

    private TransportException lost(Exception cause) {
        return new TransportFailure(
                Kind.LOST,
                Messages.text("MinaConnection.connectionLost", node),
                Messages.text("MinaConnection.connectionLostHint"),
                cause);
    }

    @Override
    public boolean isOpen() {
        return session.isOpen() && !session.isClosing();
    }

    @Override
    public void close() {
        session.close(true);
    }
}
