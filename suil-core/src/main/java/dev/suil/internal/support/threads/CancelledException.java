package dev.suil.internal.support.threads;

import dev.suil.internal.support.text.Messages;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the thread that resolves a workspace is interrupted. The thread stays interrupted. The open workspace can
 * still be used, because it never keeps incomplete data.
 */
public final class CancelledException extends CancellationException {

    private static final long serialVersionUID = 1L;

    public CancelledException() {
        this(null);
    }

    public CancelledException(@Nullable Throwable cause) {
        super(Messages.text("CancelledException.interrupted"));
        if (cause != null) {
            initCause(cause);
        }
    }
}
