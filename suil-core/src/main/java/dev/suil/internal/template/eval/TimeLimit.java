package dev.suil.internal.template.eval;

import dev.suil.internal.support.text.Messages;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The limit for the CPU time of one rendering. */
final class TimeLimit {

    private static final long SECONDS = 10;

    /** When to ask for the CPU time next. The first second is wall time: loading that clock would delay every start. */
    private long due = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);

    private @Nullable Long cpuEnd;

    static String message() {
        return Messages.text("TimeLimit.timedOut", SECONDS);
    }

    boolean isOver() {
        return System.nanoTime() - due > 0 && isOver(cpuTime());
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
