package dev.suil.ssh.internal.engine.fleet;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.engine.Interruption;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Passes events from all threads to the caller's listener, one at a time. An exception from the listener does not
 * affect the run. Such exceptions are logged, but only the first is a warning.
 */
final class Reports implements RunListener {

    private final RunListener listener;
    private final Interruption interruption;
    private final Map<String, RunResult.Failure> failures = new ConcurrentSkipListMap<>();
    private boolean failed;

    Reports(RunListener listener, Interruption interruption) {
        this.listener = listener;
        this.interruption = interruption;
    }

    @Override
    public void on(RunEvent event) {
        if (event instanceof RunEvent.NodeEnded ended) {
            ended.failure().ifPresent(failure -> failures.put(ended.node(), failure));
        }
        report(() -> listener.on(event));
    }

    /** The failures that were reported, by node. */
    Map<String, RunResult.Failure> failures() {
        return failures;
    }

    /** Runs a caller-supplied callback. */
    @SuppressWarnings("CatchingUnchecked")
    synchronized void report(Runnable call) {
        try {
            call.run();
        } catch (Throwable e) { // includes failed test assertions and exceptions from other JVM languages
            System.getLogger(RunListener.class.getName())
                    .log(failed ? Level.DEBUG : Level.WARNING, Messages.text("Reports.listenerFailed"), e);
            failed = true;
        }
        if (Thread.interrupted()) { // the thread belongs to the run, and an interrupt would break its connection
            interruption.stop();
        }
    }
}
