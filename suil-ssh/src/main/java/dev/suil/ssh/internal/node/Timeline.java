package dev.suil.ssh.internal.node;

import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.Step;
import dev.suil.ssh.RunListener;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reports one node's steps and keeps their timings for the record. */
public final class Timeline {

    private final String node;
    private final RunListener listener;
    private final List<NodeRecord.Step> steps = new ArrayList<>();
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

    public <T, E extends Exception> T step(Step step, Work<T, E> work) throws E, NodeFailure {
        Instant at = Instant.now();
        long from = System.nanoTime();
        listener.on(new RunEvent.StepStarted(node, step));
        try {
            return work.run();
        } finally {
            Duration took = Duration.ofNanos(System.nanoTime() - from);
            steps.add(new NodeRecord.Step(step.name().toLowerCase(Locale.ROOT), at.toString(), took.toMillis()));
            listener.on(new RunEvent.StepEnded(node, step, took));
        }
    }

    public Instant started() {
        return started;
    }

    public Duration took() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    public List<NodeRecord.Step> steps() {
        return List.copyOf(steps);
    }
}
