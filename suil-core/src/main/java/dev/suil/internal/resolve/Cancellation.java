package dev.suil.internal.resolve;

import dev.suil.internal.support.threads.CancelledException;
import org.jspecify.annotations.Nullable;

/**
 * Stops a call's worker threads when the calling thread is interrupted. They must call {@link #check} often, because
 * nothing else can stop them. After the call, this object no longer refers to the thread.
 */
final class Cancellation implements AutoCloseable {

    private volatile @Nullable Thread caller = Thread.currentThread();
    private volatile boolean cancelled;

    /** @throws CancelledException if the caller was interrupted, now or at an earlier check */
    void check() {
        Thread waiting = caller;
        if (cancelled || waiting != null && waiting.isInterrupted()) {
            cancelled = true;
            throw new CancelledException();
        }
    }

    @Override
    public void close() {
        caller = null;
    }
}
