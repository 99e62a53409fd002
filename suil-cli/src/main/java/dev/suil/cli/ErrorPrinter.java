package dev.suil.cli;

import dev.suil.WorkspaceJson;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.ProcessContext;
import dev.suil.cli.process.Settings;
import dev.suil.cli.render.Annotations;
import dev.suil.cli.render.ProblemText;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.report.text.Colours;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints why a command ended. Prints a stack trace only if SUIL_DEBUG is 1. */
final class ErrorPrinter {

    private final PrintStream out;
    private final PrintStream err;
    private final ProcessContext context;

    ErrorPrinter(PrintStream out, PrintStream err, ProcessContext context) {
        this.out = out;
        this.err = err;
        this.context = context;
    }

    /**
     * Reports a command's error.
     *
     * @param command the command whose help to recommend; null for none
     * @param json whether to print the error as JSON too
     */
    int report(CommandException e, @Nullable String command, boolean json) {
        if (json) {
            writeJson(List.of(problem(e)));
        }
        err.println("suil: " + e.getMessage());
        if (e.hint() != null) {
            err.println("  " + e.hint());
        }
        if (e.hint() == null && e.exitCode() == ExitCode.USAGE) {
            err.println(
                    command == null
                            ? Messages.text("ErrorPrinter.optionOrderHint")
                            : Messages.text("ErrorPrinter.helpHint", command));
        }
        return e.exitCode();
    }

    private static Problem problem(CommandException e) {
        ProblemCode code = switch (e.exitCode()) {
            case ExitCode.USAGE -> ProblemCode.COMMAND_USAGE;
            case ExitCode.INTERRUPTED -> ProblemCode.COMMAND_INTERRUPTED;
            default -> ProblemCode.COMMAND_FAILED;
        };
        return Problem.of(code, null, String.valueOf(e.getMessage())).withHint(e.hint());
    }

    /** Reports problems in the data: as JSON on standard output, or as text on standard error. */
    void report(List<Problem> problems, @Nullable Path workspace, boolean json) {
        if (json) {
            writeJson(problems);
        } else {
            err.print(new ProblemText(workspace, colours(workspace), context::errWidth).of(problems));
        }
        if (workspace != null) {
            err.print(new Annotations(context.env(), workspace).errors(problems));
        }
    }

    private void writeJson(List<Problem> problems) {
        try {
            WorkspaceJson.problems(problems, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // standard output never throws
        }
    }

    private Colours colours(@Nullable Path workspace) {
        try {
            return new Colours(workspace != null
                    && context.errTerminal()
                    && Settings.read(context.env(), workspace, workspace).colours());
        } catch (CommandException e) {
            return new Colours(false); // a problem in .env is reported elsewhere
        }
    }

    /** Reports an unexpected error. */
    int report(Throwable e) {
        String what = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        err.println(Messages.text(
                "ErrorPrinter.unexpected",
                what.lines().findFirst().orElse(""),
                e.getClass().getSimpleName()));
        err.println(Messages.text("ErrorPrinter.bugHint"));
        if ("1".equals(context.env().get("SUIL_DEBUG"))) {
            e.printStackTrace(err);
        }
        return ExitCode.FAILED;
    }
}
