package dev.suil.ssh.internal.transport.mina;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.apache.sshd.common.io.IoServiceFactoryFactory;
import org.apache.sshd.common.io.nio2.Nio2ServiceFactoryFactory;
import org.apache.sshd.common.util.threads.SshThreadPoolExecutor;
import org.apache.sshd.common.util.threads.SshdThreadFactory;

/**
 * Lets logins start only as fast as this machine can compute them. A few threads do the work of all connections. If
 * hundreds of logins start together, the answers of the hosts wait for these threads until the hosts seem dead. Here,
 * a login waits before its timeout starts. Thread-safe.
 */
final class LoginQueue {

    /** All runs of a process share its processors. */
    static final LoginQueue OF_PROCESS = new LoginQueue(System::nanoTime);

    static final int AT_ONCE = 8;

    /** If this machine keeps up, a login that takes longer waits for its host, and makes room for another one. */
    private static final long BRIEF = Duration.ofMillis(200).toNanos();

    /** On an overloaded machine, a login makes room for another one only after this time. */
    private static final long LONG = Duration.ofSeconds(10).toNanos();

    /** How long after a delay this machine still counts as overloaded. */
    private static final long RECENT = Duration.ofSeconds(5).toNanos();

    /** A delay that may have made a login time out. */
    private static final long HARMFUL = Duration.ofSeconds(1).toNanos();

    private final LongSupplier clock;
    private final Semaphore first = new Semaphore(1, true);
    private final List<Login> counted = new ArrayList<>();
    private final AtomicInteger harmfulDelays = new AtomicInteger();
    private volatile long lastDelay;

    LoginQueue(LongSupplier clock) {
        this.clock = clock;
        this.lastDelay = clock.getAsLong() - RECENT;
    }

    /** A login that has started. */
    final class Login implements AutoCloseable {

        private final long start = clock.getAsLong();
        private final int delaysBefore = harmfulDelays.get();

        /** Whether this machine was so slow since the start that a timeout says nothing about the host. */
        boolean wasDelayed() {
            return harmfulDelays.get() != delaysBefore;
        }

        @Override
        public void close() {
            synchronized (LoginQueue.this) {
                counted.remove(this);
                LoginQueue.this.notifyAll();
            }
        }
    }

    /** Waits until another login may start, or the thread is interrupted. */
    Login start() {
        try {
            first.acquire();
            try {
                return next();
            } finally {
                first.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Login();
        }
    }

    private synchronized Login next() throws InterruptedException {
        while (!hasRoom()) {
            TimeUnit.NANOSECONDS.timedWait(this, BRIEF / 4);
        }
        Login login = new Login();
        counted.add(login);
        return login;
    }

    synchronized boolean hasRoom() {
        long now = clock.getAsLong();
        boolean overloaded = now - lastDelay < RECENT;
        long patience = overloaded ? LONG : BRIEF;
        return counted.stream().filter(login -> now - login.start < patience).count() < AT_ONCE;
    }

    /** Returns {@code task} with a measurement of how long it waits from now on. */
    Runnable watched(Runnable task) {
        long queued = clock.getAsLong();
        return () -> {
            long now = clock.getAsLong();
            if (now - queued >= BRIEF) {
                lastDelay = now;
            }
            if (now - queued >= HARMFUL) {
                harmfulDelays.incrementAndGet();
            }
            task.run();
        };
    }

    /** MINA's usual network service, with threads whose delays this queue sees. */
    IoServiceFactoryFactory network() {
        return new Nio2ServiceFactoryFactory(
                () -> new Workers(Runtime.getRuntime().availableProcessors() + 1));
    }

    private final class Workers extends SshThreadPoolExecutor {

        Workers(int count) {
            super(count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new SshdThreadFactory("suil-io"));
        }

        @Override
        public void execute(Runnable task) {
            super.execute(watched(task));
        }
    }
}
