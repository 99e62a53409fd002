package dev.suil.ssh.internal.engine.fleet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs an action on many nodes in parallel. */
public final class Fleet {

    private Fleet() {}

    /**
     * Runs {@code action} for each of {@code nodes}, in order, and waits until all have finished. After the first
     * failure, no more nodes start.
     *
     * @param limit the maximum parallelism; at least 1
     * @param action returns whether it succeeded; its exceptions are rethrown, wrapped in an
     *     {@link IllegalStateException} if several nodes run at once
     * @return the nodes for which the action was not started, in order
     */
    public static <T> List<T> each(Collection<T> nodes, int limit, Predicate<T> action) {
        return each(nodes, limit, 0, action);
    }

    /** Runs {@code action} for each node, but stops starting nodes after more than {@code maxFailures} failures. */
    public static <T> List<T> each(Collection<T> nodes, int limit, int maxFailures, Predicate<T> action) {
        return each(nodes, limit, new Work<>(nodes, maxFailures, node -> {}, action));
    }

    /** Runs {@code action} for every node. {@code admit} gets them one at a time and in order, and can delay their start. */
    static <T> void admitted(Collection<T> nodes, int limit, Consumer<T> admit, Predicate<T> action) {
        each(nodes, limit, new Work<>(nodes, Integer.MAX_VALUE, admit, action));
    }

    private static <T> List<T> each(Collection<T> nodes, int limit, Work<T> work) {
        int threads = Math.min(Math.max(1, limit), nodes.size());
        if (threads <= 1) {
            work.run();
            return work.left();
        }
        AtomicInteger started = new AtomicInteger();
        ExecutorService pool = Executors.newFixedThreadPool(
                threads, task -> new Thread(task, "suil-node-" + started.incrementAndGet()));
        CompletableFuture<?>[] running = new CompletableFuture<?>[threads];
        Arrays.setAll(running, i -> CompletableFuture.runAsync(work, pool));
        pool.shutdown();
        try {
            // This waits even if the thread is interrupted, because the work goes on regardless.
            CompletableFuture.allOf(running).join();
        } catch (CompletionException e) {
            throw new IllegalStateException(e.getCause());
        }
        return work.left();
    }

    private static final class Work<T> implements Runnable {
        private final Iterator<T> nodes;
        private final int maxFailures;
        private final Consumer<T> admit;
        private final Predicate<T> action;
        private int failures;

        Work(Collection<T> nodes, int maxFailures, Consumer<T> admit, Predicate<T> action) {
            this.admit = admit;
            this.nodes = nodes.iterator();
            this.maxFailures = maxFailures;
            this.action = action;
        }

        @Override
        public void run() {
            while (true) {
                T node;
                synchronized (this) {
                    if (failures > maxFailures || !nodes.hasNext()) {
                        return;
                    }
                    node = nodes.next();
                    admit.accept(node);
                }
                boolean well = false;
                try {
                    well = action.test(node);
                } finally {
                    if (!well) {
                        synchronized (this) {
                            failures++;
                        }
                    }
                }
            }
        }

        synchronized List<T> left() {
            List<T> left = new ArrayList<>();
            nodes.forEachRemaining(left::add);
            return List.copyOf(left);
        }
    }
}
