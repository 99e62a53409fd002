package dev.suil.internal.types.edit;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Java needs some stack for each repetition of a group, so a long line can take more than a thread has. */
final class LargeStack {

    /** Enough for the largest file that suil edits. Only the part in use takes memory. */
    private static final long BYTES = 512L << 20;

    private LargeStack() {}

    /** Runs the search here, and again on a large stack if this one overflows. */
    static <T> T ifNeeded(Supplier<T> search) {
        try {
            return search.get();
        } catch (StackOverflowError small) {
            try {
                return CompletableFuture.supplyAsync(
                                search, task -> new Thread(null, task, "suil-match", BYTES).start())
                        .join();
            } catch (CompletionException e) {
                if (e.getCause() instanceof StackOverflowError) {
                    throw new PlanException(Messages.text("LargeStack.tooLong"));
                }
                throw e;
            }
        }
    }
}
