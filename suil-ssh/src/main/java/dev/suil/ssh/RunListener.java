package dev.suil.ssh;

/**
 * Receives a run's events, one at a time, on the run's threads. Exceptions thrown by a listener are logged and
 * otherwise ignored.
 */
@FunctionalInterface
public interface RunListener {

    void on(RunEvent event);
}
