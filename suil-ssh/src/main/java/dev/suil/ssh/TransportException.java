package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a node cannot be reached, refuses the login, or disconnects. The message is for the user and contains no
 * secrets.
 */
public final class TransportException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String hint;

    /** The cause. */
    public enum Kind {
        /** The name cannot be resolved, the host does not respond, or the connection times out. */
        UNREACHABLE,
        /** The host key is unknown, and unknown hosts are not accepted. */
        HOST_KEY_UNKNOWN,
        /** The host key differs from the known or pinned key, or is revoked. */
        HOST_KEY_CHANGED,
        /** The host rejected every key and password. */
        AUTHENTICATION,
        /** A private key cannot be read, or its passphrase is wrong or missing. */
        KEY,
        /** An open connection was lost. */
        LOST,
        /** sudo denied access: the password is wrong or missing, or the user has no permission. */
        SUDO
    }

    /**
     * @param message what happened
     * @param hint what the user can do; may be empty
     */
    public TransportException(Kind kind, String message, String hint, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.hint = hint;
    }

    @JsonProperty
    public Kind kind() {
        return kind;
    }

    @JsonProperty
    public String hint() {
        return hint;
    }
}
