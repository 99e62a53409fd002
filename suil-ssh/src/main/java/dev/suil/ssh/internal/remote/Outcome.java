package dev.suil.ssh.internal.remote;

import java.time.Duration;

/**
 * The outcome of an operation.
 *
 * @param number the number of its {@link Request}
 * @param status its exit status, {@link #SKIPPED} or {@link #TIMED_OUT}
 * @param output the end of its output, unchanged
 * @param took how long it ran
 */
public record Outcome(int number, int status, String output, Duration took) {

    /** The operation timed out and was terminated. */
    public static final int TIMED_OUT = -2;

    /** The operation was not started, because an earlier one failed. */
    public static final int SKIPPED = -3;
}
