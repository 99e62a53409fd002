package dev.suil.ssh.internal.engine.fleet;

import dev.suil.ssh.Connection;
import dev.suil.ssh.Connector;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Logs what happens on the connections of another connector, and lets a test wait for it. Thread-safe. */
final class WatchedNodes implements Connector {
    private final Connector real;
    private final List<String> log = new ArrayList<>();
    private final Set<Watched> open = new HashSet<>();
    private int most;

    WatchedNodes(Connector real) {
        this.real = real;
    }

    /** @param entry {@code login}, {@code refused}, {@code ran} or {@code closed}, and a node */
    synchronized int count(String entry) {
        return Collections.frequency(log, entry);
    }

    synchronized List<String> log() {
        return List.copyOf(log);
    }

    synchronized int open() {
        return open.size();
    }

    /** The highest number of open connections. */
    synchronized int most() {
        return most;
    }

    synchronized void reset() {
        log.clear();
        most = 0;
    }

    void await(String entry) {
        await(() -> log.contains(entry));
    }

    synchronized void await(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Breaks the connections to {@code node}, which still claim to be open. */
    synchronized void cut(String node) {
        open.stream().filter(one -> one.node.equals(node)).forEach(one -> one.dead = true);
    }

    private synchronized void note(String entry) {
        log.add(entry);
        most = Math.max(most, open.size());
        notifyAll();
    }

    @Override
    public Connection connect(String node, String host) throws TransportException {
        try {
            Watched connection = new Watched(node, real.connect(node, host));
            synchronized (this) {
                open.add(connection);
                note("login " + node);
            }
            return connection;
        } catch (TransportException e) {
            note("refused " + node);
            throw e;
        }
    }

    private final class Watched implements Connection {
        private final String node;
        private final Connection connection;
        private volatile boolean dead;

        Watched(String node, Connection connection) {
            this.node = node;
            this.connection = connection;
        }

        @Override
        public String user() {
            return connection.user();
        }

        @Override
        public Exec exec(String command) throws TransportException {
            if (dead) {
                throw new TransportFailure(Kind.LOST, "the connection is lost", "", null);
            }
            return new WatchedExec(node, connection.exec(command));
        }

        @Override
        public boolean isOpen() {
            return connection.isOpen();
        }

        @Override
        public void close() {
            connection.close();
            synchronized (WatchedNodes.this) {
                open.remove(this);
                note("closed " + node);
            }
        }
    }

    private final class WatchedExec implements Exec {
        private final String node;
        private final Exec exec;

        WatchedExec(String node, Exec exec) {
            this.node = node;
            this.exec = exec;
        }

        @Override
        public OutputStream stdin() {
            return exec.stdin();
        }

        @Override
        public InputStream stdout() {
            return exec.stdout();
        }

        @Override
        public InputStream stderr() {
            return exec.stderr();
        }

        @Override
        public OptionalInt await(Duration limit) throws TransportException {
            return exec.await(limit);
        }

        @Override
        public void close() {
            exec.close();
            note("ran " + node);
        }
    }
}
