package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.UnsupportedByClientException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/**
 * Limits how many connections to one host are opened at the same time. The limit covers all nodes that are reached on
 * this host or through it. sshd drops new connections while too many others are not authenticated yet
 * ({@code MaxStartups}). Connections that are dropped anyway are retried. Thread-safe.
 */
public final class ConnectionLimiter {

    /** Less than 10, the number at which sshd begins to drop connections by default. */
    private static final int AT_ONCE = 8;

    private static final int TRIES = 20;
    private static final long PAUSE_MILLIS = 250;

    /** sshd counts each connection that ends without a login as one second against its source. */
    private static final long ALONE_MILLIS = 1000;

    private static final int TRIES_ALONE = 3;

    private static final int TRIES_DELAYED = 3;

    private int limit = AT_ONCE;
    private int opening;
    private boolean anyReached;

    /** One attempt to connect and authenticate. */
    @FunctionalInterface
    public interface Attempted<T> {
        T open() throws TransportException;
    }

    /** Connects, retrying if the host drops this connection but accepts others. */
    public <T> T connect(Attempted<T> attempt) throws TransportException {
        int alone = 0;
        for (int left = TRIES; ; left--) {
            TransportException failure;
            boolean reached = true;
            begin();
            try {
                return queued(attempt);
            } catch (TransportException e) {
                reached = Kind.of(e) != Kind.UNREACHABLE || e.getCause() instanceof UnsupportedByClientException;
                failure = e;
            } finally {
                end(reached);
            }
            boolean dropped = Failures.isHungUp(failure);
            if (!reached && !dropped) {
                removeLimit();
            }
            // without other connections of this run, sshd is more likely broken than busy
            alone = isIdle() ? alone + 1 : 0;
            if (left == 0 || alone > TRIES_ALONE || !dropped || !acceptsOthers(alone > 0 ? ALONE_MILLIS : 0)) {
                throw failure;
            }
        }
    }

    /** Makes the attempt in its turn. Repeats it if it got no answer while this machine was too busy to read one. */
    private static <T> T queued(Attempted<T> attempt) throws TransportException {
        for (int left = TRIES_DELAYED; ; left--) {
            LoginQueue.Login login = LoginQueue.OF_PROCESS.start();
            try (login) {
                return attempt.open();
            } catch (TransportException e) {
                if (left == 0
                        || Kind.of(e) != Kind.UNREACHABLE
                        || e.getCause() instanceof UnsupportedByClientException
                        || !login.wasDelayed()) {
                    throw e;
                }
            }
        }
    }

    private synchronized boolean isIdle() {
        return opening == 0;
    }

    private synchronized void begin() {
        await(() -> opening < limit);
        opening++;
    }

    private synchronized void end(boolean reached) {
        opening--;
        anyReached |= reached;
        notifyAll();
    }

    /**
     * Removes the limit if the host does not answer. The limit would only delay the failure of the other connections.
     */
    private synchronized void removeLimit() {
        limit = Integer.MAX_VALUE;
        notifyAll();
    }

    /** Whether the host accepts other connections. Waits for their result, and gives the host time to finish them. */
    private boolean acceptsOthers(long millis) {
        synchronized (this) {
            // assume that the host's limit is the number of connections still being opened
            limit = Math.max(1, Math.min(limit, opening));
            await(() -> anyReached || opening == 0);
            if (!anyReached) {
                return false;
            }
        }
        return Threads.sleep(
                Duration.ofMillis(millis + ThreadLocalRandom.current().nextLong(PAUSE_MILLIS)));
    }

    /** Waits until the condition is true or the thread is interrupted. */
    private void await(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
