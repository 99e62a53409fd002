package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.TimeLimit;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;

/**
 * Limits rendering so that it always terminates. Each loop iteration, macro call and include counts as a few characters
 * toward the output size limit. There is also a time limit, because a single iteration can be slow.
 */
final class RenderLimit {

    private static final int CHARACTERS = 16;

    private RenderLimit() {}

    /** Counts a loop iteration, macro call or include, and aborts rendering if there are too many. */
    static void count(EvaluationContextImpl context, String what, int line, String file) {
        if (context.addAndGet(CHARACTERS) > context.getMaxRenderedSize()) {
            throw new MistakeException(Messages.text("RenderLimit.endless", what), line, file);
        }
        checkTime(line, file);
    }

    /** Aborts rendering if it has timed out. */
    static void checkTime(int line, String file) {
        try {
            TimeLimit.check();
        } catch (IllegalArgumentException e) {
            throw MistakeException.of(e, "", line, file);
        }
    }
}
