package dev.suil.ssh.internal.shell;

import org.jspecify.annotations.Nullable;

/** Thrown if a node refuses an apply because another apply holds its lock or a prerequisite is missing. */
public final class ApplyRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String hint;
    private final @Nullable String holder;

    ApplyRefusedException(String message, String hint) {
        this(message, hint, null);
    }

    ApplyRefusedException(String message, String hint, @Nullable String holder) {
        super(message);
        this.hint = hint;
        this.holder = holder;
    }

    /** The holder of the lock, as the host reports it; null if the lock is not the reason. */
    public @Nullable String holder() {
        return holder;
    }

    /** Suggests how to fix the problem. */
    public String hint() {
        return hint;
    }
}
