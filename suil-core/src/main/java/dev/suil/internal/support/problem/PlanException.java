package dev.suil.internal.support.problem;

/**
 * Thrown if a resource cannot change the current state of a node, for example because a directory exists where a file
 * should be. This is found while planning, so a dry run reports it too, and an apply changes nothing on the node.
 */
public final class PlanException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param message what prevents the change, and how to fix it */
    public PlanException(String message) {
        super(message);
    }
}
