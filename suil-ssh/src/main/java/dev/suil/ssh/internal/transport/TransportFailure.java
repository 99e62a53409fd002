package dev.suil.ssh.internal.transport;

import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import org.jspecify.annotations.Nullable;

/** A failure of suil's own connections, which know more causes than a {@link FailureCode} tells apart. */
public final class TransportFailure extends TransportException {

    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The cause. */
    public enum Kind {
        /** The name cannot be resolved, the host does not respond, or the connection times out. */
        UNREACHABLE(FailureCode.UNREACHABLE),
        /** The host key is unknown, and unknown hosts are not accepted. */
        HOST_KEY_UNKNOWN(FailureCode.HOST_KEY),
        /** The host key differs from the known or pinned key, or is revoked. */
        HOST_KEY_CHANGED(FailureCode.HOST_KEY),
        /** The host rejected every key and password. */
        AUTHENTICATION(FailureCode.LOGIN),
        /** A private key cannot be read, or its passphrase is wrong or missing. */
        KEY(FailureCode.LOGIN),
        /** An open connection was lost. */
        LOST(FailureCode.CONNECTION_LOST),
        /** sudo denied access: the password is wrong or missing, or the user has no permission. */
        SUDO(FailureCode.SUDO);

        private final FailureCode code;

        Kind(FailureCode code) {
            this.code = code;
        }

        /** The exception may come from a program's own connector. */
        public static Kind of(TransportException failure) {
            if (failure instanceof TransportFailure own) {
                return own.kind;
            }
            return switch (failure.code()) {
                case HOST_KEY -> HOST_KEY_CHANGED;
                case LOGIN -> AUTHENTICATION;
                case SUDO -> SUDO;
                case CONNECTION_LOST -> LOST;
                default -> UNREACHABLE;
            };
        }
    }

    public TransportFailure(Kind kind, String message, String hint) {
        this(kind, message, hint, null);
    }

    public TransportFailure(Kind kind, String message, String hint, @Nullable Throwable cause) {
        super(kind.code, message, hint, cause);
        this.kind = kind;
    }
}
