package dev.suil.internal.support.threads;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Spreads independent pieces of work over threads. The calling thread always takes part. */
public final class Workers {

    /** Uses Java's common pool. */
    public static final Workers COMMON = new Workers(null);

    /** Uses only the calling thread. */
    public static final Workers CALLER = new Workers(Runnable::run);

    /** A layer source may wait for a server, so there can be more tasks than processors. */
    private static final int TASKS = Math.max(8, ForkJoinPool.getCommonPoolParallelism());

    private final @Nullable Executor executor;

    public Workers(@Nullable Executor executor) {
        this.executor = executor;
    }

    /** The results, in the order of {@code items}. Throws what the first failing piece has thrown. */
    public <T, R> List<R> map(List<T> items, Function<T, R> work) {
        if (executor == null || items.size() < 2) {
            return items.parallelStream().map(work).toList();
        }
        Shared<T, R> shared = new Shared<>(items, work);
        try {
            for (int task = 1; task < Math.min(TASKS, items.size()); task++) {
                executor.execute(shared);
            }
        } catch (RejectedExecutionException e) {
            // this thread does the rest
        }
        shared.run();
        return shared.results();
    }

    /** Each thread takes the next piece. Nobody waits for a task that has not begun, so a full pool blocks nothing. */
    private static final class Shared<T, R> implements Runnable {

        private final List<T> items;
        private final Function<T, R> work;
        private final AtomicReferenceArray<R> results;
        private final AtomicInteger next = new AtomicInteger();
        private final Semaphore done = new Semaphore(0);
        private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

        Shared(List<T> items, Function<T, R> work) {
            this.items = items;
            this.work = work;
            this.results = new AtomicReferenceArray<>(items.size());
        }

        @Override
        public void run() {
            for (int at = next.getAndIncrement(); at < items.size(); at = next.getAndIncrement()) {
                try {
                    if (failure.get() == null) {
                        results.set(at, work.apply(items.get(at)));
                    }
                } catch (RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                } finally {
                    done.release();
                }
            }
        }

        List<R> results() {
            done.acquireUninterruptibly(items.size());
            Throwable thrown = failure.get();
            if (thrown instanceof Error error) {
                throw error;
            } else if (thrown instanceof RuntimeException exception) {
                throw exception;
            }
            return IntStream.range(0, items.size()).mapToObj(results::get).toList();
        }
    }
}
