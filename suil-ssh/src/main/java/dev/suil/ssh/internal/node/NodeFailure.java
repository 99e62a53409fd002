package dev.suil.ssh.internal.node;

import dev.suil.SuilException;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Aborts the run for one node. The message is shown to the user. */
public final class NodeFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final @Nullable String hint;
    private final transient List<Problem> problems;

    public NodeFailure(String message, @Nullable String hint) {
        this(message, hint, List.of());
    }

    public NodeFailure(String message, @Nullable String hint, List<Problem> problems) {
        super(message);
        this.hint = hint;
        this.problems = List.copyOf(problems);
    }

    @Nullable
    public String hint() {
        return hint;
    }

    public List<Problem> problems() {
        return problems;
    }

    /** Returns a failure that combines this one with {@code next}. */
    public NodeFailure and(NodeFailure next) {
        return new NodeFailure(getMessage() + "\n" + next.getMessage(), next.hint, problems);
    }

    /** Returns a copy with secrets redacted by {@code safe}. */
    public NodeFailure safe(SafeText safe) {
        return new NodeFailure(safe.of(String.valueOf(getMessage())), safe.ofNullable(hint), problems);
    }

    /** Converts the exception that ended a node's run into a message and a hint for the user. */
    public static NodeFailure of(Throwable cause) {
        if (cause instanceof NodeFailure failure) {
            return failure;
        } else if (cause instanceof TransportException transport) {
            String hint = transport.hint();
            return new NodeFailure(message(transport), hint.isEmpty() ? null : hint);
        } else if (cause instanceof ApplyRefusedException refused) {
            return new NodeFailure(message(refused), refused.hint());
        } else if (cause instanceof SuilException data) {
            String text = data.problems().isEmpty() ? message(data) : data.getMessage();
            return new NodeFailure(
                    Objects.requireNonNullElse(text, Messages.text("NodeFailure.invalidData")), null, data.problems());
        } else if (cause instanceof OutOfMemoryError) {
            return new NodeFailure(
                    Messages.text("NodeFailure.outOfMemory"), Messages.text("NodeFailure.outOfMemoryHint"));
        } else if (isBug(cause)) {
            String place = cause.getStackTrace().length == 0 ? "" : " at " + cause.getStackTrace()[0];
            return new NodeFailure(
                    Messages.text("NodeFailure.unexpected", cause.getClass().getSimpleName(), place),
                    Messages.text("NodeFailure.bugHint"));
        }
        return new NodeFailure(message(cause), null);
    }

    /** Whether {@code cause} is an exception that only a bug in suil causes. Its message would not help the user. */
    private static boolean isBug(Throwable cause) {
        return cause instanceof Error
                || cause instanceof IndexOutOfBoundsException
                || cause instanceof NullPointerException
                || cause instanceof ClassCastException
                || cause instanceof NumberFormatException
                || cause instanceof NoSuchElementException;
    }

    private static String message(Throwable cause) {
        String message = cause.getMessage();
        return message == null || message.isBlank() ? cause.getClass().getSimpleName() : message;
    }
}
