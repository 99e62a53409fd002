package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.TransportException.Kind;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A connection to a node that an {@code ssh} master holds: one that suil started, or one that the user shares. */
final class MuxConnection implements Connection, HostKey.Shown, Transport.Attended {

    private static final Duration OPEN = Duration.ofSeconds(60);
    /** How long to retry a command that the host refuses. Finished sessions count against its limit for a moment. */
    private static final Duration REFUSED = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(100);
    /** How long the master may take to pass on the last messages. */
    private static final Duration FLUSH = Duration.ofSeconds(1);

    /** How many keepalives a host may leave unanswered. */
    static final int DEAD_AFTER = 2;

    private final Hop node;
    private final ControlSocket socket;

    /** A second socket, on which suil ends its own master; null if the master is the user's. */
    private final @Nullable ControlSocket owner;

    private final @Nullable HostKey hostKey;
    private final Map<Integer, MuxExec> channels = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean open = true;
    private volatile boolean askedUser;

    private MuxConnection(Hop node, Path path, @Nullable ControlSocket owner, @Nullable HostKey hostKey)
            throws IOException {
        this.node = node;
        this.owner = owner;
        this.hostKey = hostKey;
        this.socket = new ControlSocket(path);
        socket.startProxy();
    }

    /** Takes over a master that suil has just started. */
    static MuxConnection own(Hop node, Path path, @Nullable HostKey hostKey, boolean askedUser) throws IOException {
        ControlSocket owner = new ControlSocket(path);
        try {
            MuxConnection connection = new MuxConnection(node, path, owner, hostKey);
            connection.askedUser = askedUser;
            start(connection::read);
            owner.stopListening();
            return connection;
        } catch (IOException e) {
            owner.terminate();
            throw e;
        }
    }

    /** Joins the user's shared connection; empty if its master is gone, or the host no longer answers on it. */
    static Optional<MuxConnection> shared(Hop node, Path path) {
        MuxConnection connection;
        try {
            connection = new MuxConnection(node, path, null, null);
        } catch (IOException e) {
            return Optional.empty();
        }
        start(connection::read);
        try (MuxExec trial = new MuxExec(node.label(), connection.socket)) {
            if (connection.open(trial, node.deployment().connectTimeout()) == null) {
                start(connection::watch);
                return Optional.of(connection);
            }
        } catch (IOException e) {
            // a new login takes its place
        }
        connection.close();
        return Optional.empty();
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "suil-openssh");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public @Nullable HostKey hostKey() {
        return hostKey;
    }

    @Override
    public boolean askedUser() {
        return askedUser;
    }

    @Override
    public String user() {
        return node.config().user();
    }

    @Override
    public Exec exec(String command) throws TransportException {
        long start = System.nanoTime();
        try {
            while (true) {
                MuxExec exec = new MuxExec(node.label(), socket);
                String refusal = open(exec, OPEN);
                if (refusal == null) {
                    exec.start(command, node.config().values("setenv"), node.forwardsAgent());
                    return exec;
                } else if (System.nanoTime() - start > REFUSED.toNanos() || endsWithin(PAUSE)) {
                    throw MuxExec.refused(node.label(), refusal);
                }
            }
        } catch (IOException e) {
            throw new TransportException(
                    Kind.LOST,
                    Messages.text("MinaConnection.connectionLost", node.label()),
                    Messages.text("MinaConnection.connectionLostHint"),
                    e);
        }
    }

    private @Nullable String open(MuxExec exec, Duration limit) throws IOException {
        int number = numbers.getAndIncrement();
        channels.put(number, exec);
        if (!open) {
            throw new IOException(Messages.text("ControlSocket.ended"));
        }
        return exec.open(number, limit);
    }

    private void read() {
        try {
            while (true) {
                ByteBuffer message = socket.read().position(1);
                unanswered.set(0);
                int type = Byte.toUnsignedInt(message.get());
                int number = message.getInt();
                boolean last = type == Packet.CLOSE || type == Packet.NOT_OPENED;
                MuxExec exec = last ? channels.remove(number) : channels.get(number);
                if (exec != null) {
                    receive(exec, type, message);
                }
            }
        } catch (IOException | RuntimeException e) {
            // the master has exited, or the host has broken the protocol
        } finally {
            disconnect();
        }
    }

    private void receive(MuxExec exec, int type, ByteBuffer message) throws IOException {
        try {
            exec.receive(type, message);
        } catch (IOException | RuntimeException e) {
            open = false;
            exec.disconnected();
            throw e;
        }
    }

    /** Sends keepalives, which the user's master may not do. */
    private void watch() {
        Duration interval = node.deployment().keepalive();
        try {
            while (!interval.isZero() && !endsWithin(interval)) {
                if (unanswered.get() >= DEAD_AFTER) {
                    disconnect();
                } else {
                    ping();
                }
            }
        } catch (IOException e) {
            disconnect();
        }
    }

    private void ping() throws IOException {
        unanswered.incrementAndGet();
        for (MuxExec exec : channels.values()) {
            if (exec.ping()) {
                return;
            }
        }
        unanswered.set(0);
    }

    /** Also returns true if the thread is interrupted. */
    private boolean endsWithin(Duration limit) {
        try {
            return ended.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private void disconnect() {
        open = false;
        socket.close();
        if (owner != null) {
            owner.terminate();
        }
        channels.values().forEach(MuxExec::disconnected);
        ended.countDown();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
        try {
            socket.endOutput();
            boolean unused = endsWithin(FLUSH);
        } catch (IOException e) {
            // it is closed already
        }
        disconnect();
    }
}
