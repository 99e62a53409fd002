package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits rendering so that it always terminates. Each loop iteration, macro call and include counts as a few characters
 * toward the output size limit. There is also a time limit, because a single iteration can be slow.
 */
final class Effort {

    private static final int CHARACTERS = 16;
    private static final long SECONDS = 10;

    /** The rendering deadline for this thread. */
    private static final ThreadLocal<@Nullable Long> END = new ThreadLocal<>();

    private Effort() {}

    /** Runs {@code rendering} with a time limit. A nested rendering shares the outer limit. */
    static <T> T limited(Supplier<T> rendering) {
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

    /** Counts a loop iteration, macro call or include, and aborts rendering if there are too many. */
    static void count(EvaluationContextImpl context, String what, int line, String file) {
        if (context.addAndGet(CHARACTERS) > context.getMaxRenderedSize()) {
            throw new MistakeException(Messages.text("Effort.endless", what), line, file);
        }
        checkTime(line, file);
    }

    /** Aborts rendering if it has timed out. */
    static void checkTime(int line, String file) {
        @Nullable Long end = END.get();
        if (end != null && System.nanoTime() - end > 0) {
            throw new MistakeException(Messages.text("Effort.timedOut", SECONDS), line, file);
        }
    }
}
