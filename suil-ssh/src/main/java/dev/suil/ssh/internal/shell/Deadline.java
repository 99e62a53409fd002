package dev.suil.ssh.internal.shell;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Aborts work that times out. Close the deadline when the work finishes. */
final class Deadline implements AutoCloseable {

    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, Deadline::thread);

    static {
        TIMER.setRemoveOnCancelPolicy(true);
        TIMER.setKeepAliveTime(1, TimeUnit.MINUTES);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private final long limit;
    private final Runnable end;
    private volatile long start = System.nanoTime();
    private volatile boolean passed;
    /** Null after the deadline is closed. */
    private @Nullable Future<?> next;

    /**
     * @param limit how long the work may take
     * @param end unblocks the waiting thread; called on another thread
     */
    Deadline(Duration limit, Runnable end) {
        this.limit = TimeUnit.NANOSECONDS.convert(limit);
        this.end = end;
        checkIn(this.limit);
    }

    /** Grants the whole time again, because the work has made progress. */
    void restart() {
        start = System.nanoTime();
    }

    /** The time since the start or the last {@link #restart}. */
    Duration elapsed() {
        long since = start;
        return Duration.ofNanos(System.nanoTime() - since);
    }

    boolean passed() {
        return passed;
    }

    private synchronized void checkIn(long nanos) {
        next = TIMER.schedule(this::check, nanos, TimeUnit.NANOSECONDS);
    }

    private synchronized void check() {
        if (next == null) {
            return;
        }
        long left = limit - elapsed().toNanos();
        if (left > 0) {
            checkIn(left);
        } else {
            passed = true;
            thread(end).start(); // it may block, and the timer serves all hosts
        }
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "suil-deadline");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public synchronized void close() {
        if (next != null) {
            next.cancel(false);
            next = null;
        }
    }
}
