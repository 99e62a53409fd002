package dev.suil.resource;

import dev.suil.internal.types.write.ShellOperation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One step that changes a node. It is a POSIX sh script that runs in its own subshell with {@code set -e},
 * {@code LC_ALL=C} and {@code umask 022}. It fails if the exit status is not 0; its output is then shown.
 *
 * <pre>{@code Operation.of("set the password", "chpasswd").withInput(Bytes.of(user + ":" + password))}</pre>
 *
 * <p>Create one with {@link #of}; do not implement this interface.
 */
public interface Operation {

    /**
     * @param summary a human-readable description, such as {@code write /etc/motd}; must not contain a secret
     * @param script must not contain a secret, because it may be visible in the node's process list
     */
    static Operation of(String summary, String script) {
        return new ShellOperation(summary, script, null, null, null, null, null, null);
    }

    String summary();

    String script();

    /** The whole standard input; null for none. This reads {@link #inputBytes} as {@link Bytes#toArray} does. */
    byte @Nullable [] input();

    /** The standard input if it was given as {@link Bytes}; null otherwise. */
    @Nullable
    Bytes inputBytes();

    /** The maximum duration; null to use the run's timeout. */
    @Nullable
    Duration timeout();

    /** The user that runs it; null for root. */
    @Nullable
    String user();

    /** Sets the standard input of the script, for content and secrets. */
    Operation withInput(byte[] input);

    /**
     * Sets an input of any size. A large file is sent as a stream, and the timeout counts from its last progress. If it
     * cannot be sent completely, the script is terminated.
     */
    Operation withInput(Bytes input);

    Operation withTimeout(Duration timeout);

    Operation as(String user);
}
