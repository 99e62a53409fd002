package dev.suil.ssh.internal.engine;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stops a run. Thread-safe. */
public final class Interruption {

    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Connection>> waiting = ConcurrentHashMap.newKeySet();
    /** Connection attempts that only {@link #stopNow} cancels. */
    private final Set<CompletableFuture<Connection>> last = ConcurrentHashMap.newKeySet();

    private final Set<Runnable> hooks = ConcurrentHashMap.newKeySet();
    private volatile boolean asked;
    private volatile boolean now;
    /** The thread that is resolving the run and can safely be interrupted; null if there is none. */
    private @Nullable Thread computing;

    /** Lets running operations finish, cancels connection attempts and computations, and starts nothing new. */
    public synchronized void stop() {
        asked = true;
        waiting.forEach(Interruption::giveUp);
        hooks.forEach(Runnable::run);
        if (computing != null) {
            computing.interrupt();
        }
    }

    /** Like {@link #stop}, but also closes every connection. */
    public void stopNow() {
        now = true;
        stop();
        last.forEach(Interruption::giveUp);
        open.forEach(Connection::close);
    }

    /** An action that waits for a stop, until it is closed. */
    public interface Hook extends AutoCloseable {
        @Override
        void close();
    }

    /** Runs {@code action} at each {@link #stop}, and at once if there was one. */
    public Hook onStop(Runnable action) {
        hooks.add(action);
        if (asked) {
            action.run();
        }
        return () -> hooks.remove(action);
    }

    /** Whether a stop has been requested. */
    public boolean asked() {
        return asked;
    }

    /**
     * Runs a computation that {@link #stop} cancels.
     *
     * @throws CancelledException if the run was stopped
     */
    public <T> T compute(Supplier<T> work) {
        synchronized (this) {
            if (asked) {
                throw new CancelledException();
            }
            computing = Thread.currentThread();
        }
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw asked ? new CancelledException(e) : e; // an interrupt also makes file reads fail
        } finally {
            synchronized (this) {
                computing = null;
                Thread.interrupted(); // clear the interrupt: the thread has more to do
            }
        }
    }

    /** Opens a connection to a node. This may be slow or hang. */
    @FunctionalInterface
    interface Opening {
        Connection open() throws TransportException;
    }

    /**
     * Opens a connection. A stop cancels the attempt, because nothing is running yet and retries could take minutes.
     */
    Connection open(Opening opening) throws TransportException {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        waiting.add(result);
        if (asked) {
            giveUp(result);
        }
        return open(opening, result);
    }

    /** Opens a connection that the run needs to finish cleanly. Only {@link #stopNow} cancels the attempt. */
    Connection openLast(Opening opening) throws TransportException {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        last.add(result);
        if (now) {
            giveUp(result);
        }
        return open(opening, result);
    }

    private Connection open(Opening opening, CompletableFuture<Connection> result) throws TransportException {
        Threads.daemon("suil-connect", () -> complete(result, opening));
        try {
            Connection opened = result.join();
            opened(opened);
            return opened;
        } catch (CompletionException e) {
            if (e.getCause() instanceof TransportException failure) {
                throw failure;
            } else if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw e;
        } finally {
            // a connection holds secrets, so do not keep a reference to it
            waiting.remove(result);
            last.remove(result);
        }
    }

    private static void giveUp(CompletableFuture<Connection> result) {
        result.completeExceptionally(
                new TransportFailure(Kind.UNREACHABLE, Messages.text("Interruption.interruptedBeforeConnected"), ""));
    }

    private static void complete(CompletableFuture<Connection> result, Opening opening) {
        try {
            Connection opened = opening.open();
            if (!result.complete(opened)) {
                opened.close();
            }
        } catch (TransportException | RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }

    private void opened(Connection connection) {
        open.add(connection);
        if (now) {
            connection.close();
        }
    }

    void closed(Connection connection) {
        open.remove(connection);
    }

    /** Waits a second. Returns false if the thread is interrupted. */
    public static boolean pause() {
        return Threads.sleep(Duration.ofSeconds(1));
    }
}
