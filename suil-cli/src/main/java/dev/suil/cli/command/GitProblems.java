package dev.suil.cli.command;

import dev.suil.cli.process.ExitCode;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;

/** Reports problems with modules from Git repositories. The results for the other modules are printed too. */
final class GitProblems {

    private GitProblems() {}

    static void report(List<Problem> problems, Invocation invocation) {
        invocation.out().flush();
        invocation.err().print(invocation.problemText().of(problems));
    }

    /** The exit code: FAILED if some repositories cannot be reached and there is no other problem, else DATA. */
    static int exitCode(List<Problem> problems) {
        if (problems.isEmpty()) {
            return ExitCode.OK;
        }
        return problems.stream().allMatch(problem -> problem.code() == ProblemCode.MODULE_UNREACHABLE)
                ? ExitCode.FAILED
                : ExitCode.DATA;
    }
}
