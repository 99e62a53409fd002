package dev.suil.internal.types.write;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Operation} with the parts that only built-in types have.
 *
 * @param batch allows it to be combined with the next resource's operation; null if it must run alone
 * @param trigger the value that the host records after the operation succeeds; null for none
 */
public record ShellOperation(
        String summary,
        String script,
        byte @Nullable [] input,
        @Nullable Duration timeout,
        @Nullable String user,
        @Nullable Batch batch,
        @Nullable Trigger trigger,
        @Nullable Bytes inputBytes)
        implements Operation {

    /** Each operation comes from {@link Operation#of}. */
    public static ShellOperation of(Operation operation) {
        return (ShellOperation) operation;
    }

    @Override
    public byte @Nullable [] input() {
        return inputBytes == null ? input : inputBytes.toArray();
    }

    /** The whole script. A plan of thousands of files holds the functions that they share only once. */
    @Override
    public String script() {
        return PathScript.whole(script);
    }

    public Operation withSummary(String summary) {
        return new ShellOperation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    @Override
    public Operation withInput(byte[] input) {
        return new ShellOperation(summary, script, input, timeout, user, batch, trigger, null);
    }

    @Override
    public Operation withInput(Bytes input) {
        return new ShellOperation(summary, script, null, timeout, user, batch, trigger, input);
    }

    @Override
    public Operation withTimeout(Duration timeout) {
        return new ShellOperation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    @Override
    public Operation as(String user) {
        return new ShellOperation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    public ShellOperation withBatch(Batch batch) {
        return new ShellOperation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    public Operation withTrigger(Trigger trigger) {
        return new ShellOperation(summary, script, input, timeout, user, batch, trigger, inputBytes);
    }

    /** Combines this operation with {@code next}; empty if they must run separately, for example as different users. */
    public Optional<Batch> and(ShellOperation next) {
        return batch != null
                        && next.batch != null
                        && Objects.equals(user, next.user)
                        && Objects.equals(timeout, next.timeout)
                ? batch.and(next.batch)
                : Optional.empty();
    }

    /** Returns the operation for {@code batch}, with this operation's user, timeout and trigger. */
    public Operation doing(Batch batch) {
        ShellOperation whole = of(batch.operation());
        return new ShellOperation(
                whole.summary, whole.script, whole.input, timeout, user, batch, trigger, whole.inputBytes);
    }

    /** Omits the script, which is long, and the input, which may be secret. Jackson writes this too. */
    @JsonValue
    @Override
    public String toString() {
        return summary;
    }
}
