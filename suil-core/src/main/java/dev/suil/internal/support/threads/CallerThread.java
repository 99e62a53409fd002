package dev.suil.internal.support.threads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the thread that waits for a run make the calls to the program's own code. That code may depend on its thread, as
 * a data source does that takes its tenant or its transaction from there.
 */
public final class CallerThread {

    /** Set on the thread of a run, and on all that it starts. */
    private static final InheritableThreadLocal<@Nullable CallerThread> WAITING = new InheritableThreadLocal<>();

    private final BlockingQueue<Runnable> calls = new LinkedBlockingQueue<>();
    private boolean ended;

    private CallerThread() {}

    /** A call to the program's code. */
    public interface Call<T> {
        T make() throws IOException;
    }

    /**
     * Runs {@code work} on a new thread, and waits for its result.
     *
     * @param interrupted is told if this thread is interrupted. The wait goes on, and the thread stays interrupted
     */
    public static <T> T await(String name, Supplier<T> work, Runnable interrupted) {
        CallerThread caller = new CallerThread();
        FutureTask<T> task = new FutureTask<>(work::get);
        new Thread(
                        () -> {
                            WAITING.set(caller);
                            task.run();
                            caller.end();
                        },
                        name)
                .start();
        boolean wasInterrupted = false;
        while (!caller.isDone()) {
            try {
                caller.calls.take().run();
            } catch (InterruptedException e) {
                wasInterrupted = true;
                interrupted.run();
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            return result(task);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the call on the thread that waits for this one; if there is none, on this one. */
    public static <T> T call(Call<T> call) throws IOException {
        CallerThread caller = WAITING.get();
        FutureTask<T> task = new FutureTask<>(call::make);
        return caller != null && caller.accepts(task) ? result(task) : call.make();
    }

    private synchronized boolean accepts(Runnable call) {
        return !ended && calls.add(call);
    }

    private synchronized void end() {
        ended = true;
        calls.add(() -> {});
    }

    private synchronized boolean isDone() {
        return ended && calls.isEmpty();
    }

    private static <T> T result(FutureTask<T> task) throws IOException {
        try {
            return task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancelledException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            } else if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException exception
                    ? exception
                    : new IllegalStateException(e.getCause());
        }
    }
}
