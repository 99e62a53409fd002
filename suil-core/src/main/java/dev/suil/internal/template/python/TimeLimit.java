package dev.suil.internal.template.python;

import dev.suil.internal.support.text.Messages;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The CPU time limit of the rendering on this thread. Whatever can take long, also inside one filter, checks it. */
public final class TimeLimit {

    private static final long SECONDS = 10;

    private static final ThreadLocal<@Nullable TimeLimit> END = new ThreadLocal<>();

    /** When to ask for the CPU time next. The first second is wall time: loading that clock would delay every start. */
    private long due = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);

    private @Nullable Long cpuEnd;

    /** Runs {@code rendering} with the time limit. A nested rendering shares the outer limit. */
    public static <T extends @Nullable Object> T around(Supplier<T> rendering) {
        if (END.get() != null) {
            return rendering.get();
        }
        END.set(new TimeLimit());
        try {
            return rendering.get();
        } finally {
            END.remove();
        }
    }

    /** @throws IllegalArgumentException if the time is over */
    public static void check() {
        @Nullable TimeLimit end = END.get();
        if (end != null && System.nanoTime() - end.due > 0 && end.isOver(cpuTime())) {
            throw new IllegalArgumentException(Messages.text("RenderLimit.timedOut", SECONDS));
        }
    }

    boolean isOver(long cpu) {
        cpuEnd = cpuEnd == null ? cpu + TimeUnit.SECONDS.toNanos(SECONDS - 1) : cpuEnd;
        due = System.nanoTime() + cpuEnd - cpu;
        return cpu - cpuEnd > 0;
    }

    private static long cpuTime() {
        try {
            long time = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            return time < 0 ? System.nanoTime() : time;
        } catch (UnsupportedOperationException | NoClassDefFoundError e) {
            return System.nanoTime(); // a virtual thread, or a runtime without java.management
        }
    }
}
