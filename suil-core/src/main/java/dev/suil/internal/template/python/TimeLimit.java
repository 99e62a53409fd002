package dev.suil.internal.template.python;

import dev.suil.internal.support.text.Messages;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The time limit of the rendering on this thread. Whatever can take long, also inside one filter, checks it. */
public final class TimeLimit {

    private static final long SECONDS = 10;

    private static final ThreadLocal<@Nullable Long> END = new ThreadLocal<>();

    private TimeLimit() {}

    /** Runs {@code rendering} with the time limit. A nested rendering shares the outer limit. */
    public static <T extends @Nullable Object> T around(Supplier<T> rendering) {
        if (END.get() != null) {
            return rendering.get();
        }
        END.set(System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS));
        try {
            return rendering.get();
        } finally {
            END.remove();
        }
    }

    /** @throws IllegalArgumentException if the time is over */
    public static void check() {
        @Nullable Long end = END.get();
        if (end != null && System.nanoTime() - end > 0) {
            throw new IllegalArgumentException(Messages.text("RenderLimit.timedOut", SECONDS));
        }
    }
}
