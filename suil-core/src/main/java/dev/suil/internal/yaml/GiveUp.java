package dev.suil.internal.yaml;

import dev.suil.problem.Problem;

/** Thrown to stop reading a file after a fatal problem. Never leaves this package. */
final class GiveUp extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    GiveUp(Problem problem) {
        super(problem.message(), null, false, false);
        this.problem = problem;
    }

    Problem problem() {
        return problem;
    }
}
