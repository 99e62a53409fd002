package dev.suil.internal.template;

import dev.suil.problem.Problem;

/**
 * Thrown if a string or template cannot be compiled or rendered. The problem never shows a value that may be secret.
 */
public final class TemplateException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Problem problem;
    private final String undefined;

    TemplateException(Problem problem) {
        this(problem, "");
    }

    TemplateException(Problem problem, String undefined) {
        super(problem.message());
        this.problem = problem;
        this.undefined = undefined;
    }

    /** Whether the cause is that this variable has no value. */
    public boolean lacks(String variable) {
        return undefined.equals(variable);
    }

    public Problem problem() {
        return problem;
    }
}
