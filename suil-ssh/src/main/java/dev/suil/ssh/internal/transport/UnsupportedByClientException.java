package dev.suil.ssh.internal.transport;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The cause of a failure that lies in the built-in client, so that {@code ssh} may still log in. */
public final class UnsupportedByClientException extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean needsUser;

    /**
     * @param reason what the built-in client cannot do, for the user
     * @param needsUser whether ssh would have to ask for a passphrase
     */
    public UnsupportedByClientException(String reason, boolean needsUser, @Nullable Throwable cause) {
        super(reason, cause);
        this.needsUser = needsUser;
    }

    public boolean needsUser() {
        return needsUser;
    }
}
