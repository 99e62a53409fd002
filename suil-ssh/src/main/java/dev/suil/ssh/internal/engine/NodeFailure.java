package dev.suil.ssh.internal.engine;

import dev.suil.SuilException;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.RequiredLibrary;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Aborts the run for one node. The message is shown to the user. */
public final class NodeFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final FailureCode code;
    private final @Nullable String hint;
    private final transient List<Problem> problems;
    private transient PlanSummary.@Nullable Failed firstLine;

    /** For a sentence that is {@linkplain #and added} to a failure, or a cause without a code. */
    public NodeFailure(String message, @Nullable String hint) {
        this(FailureCode.OTHER, message, hint);
    }

    public NodeFailure(FailureCode code, String message, @Nullable String hint) {
        this(code, message, hint, List.of());
    }

    public NodeFailure(FailureCode code, String message, @Nullable String hint, List<Problem> problems) {
        super(message, OwnCode.firstCause(problems));
        this.code = problems.stream()
                        .anyMatch(one -> one.code() == ProblemCode.MODULE_CODE
                                && one.cause().isPresent())
                ? FailureCode.OWN_CODE
                : code;
        this.hint = hint;
        this.problems = List.copyOf(problems);
    }

    public FailureCode code() {
        return code;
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
        return new NodeFailure(code, getMessage() + "\n" + next.getMessage(), next.hint, problems)
                .startingWith(firstLine);
    }

    /** Adds a line to the message, and keeps the hint. */
    public NodeFailure and(String line) {
        return and(new NodeFailure(line, hint));
    }

    /** Says what the first line of this new failure consists of, and returns it. */
    public NodeFailure startingWith(PlanSummary.@Nullable Failed parts) {
        firstLine = parts;
        return this;
    }

    /** Null unless it is the failure of an operation. */
    public PlanSummary.@Nullable Failed firstLine() {
        return firstLine;
    }

    /** Returns a copy with secrets redacted by {@code safe}. */
    public NodeFailure safe(SafeText safe) {
        return new NodeFailure(code, safe.of(String.valueOf(getMessage())), safe.ofNullable(hint), safe.all(problems));
    }

    /** The last event of a node; {@code failure} is null if it has none. */
    public static Events.NodeEnded ended(
            String node, RunEvent.NodeResult result, int changes, Duration took, @Nullable NodeFailure failure) {
        return failure == null
                ? new Events.NodeEnded(node, result, changes, null, null, took, null, null)
                : new Events.NodeEnded(
                        node,
                        result,
                        changes,
                        failure.getMessage(),
                        failure.hint,
                        took,
                        failure.code,
                        failure.getCause());
    }

    /** Converts the exception that ended a node's run into a message and a hint for the user. */
    public static NodeFailure of(Throwable cause) {
        if (cause instanceof NodeFailure failure) {
            return failure;
        } else if (cause instanceof TransportException transport) {
            String hint = transport.hint();
            return new NodeFailure(codeOf(transport), message(transport), hint.isEmpty() ? null : hint);
        } else if (cause instanceof ApplyRefusedException refused) {
            return new NodeFailure(
                    refused.holder() == null ? FailureCode.WOULD_FAIL : FailureCode.LOCKED,
                    message(refused),
                    refused.hint());
        } else if (cause instanceof SuilException data) {
            String text = data.problems().isEmpty() ? message(data) : data.getMessage();
            return new NodeFailure(
                    data.problems().stream().anyMatch(one -> one.code() == ProblemCode.LIBRARY_CONFLICT)
                            ? FailureCode.LIBRARY_CONFLICT
                            : FailureCode.INVALID_DATA,
                    Objects.requireNonNullElse(text, Messages.text("NodeFailure.invalidData")),
                    null,
                    data.problems());
        } else if (cause instanceof LinkageError
                && RequiredLibrary.JACKSON.conflict().isPresent()) {
            return of(RequiredLibrary.JACKSON.conflict().orElseThrow());
        } else if (cause instanceof OutOfMemoryError) {
            return new NodeFailure(
                    Messages.text("NodeFailure.outOfMemory"), Messages.text("NodeFailure.outOfMemoryHint"));
        } else if (!(cause instanceof IOException) && OwnCode.threw(cause)) {
            Problem problem = OwnCode.problem(Messages.text("NodeFailure.ownCode"), null, false, cause);
            return new NodeFailure(FailureCode.OWN_CODE, problem.message(), null, List.of(problem));
        } else if (isBug(cause)) {
            String place = cause.getStackTrace().length == 0 ? "" : " at " + cause.getStackTrace()[0];
            return new NodeFailure(
                    Messages.text("NodeFailure.unexpected", cause.getClass().getSimpleName(), place),
                    Messages.text("NodeFailure.bugHint"));
        }
        return new NodeFailure(message(cause), null);
    }

    private static FailureCode codeOf(TransportException transport) {
        if (transport.getCause() instanceof NodeFailure reason) {
            return reason.code;
        }
        return transport.code();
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
