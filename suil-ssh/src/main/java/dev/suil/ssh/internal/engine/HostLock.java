package dev.suil.ssh.internal.engine;

import dev.suil.internal.host.Section;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.transport.Threads;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes a host's lock. After a network failure, the host may still hold the lock for an earlier run because it has not
 * noticed the lost connection. If that run was on this machine and has ended, suil waits a while for the lock to be
 * released.
 */
public final class HostLock {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    /** The format of {@link Operator#holder}. */
    private static final Pattern HOLDER = Pattern.compile("[^@]*@(.*) \\(process ([0-9]{1,9}), since ([^ ]*)\\)");

    /** The number of active runs in this process, by holder. Runs started in the same second share a holder. */
    private static final Map<String, Integer> RUNNING = new ConcurrentHashMap<>();

    /** Prints a line if the host is waiting to undo an apply. */
    private static final Section WAITING =
            new Section(Messages.text("Probe.confirmation"), StateFolder.reading("read_waiting"));

    private HostLock() {}

    /** Records that a run has started in this process. */
    public static void started(Operator operator) {
        RUNNING.merge(operator.holder(), 1, Integer::sum);
    }

    public static void ended(Operator operator) {
        RUNNING.computeIfPresent(operator.holder(), (holder, runs) -> runs == 1 ? null : runs - 1);
    }

    /** @param notice receives a message if the call has to wait for the lock */
    public static ApplyChannel take(
            NodeLink link, Operator operator, Interruption interruption, Consumer<String> notice)
            throws NodeFailure, TransportException {
        // Taking the lock confirms the last apply, which only the ordinary login may do.
        if (link.bootstrapped().isPresent()
                && !link.read(List.of(WAITING), PATIENCE).get(0).text().isEmpty()) {
            throw new NodeFailure(
                    FailureCode.LOCKED_OUT,
                    Messages.text("HostLock.unconfirmed"),
                    Messages.text("HostLock.unconfirmedHint"));
        }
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
                    throw new NodeFailure(FailureCode.LOCKED, locked, Messages.text("HostLock.staleLockHint"));
                } else if (!waiting) {
                    notice.accept(Messages.text("HostLock.waiting", locked, PATIENCE.toMinutes()));
                    waiting = true;
                }
            }
            if (!Threads.sleep(PAUSE)) {
                throw new NodeFailure(FailureCode.INTERRUPTED, Messages.text("HostLock.interrupted"), null);
            }
        }
    }

    /** Whether {@code holder} identifies a finished run in this process, or a local process that has exited. */
    public static boolean hasEnded(String holder, Operator operator) {
        Matcher match = HOLDER.matcher(holder);
        if (!match.matches() || !match.group(1).equals(operator.machine())) {
            return false;
        }
        if (match.group(2).equals(String.valueOf(ProcessHandle.current().pid()))) {
            return RUNNING.getOrDefault(holder, 0) <= (holder.equals(operator.holder()) ? 1 : 0);
        }
        try {
            Instant since = Instant.parse(match.group(3));
            // A process that started later has merely reused the PID.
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
}
