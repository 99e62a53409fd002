package dev.suil.ssh.internal.engine;

import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.Stage;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reports one node's steps and keeps their timings for the record. */
public final class Timeline {

    private final String node;
    private final RunListener listener;
    private final List<StoredRecord.TimedStage> steps = new ArrayList<>();
    private final Instant started = Instant.now();
    private final long start = System.nanoTime();

    public Timeline(String node, RunListener listener) {
        this.node = node;
        this.listener = listener;
    }

    /** The work done in a step. */
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        T run() throws E, NodeFailure;
    }

    public <T, E extends Exception> T step(Stage step, Work<T, E> work) throws E, NodeFailure {
        Instant at = Instant.now();
        long from = System.nanoTime();
        listener.on(new Events.StepStarted(node, step));
        try {
            return work.run();
        } finally {
            Duration took = Duration.ofNanos(System.nanoTime() - from);
            steps.add(
                    new StoredRecord.TimedStage(step.name().toLowerCase(Locale.ROOT), at.toString(), took.toMillis()));
            listener.on(new Events.StepEnded(node, step, took));
        }
    }

    public Instant started() {
        return started;
    }

    public Duration took() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    public List<StoredRecord.TimedStage> steps() {
        return List.copyOf(steps);
    }
}
