package dev.suil.cli.process;

import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The exit codes that suil returns. They are part of its API. */
public final class ExitCode {

    /** Success. */
    public static final int OK = 0;

    /** A run failed, or suil has a bug. */
    public static final int FAILED = 1;

    /** Invalid usage, such as a bad option, a selector that matches nothing or a missing setting. */
    public static final int USAGE = 2;

    /** The workspace's data is invalid. */
    public static final int DATA = 3;

    /** With {@code --detailed-exit-code}: a dry run found that something would change. */
    public static final int WOULD_CHANGE = 4;

    /** Interrupted with Ctrl-C. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}

    /** The exit code for {@code problems}; {@link #OK} if there are none. */
    public static int of(List<Problem> problems) {
        Set<ProblemCode> codes = problems.stream().map(Problem::code).collect(Collectors.toSet());
        if (codes.isEmpty()) {
            return OK;
        } else if (codes.equals(Set.of(ProblemCode.SELECTOR_NOTHING))) {
            return USAGE;
        } else if (codes.equals(Set.of(ProblemCode.NIXOS_BUILD))) {
            return FAILED;
        }
        // Not a data error. Without local records, the same problem is detected on the host and fails the node.
        return codes.equals(Set.of(ProblemCode.LOOKUP_NARROWED)) ? FAILED : DATA;
    }
}
