package dev.suil.internal.template;

import dev.suil.problem.Problem;

/**
 * Thrown if a string or template cannot be compiled or rendered. The problem never shows a value that may be secret.
 */
public final class TemplateException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    TemplateException(Problem problem) {
        super(problem.message());
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
