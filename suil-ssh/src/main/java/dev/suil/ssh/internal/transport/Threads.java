package dev.suil.ssh.internal.transport;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Starts the threads that work beside a run, and waits. A wait that is interrupted leaves its thread interrupted. */
public final class Threads {
    private Threads() {}

    /** Starts a thread that does not keep the program alive. */
    public static Thread daemon(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Returns false if the thread is interrupted. */
    public static boolean sleep(Duration time) {
        try {
            Thread.sleep(time.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Like {@link #sleep}, but also returns false as soon as {@code closed} has counted down. */
    public static boolean sleepUnless(CountDownLatch closed, Duration time) {
        try {
            return !closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
