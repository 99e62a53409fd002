package dev.suil.internal.support.problem;

/** Thrown if a node returns invalid output for a fact. */
public final class FactException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public FactException(String message) {
        super(message);
    }
}
