package dev.suil.resource;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.types.base.Batch;
import dev.suil.internal.types.base.PathScript;
import dev.suil.internal.types.base.Trigger;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One step that changes a node. It is a POSIX sh script that runs in its own subshell with {@code set -e},
 * {@code LC_ALL=C} and {@code umask 022}. It fails if the exit status is not 0; its output is then shown.
 *
 * @param summary a human-readable description, such as {@code write /etc/motd}; must not contain a secret
 * @param script must not contain a secret, because it may be visible in the node's process list
 * @param input the standard input of the script, for content and secrets; null for none
 * @param timeout the maximum duration; null to use the run's timeout
 * @param user the user that runs it; null for root
 * @param batch allows it to be combined with the next resource's operation; null if it must run alone
 * @param trigger the value that the host records after the operation succeeds; null for none
 * @param inputBytes the standard input if it is given as {@link Bytes}; null otherwise. A large file is sent as a
 *     stream, and the timeout counts from its last progress. If it cannot be sent completely, the script is terminated
 */
public record Operation(
        String summary,
        String script,
        byte @Nullable [] input,
        @Nullable Duration timeout,
        @Nullable String user,
        @Nullable Batch batch,
        @Nullable Trigger trigger,
        @Nullable Bytes inputBytes) {

    /** An operation whose input is an array. */
    public Operation(
            String summary,
            String script,
            byte @Nullable [] input,
            @Nullable Duration timeout,
            @Nullable String user,
            @Nullable Batch batch,
            @Nullable Trigger trigger) {
        this(summary, script, input, timeout, user, batch, trigger, null);
    }

    public static Operation of(String summary, String script) {
        return new Operation(summary, script, null, null, null, null, null);
    }

    /** The whole standard input; null for none. This reads {@link #inputBytes} as {@link Bytes#toArray} does. */
    @Override
    public byte @Nullable [] input() {
        return inputBytes == null ? input : inputBytes.toArray();
    }

    /** The whole script. A plan of thousands of files holds the functions that they share only once. */
    @Override
    public String script() {
        return PathScript.whole(script);
    }

    /** Returns a copy with another description. */
    public Operation withSummary(String summary) {
        return new Operation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    public Operation withInput(byte[] input) {
        return new Operation(summary, script, input, timeout, user, batch, trigger);
    }

    /** Sets an input of any size. */
    public Operation withInput(Bytes input) {
        return new Operation(summary, script, null, timeout, user, batch, trigger, input);
    }

    public Operation withTimeout(Duration timeout) {
        return new Operation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    public Operation as(String user) {
        return new Operation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    public Operation withBatch(Batch batch) {
        return new Operation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    public Operation withTrigger(Trigger trigger) {
        return new Operation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    /** Combines this operation with {@code next}; empty if they must run separately, for example as different users. */
    public Optional<Batch> and(Operation next) {
        return batch != null
                        && next.batch != null
                        && Objects.equals(user, next.user)
                        && Objects.equals(timeout, next.timeout)
                ? batch.and(next.batch)
                : Optional.empty();
    }

    /** Returns the operation for {@code batch}, with this operation's user, timeout and trigger. */
    public Operation of(Batch batch) {
        Operation whole = batch.operation();
        return new Operation(whole.summary, whole.script, whole.input, timeout, user, batch, trigger, whole.inputBytes);
    }

    /** Omits the script, which is long, and the input, which may be secret. Jackson writes this too. */
    @JsonValue
    @Override
    public String toString() {
        return summary;
    }
}
