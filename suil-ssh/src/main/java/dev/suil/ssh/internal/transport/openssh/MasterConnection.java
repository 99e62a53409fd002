package dev.suil.ssh.internal.transport.openssh;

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
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A connection to a node that an {@code ssh} master holds: one that suil started, or one that the user shares. */
final class MasterConnection implements Connection, HostKey.Shown, Transport.Attended, Transport.Forwarding {

    /** How many keepalives a host may leave unanswered. */
    static final int DEAD_AFTER = 2;

    private static final Duration OPEN = Duration.ofSeconds(60);

    /** How long to retry a command that the host refuses. Finished sessions count against its limit for a moment. */
    private static final Duration REFUSED = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Hop node;
    private final ControlSockets sockets;
    private final Path socket;
    private final @Nullable Login login;
    private final Set<ClientExec> running = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Sends nothing. While it is connected, the master does not count as unused; its end shows that the master is gone. */
    private final SocketChannel hold;

    /** What suil knows of a master that it has started itself. */
    record Login(@Nullable HostKey hostKey, boolean askedUser) {}

    /** @param login null if the master is the user's */
    MasterConnection(Hop node, ControlSockets sockets, Path socket, @Nullable Login login) throws IOException {
        this.node = node;
        this.sockets = sockets;
        this.socket = socket;
        this.login = login;
        this.hold = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        hold.configureBlocking(false);
    }

    /** Joins the user's shared connection; empty if its master is gone, or the host no longer answers on it. */
    static Optional<MasterConnection> shared(Hop node, ControlSockets sockets, Path socket) {
        MasterConnection connection;
        try {
            connection = new MasterConnection(node, sockets, socket, null);
        } catch (IOException e) {
            return Optional.empty();
        }
        if (!connection.answers(node.deployment().connectTimeout(), false)) {
            connection.close();
            return Optional.empty();
        }
        // a master with 'ControlMaster ask' would ask the user for each keepalive
        if (!String.valueOf(node.config().text("controlmaster")).endsWith("ask")) {
            Threads.daemon("suil-openssh", connection::watch);
        }
        return Optional.of(connection);
    }

    /** Opens sessions as keepalives, because the user's master may send none. */
    private void watch() {
        Duration interval = node.deployment().keepalive();
        while (!interval.isZero() && Threads.sleepUnless(closed, interval)) {
            if (!running.stream().allMatch(ClientExec::isDone)
                    && !answers(Duration.ofSeconds(Hop.seconds(interval) * DEAD_AFTER), true)) {
                close();
            }
        }
    }

    private boolean answers(Duration limit, boolean mayRefuse) {
        try (ClientExec trial = start("true")) {
            return trial.opens(limit) || (mayRefuse && trial.refusal() != null);
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public @Nullable HostKey hostKey() {
        return login == null ? null : login.hostKey();
    }

    @Override
    public boolean askedUser() {
        return login != null && login.askedUser();
    }

    @Override
    public String user() {
        return node.config().user();
    }

    @Override
    public Exec exec(String command) throws TransportException {
        long since = System.nanoTime();
        IOException cause = null;
        try {
            while (isOpen()) {
                ClientExec exec = start(command);
                if (exec.opens(OPEN)) {
                    return exec;
                }
                exec.close();
                String refusal = exec.refusal();
                if (refusal == null) {
                    break;
                } else if (System.nanoTime() - since > REFUSED.toNanos() || !Threads.sleepUnless(closed, PAUSE)) {
                    throw new TransportFailure(
                            Kind.UNREACHABLE,
                            Messages.text("MinaConnection.commandRefused", node.label(), refusal),
                            Messages.text("MinaConnection.commandRefusedHint"));
                }
            }
        } catch (IOException e) {
            cause = e;
        }
        throw new TransportFailure(
                Kind.LOST,
                Messages.text("MinaConnection.connectionLost", node.label()),
                Messages.text("MinaConnection.connectionLostHint"),
                cause);
    }

    @Override
    public boolean forwards(String host, int port) {
        return sockets.forwards(socket, host, port);
    }

    private synchronized ClientExec start(String command) throws IOException {
        if (!isOpen()) {
            throw new IOException(Messages.text("LocalConnection.connectionClosed"));
        }
        ClientExec exec = new ClientExec(node, sockets, socket, command);
        running.removeIf(ClientExec::isDone);
        running.add(exec);
        return exec;
    }

    @Override
    public boolean isOpen() {
        try {
            ByteBuffer ignored = ByteBuffer.allocate(1024);
            hold.read(ignored); // skips the master's greeting
            return hold.read(ignored) >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        running.forEach(ClientExec::close);
        try (hold) {
            if (login != null && isOpen()) {
                sockets.control(socket, "exit");
            }
        } catch (IOException e) {
            // nothing more can be done
        }
    }
}
