package dev.suil.ssh.internal.shell;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an operation.
 *
 * @param number the number of its {@link Request}
 * @param status its exit status, {@link #SKIPPED} or {@link #TIMED_OUT}
 * @param output the end of its output, unchanged
 * @param took how long it ran
 * @param progress how far a failed shortcut has come; null for any other operation
 */
public record Outcome(
        int number,
        int status,
        String output,
        Duration took,
        @Nullable Progress progress) {

    /** The operation timed out and was terminated. */
    public static final int TIMED_OUT = -2;

    /** The operation was not started, because an earlier one failed. */
    public static final int SKIPPED = -3;

    /** @param finished how many of its resources are done, in order; never all */
    public record Progress(int finished, Rest rest) {}

    /** What has become of the other resources of a shortcut. */
    public enum Rest {
        /** The first has failed, and the others were not started. */
        FAILED,
        /** None was tried. */
        DECLINED,
        UNKNOWN
    }

    public Outcome(int number, int status, String output, Duration took) {
        this(number, status, output, took, null);
    }
}
