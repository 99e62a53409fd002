package dev.suil.ssh.internal.transport;

import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Spaces out the logins to one host. Since OpenSSH 9.8, sshd counts five seconds against the source of each failed
 * login. The count runs down with the clock, and above 15 seconds, sshd drops every connection from that source
 * ({@code PerSourcePenalties}). Thread-safe.
 */
public final class Penalties {

    /** What one failed login counts. Logins that are this far apart are never blocked. */
    static final Duration FAILED_LOGIN = Duration.ofSeconds(5);

    /** The highest count at which one more failure is safe. */
    private static final long SAFE = Duration.ofSeconds(9).toNanos();

    private final LongSupplier clock;
    private long clearAt;

    /** @param clock returns nanoseconds, as {@link System#nanoTime} does */
    public Penalties(LongSupplier clock) {
        this.clock = clock;
        this.clearAt = clock.getAsLong();
    }

    /** Counts a failed attempt to connect. A host that was not reached has counted nothing. */
    public synchronized void count(TransportException failure) {
        if (Kind.of(failure) != Kind.UNREACHABLE || Banner.isBooting(failure)) {
            long now = clock.getAsLong();
            clearAt = now + Math.max(0, clearAt - now) + FAILED_LOGIN.toNanos();
        }
    }

    /** How long to wait before the next attempt. */
    public synchronized Duration delay() {
        return Duration.ofNanos(Math.max(0, clearAt - clock.getAsLong() - SAFE));
    }
}
