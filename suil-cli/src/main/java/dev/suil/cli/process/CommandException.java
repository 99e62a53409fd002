package dev.suil.cli.process;

import dev.suil.SuilException;
import dev.suil.problem.ProblemCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ends a command with a message for the user and an exit code. */
public final class CommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final @Nullable String hint;

    /**
     * @param message what is wrong, without a full stop
     * @param hint what to do; null for none
     */
    public CommandException(int exitCode, String message, @Nullable String hint) {
        super(message);
        this.exitCode = exitCode;
        this.hint = hint;
    }

    /** A usage error. */
    public static CommandException usage(String message, @Nullable String hint) {
        return new CommandException(ExitCode.USAGE, message, hint);
    }

    /** The error for a call that the library rejected; empty if {@code e} is about the data. */
    public static Optional<CommandException> rejected(SuilException e) {
        return e.problems().stream()
                .filter(problem -> e.problems().size() == 1 && problem.place() == null && problem.node() == null)
                .filter(problem ->
                        problem.code() == ProblemCode.COMMAND_USAGE || problem.code() == ProblemCode.COMMAND_FAILED)
                .map(problem -> new CommandException(
                        problem.code() == ProblemCode.COMMAND_USAGE ? ExitCode.USAGE : ExitCode.DATA,
                        problem.message(),
                        problem.hint()))
                .findFirst();
    }

    public int exitCode() {
        return exitCode;
    }

    public @Nullable String hint() {
        return hint;
    }
}
