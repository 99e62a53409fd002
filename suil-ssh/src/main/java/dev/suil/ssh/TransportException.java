package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.suil.ssh.RunResult.FailureCode;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a node cannot be reached, refuses the login, or disconnects. The message is for the user and contains no
 * secrets.
 */
public class TransportException extends Exception {

    private static final long serialVersionUID = 1L;

    private final FailureCode code;
    private final String hint;

    /**
     * @param code {@code UNREACHABLE}, {@code HOST_KEY}, {@code LOGIN}, {@code SUDO} or {@code CONNECTION_LOST}
     * @param message what happened
     * @param hint what the user can do; may be empty
     */
    public TransportException(FailureCode code, String message, String hint, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
        this.hint = hint;
    }

    @JsonProperty
    public FailureCode code() {
        return code;
    }

    @JsonProperty
    public String hint() {
        return hint;
    }
}
