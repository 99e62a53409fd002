package dev.suil.ssh.internal.run;

import dev.suil.internal.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.remote.ApplyChannel;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes the lock of a host. After a network failure, the host may not know yet that the connection of an earlier run is
 * lost, and still keep the lock for it. If that run was on this machine and has ended, this waits for the lock for a
 * while.
 */
final class HostLock {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    /** The format of {@link Operator#holder}. */
    private static final Pattern HOLDER = Pattern.compile("[^@]*@(.*) \\(process ([0-9]{1,9}), since ([^ ]*)\\)");

    /** How many runs of this process have not ended, by holder: runs of the same second have the same. */
    private static final Map<String, Integer> RUNNING = new ConcurrentHashMap<>();

    private HostLock() {}

    /** Remembers that a run of this process has started. */
    static void started(Operator operator) {
        RUNNING.merge(operator.holder(), 1, Integer::sum);
    }

    static void ended(Operator operator) {
        RUNNING.computeIfPresent(operator.holder(), (holder, runs) -> runs == 1 ? null : runs - 1);
    }

    /** @param notice receives a message if this has to wait */
    static ApplyChannel take(NodeLink link, Operator operator, Interruption interruption, Consumer<String> notice)
            throws NodeFailure, TransportException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        boolean waiting = false;
        while (true) {
            try {
                return ApplyChannel.open(link.connection(), link.elevation(), operator.holder());
            } catch (ApplyRefusedException e) {
                @Nullable String holder = e.holder();
                if (holder == null || !hasEnded(holder, operator)) {
                    throw NodeFailure.of(e);
                }
                String locked = Messages.text("HostLock.staleLock", holder);
                if (System.nanoTime() > end || interruption.asked()) {
                    throw new NodeFailure(locked, Messages.text("HostLock.hostNotNoticedYet"));
                } else if (!waiting) {
                    notice.accept(Messages.text("HostLock.waitingUpMinutesHost", locked, PATIENCE.toMinutes()));
                    waiting = true;
                }
            }
            pause();
        }
    }

    /** Whether {@code holder} was a run of this process, or another process of this machine, that has ended. */
    static boolean hasEnded(String holder, Operator operator) {
        Matcher match = HOLDER.matcher(holder);
        if (!match.matches() || !match.group(1).equals(operator.machine())) {
            return false;
        }
        if (match.group(2).equals(String.valueOf(ProcessHandle.current().pid()))) {
            return RUNNING.getOrDefault(holder, 0) <= (holder.equals(operator.holder()) ? 1 : 0);
        }
        try {
            Instant since = Instant.parse(match.group(3));
            // A process that started later is another one with the same number.
            return ProcessHandle.of(Long.parseLong(match.group(2)))
                    .filter(process -> process.info()
                            .startInstant()
                            .map(start -> start.isBefore(since.plusSeconds(1)))
                            .orElse(true))
                    .isEmpty();
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static void pause() throws NodeFailure {
        try {
            Thread.sleep(PAUSE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeFailure(Messages.text("HostLock.interruptedWhileWaitedLock"), null);
        }
    }
}
