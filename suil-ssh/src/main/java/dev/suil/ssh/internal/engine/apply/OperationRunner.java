package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.prune.LedgerChanges;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.ledger.HostJournal;
import dev.suil.internal.state.ledger.LedgerChange;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.shell.Request;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends operations to one host, and notes each answer in the journal. It holds the host's lock until it is closed. */
public final class OperationRunner implements AutoCloseable {
    /** How many operations are in flight at once. One runs while the next is queued on the node, to hide latency. */
    private static final int WINDOW = 2;

    private final NodeSession session;
    private final Journal journal;
    private final OperationLog log;
    private final Tasks tasks;
    private final Confirmation confirmation;
    private final Rebooter rebooter;
    private final SystemdReload systemd;
    private final Replans replans = new Replans();
    private ApplyChannel channel;

    public OperationRunner(NodeSession session, Inspection found, Journal journal)
            throws NodeFailure, TransportException {
        this.session = session;
        this.journal = journal;
        this.log = new OperationLog(session, found.node(), journal);
        this.tasks = new Tasks(
                journal,
                found.probe().secretsInPlace(),
                session.context().settings().timeout());
        this.confirmation = new Confirmation(
                session,
                journal,
                found.build().confirm().orElse(found.deployment().confirm()));
        this.rebooter = new Rebooter(session, found.deployment());
        this.systemd = new SystemdReload(found.probe().pending().contains(UnitFiles.RELOAD));
        this.channel = session.lock();
    }

    public Journal journal() {
        return journal;
    }

    /** The open channel. A reboot replaces it. */
    public ApplyChannel channel() {
        return channel;
    }

    Replans replans() {
        return replans;
    }

    public Confirmation confirmation() {
        return confirmation;
    }

    /**
     * Changes resources until one fails that is not optional, and returns that failure.
     *
     * @throws NodeFailure if the connection was lost
     */
    Optional<NodeFailure> change(String module, List<PlannedResource> resources)
            throws NodeFailure, TransportException {
        if (resources.stream().anyMatch(SystemdReload::mayChangeFiles)) {
            systemd.beforeChange(channel);
        }
        return stream(tasks.of(module, resources));
    }

    /** Reloads systemd if the changes so far have touched a unit file, and returns its failure. */
    public Optional<NodeFailure> reloadSystemd() throws TransportException {
        return systemd.ifChanged(channel);
    }

    /** Runs a handler unless the run is interrupted, like {@link #change}. */
    public Optional<NodeFailure> run(ModuleWork module, PlannedHandler handler, HandlerUnits units)
            throws NodeFailure, TransportException {
        Optional<NodeFailure> unread = reloadSystemd();
        if (unread.isPresent()) {
            throw unread.get();
        } else if (Desired.handler(units.desired(), handler.handler()).isPresent()) {
            systemd.beforeChange(channel);
        }
        int before = journal.operations().size();
        ChangeStatus status = ChangeStatus.UNKNOWN;
        try {
            Optional<NodeFailure> failure = stream(List.of(tasks.of(module, handler, units)));
            status = failure.isPresent()
                    ? ChangeStatus.FAILED
                    : journal.operations().size() > before ? ChangeStatus.DONE : ChangeStatus.SKIPPED;
            return failure.map(cause -> log.withCauses(cause, handler));
        } finally {
            journal.ran(handler, status);
        }
    }

    /**
     * Runs an operation of the recovery, even if the run is interrupted, and returns its output as the host sent it.
     *
     * @param completed the handlers that are then no longer pending
     * @throws NodeFailure if it fails
     */
    public String recover(HandlerRef name, Operation operation, List<String> completed)
            throws NodeFailure, TransportException {
        return recover(tasks.of(name, operation, completed));
    }

    /** Runs the operation of a check for the recovery, and throws its failure. */
    public void check(String module, DeclaredResource check, Operation operation)
            throws NodeFailure, TransportException {
        recover(tasks.ofCheck(module, check, operation));
    }

    private String recover(Task task) throws NodeFailure, TransportException {
        channel.send(task.request());
        Outcome outcome = channel.await(number -> log.started(task));
        log.ended(task, outcome);
        if (outcome.status() != 0) {
            throw log.failed(task, outcome);
        }
        return outcome.output();
    }

    /** Notes what has become of a change, and asks the host what it has left. */
    public void observe(JournalEntry entry, ChangeStatus status, LedgerChanges ledger) {
        boolean done = status == ChangeStatus.DONE;
        journal.set(entry.id(), status, done ? entry.ledger() : LedgerChange.NONE);
        try {
            Facts facts = session.reader().again(ledger.reads(entry.resource()), channel);
            LedgerChange left = ledger.observed(entry.resource(), entry.ledger(), done, facts);
            journal.set(entry.id(), status, left);
            channel.journal(HostJournal.corrected(entry.number(), left));
        } catch (NodeFailure | TransportException e) {
            // What suil cannot recognise is never pruned. The next request reports a lost connection.
        }
    }

    /** For a removal of which only a part was taken back: the host goes on tracking its objects. */
    public void keepTracking(JournalEntry entry) {
        LedgerChange was = entry.ledger();
        LedgerChange now = new LedgerChange(was.added(), Set.of(), was.before(), was.after(), was.downloads());
        journal.set(entry.id(), entry.status(), now);
        try {
            channel.journal(HostJournal.corrected(entry.number(), now));
        } catch (TransportException e) {
            // The next request reports a lost connection.
        }
    }

    void reboot(String module, PlannedHandler handler) throws TransportException, ApplyRefusedException, NodeFailure {
        channel = rebooter.reboot(channel, handler.handler(), module, journal);
        confirmation.protect(channel);
        journal.ran(handler, ChangeStatus.DONE);
    }

    private Optional<NodeFailure> stream(List<Task> all) throws NodeFailure {
        Optional<NodeFailure> failure = Optional.empty();
        Deque<Task> waiting = new ArrayDeque<>(all);
        Deque<Task> sent = new ArrayDeque<>();
        Set<Integer> started = new HashSet<>();
        int declined = 0;
        try {
            while (true) {
                while (!waiting.isEmpty() && hasRoom(sent) && failure.isEmpty() && !session.isInterrupted()) {
                    sent.add(declined-- > 0 ? waiting.remove() : JoinedTasks.take(waiting));
                    move(sent.getLast(), ChangeStatus.PLANNED, ChangeStatus.SENT);
                    channel.send(sent.getLast().attempt());
                }
                if (sent.isEmpty()) {
                    return failure;
                }
                Task first = sent.element();
                Outcome outcome = channel.await(
                        number -> {
                            started.add(number);
                            log.started(first);
                        },
                        (bytes, total) -> log.sent(first, bytes, total));
                sent.remove();
                Outcome.@Nullable Progress progress = outcome.progress();
                if (outcome.status() == Outcome.SKIPPED) {
                    move(first, ChangeStatus.SENT, ChangeStatus.PLANNED);
                } else if (outcome.status() == 0) {
                    finished(first, outcome, first.changes().size());
                } else if (replans.takes(first, outcome)) {
                    move(first, ChangeStatus.SENT, ChangeStatus.PLANNED);
                    waiting.clear();
                } else if (first.retries().times() > 0 && log.awaitRetry(first, outcome, channel)) {
                    waiting.addFirst(first.again());
                } else if (progress != null && progress.rest() == Outcome.Rest.DECLINED) {
                    List<Task> rest = finished(first, outcome, progress.finished()).stream()
                            .flatMap(part -> tasks.apart(part).stream())
                            .toList();
                    move(first, ChangeStatus.SENT, ChangeStatus.PLANNED);
                    takeBack(sent, waiting);
                    new ArrayDeque<>(rest).descendingIterator().forEachRemaining(waiting::addFirst);
                    declined = rest.size();
                } else {
                    waiting.removeIf(task -> task.resource().equals(first.resource()));
                    failure = progress == null ? failed(first, outcome) : partFailed(first, outcome, progress);
                }
            }
        } catch (TransportException e) {
            all.forEach(task -> move(task, ChangeStatus.SENT, ChangeStatus.UNKNOWN));
            throw log.lost(sent, started, e);
        }
    }

    /** Lets the tasks wait again that the host skips after a declined shortcut. */
    private void takeBack(Deque<Task> sent, Deque<Task> waiting) throws TransportException {
        while (!sent.isEmpty()) {
            Outcome unused = channel.await(number -> {});
            Task skipped = sent.removeLast();
            move(skipped, ChangeStatus.SENT, ChangeStatus.PLANNED);
            new ArrayDeque<>(skipped.planned()).descendingIterator().forEachRemaining(waiting::addFirst);
        }
        channel.resume();
    }

    /** Records that the first {@code count} changes of a task are done. Returns the parts that are not. */
    private List<Task> finished(Task task, Outcome outcome, int count) {
        List<Task> parts = task.planned();
        if (task.parts().isEmpty()) {
            succeeded(task, outcome);
            return List.of();
        }
        List<String> outputs = JoinedTasks.outputs(outcome.output(), count);
        Duration each = outcome.took().dividedBy(Math.min(parts.size(), count + 1));
        int from = 0;
        for (int at = 0; at < parts.size(); at++) {
            Task part = parts.get(at);
            int to = from + part.changes().size();
            if (to > count) {
                return parts.subList(at, parts.size());
            } else if (at > 0) {
                log.started(part);
            }
            // What follows the last report is from the host's undo.
            String output = String.join("", outputs.subList(from, at == parts.size() - 1 ? to + 1 : to));
            succeeded(part, new Outcome(part.request().number(), 0, output, each));
            from = to;
        }
        return List.of();
    }

    /** Gives the failure of a shortcut to its first unfinished part. */
    private Optional<NodeFailure> partFailed(Task group, Outcome outcome, Outcome.Progress progress) {
        int count = progress.finished();
        List<Task> rest = finished(group, outcome, count);
        Task part = rest.get(0);
        if (rest.size() < group.parts().size()) {
            log.started(part);
        }
        boolean unknown = progress.rest() == Outcome.Rest.UNKNOWN;
        if (unknown) {
            move(group, ChangeStatus.SENT, ChangeStatus.UNKNOWN);
        }
        String output = JoinedTasks.outputs(outcome.output(), count).get(count);
        Duration took = outcome.took().dividedBy(Math.min(group.parts().size(), count + 1));
        Optional<NodeFailure> failure = failed(part, new Outcome(outcome.number(), outcome.status(), output, took));
        move(group, ChangeStatus.SENT, ChangeStatus.PLANNED);
        if (unknown) {
            rest.stream().skip(1).forEach(log::unknown);
        }
        return failure;
    }

    /** An optional operation must end first: if it fails, other operations follow. */
    private static boolean hasRoom(Deque<Task> sent) {
        return sent.isEmpty()
                || sent.size() < WINDOW && sent.getLast().attempt().kind() != Request.Kind.OPTIONAL;
    }

    private void succeeded(Task task, Outcome outcome) {
        log.ended(task, outcome);
        String output = log.shown(outcome);
        Undo.setAside(output).forEach(text -> session.notice(NoticeCode.SET_ASIDE, text));
        List<String> errors = Undo.loggedErrors(output);
        if (task.changes().isEmpty() && !errors.isEmpty()) {
            session.notice(
                    NoticeCode.NOT_IN_FORCE,
                    Messages.text("OperationRunner.loggedErrors", task.summary(), String.join("\n  | ", errors)));
        }
        if (task.request().entries().last()) {
            move(task, ChangeStatus.SENT, ChangeStatus.DONE);
        }
    }

    /** Empty if the task is optional. */
    private Optional<NodeFailure> failed(Task task, Outcome outcome) {
        move(task, ChangeStatus.SENT, ChangeStatus.FAILED);
        boolean first = task.changes().size() == 1 && !task.request().notified().isEmpty();
        task.changes().forEach(change -> journal.failed(change.id(), first && OperationLog.isRejected(outcome)));
        log.ended(task, outcome);
        NodeFailure failure = log.failed(task, outcome);
        if (task.optional()) {
            session.notice(NoticeCode.OPTIONAL_FAILED, Messages.text("Applier.optionalFailed", failure.getMessage()));
        }
        return task.optional() ? Optional.empty() : Optional.of(failure);
    }

    private void move(Task task, ChangeStatus from, ChangeStatus to) {
        for (PlannedResource change : task.changes()) {
            if (journal.entry(change.id()).status() == from) {
                journal.set(change.id(), to);
            }
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
