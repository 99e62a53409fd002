package dev.suil.ssh.internal.engine.apply;

import dev.suil.Node;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.write.PathScript;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Reason;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports the operations of one node's apply, and notes them in its journal. */
record OperationLog(NodeSession session, Node resolved, Journal journal) {
    /** The temporary folder in which a new file is validated. Users know the file by its final path. */
    private static final Pattern STAGE = Pattern.compile("(?<=/)\\.suil\\.[^/\\s]+/new/|/proc/\\d+/fd/8/new/");

    private static final int MOST_CAUSES = 3;

    void started(Task task) {
        session.report(new Events.OperationStarted(session.name(), task.module(), task.resource(), task.summary()));
    }

    void sent(Task task, long bytes, long total) {
        session.report(new Events.TransferProgressed(
                session.name(), task.module(), task.resource(), task.summary(), bytes, total));
    }

    void ended(Task sent, Outcome outcome) {
        int status = outcome.status();
        String output = shown(outcome);
        Task task = status == 0 ? sent : Culprit.of(sent, output);
        Events.OperationEnded ended = event(task, status, output, outcome.took());
        session.report(ended);
        journal.ran(StoredRecord.Operation.of(ended));
    }

    /** The output without secrets. */
    String shown(Outcome outcome) {
        String output = outcome.output();
        if (isRejected(outcome)) {
            output = STAGE.matcher(output.replace(PathScript.REJECTED, "")).replaceAll("");
        }
        return outcome.status() == 0
                ? session.safe().ofOutput(output.strip())
                : session.safe().ofFailure(output.strip());
    }

    static boolean isRejected(Outcome outcome) {
        return outcome.status() != 0 && outcome.output().contains(PathScript.REJECTED);
    }

    NodeFailure failed(Task sent, Outcome outcome) {
        int status = outcome.status();
        String output = shown(outcome);
        Task task = Culprit.of(sent, output);
        String reason = Reason.in(output).map(line -> ": " + line).orElse("");
        String said = reason.isEmpty() ? Messages.text("OperationLog.silent") : reason;
        if (status == Outcome.TIMED_OUT) {
            String text = Messages.text(
                    "Applier.timedOut", task.summary(), task.request().timeout().toSeconds(), reason);
            return failure(FailureCode.TIMED_OUT, task, text, Messages.text("Applier.timeoutHint"));
        } else if (Replans.isOutdated(task, status)) {
            return failure(
                    FailureCode.STEP_FAILED,
                    task,
                    Messages.text("Applier.failed", task.summary(), status, reason),
                    Messages.text("Replans.keepsChanging", Replans.MOST + 1));
        } else if (isRejected(outcome)) {
            String hint = hint(task.module(), reason).orElse(Messages.text("OperationLog.rejectedHint"));
            return failure(
                            FailureCode.STEP_FAILED,
                            task,
                            Messages.text("OperationLog.rejected", task.summary(), said),
                            hint)
                    .and(Messages.text("OperationLog.leftAsItWas"));
        }
        return failure(
                FailureCode.STEP_FAILED,
                task,
                Messages.text("Applier.failed", task.summary(), status, said),
                hint(task.module(), reason).or(() -> Reason.advice(output)).orElseGet(() -> usualAdvice(output)));
    }

    private static NodeFailure failure(FailureCode code, Task task, String reason, String hint) {
        String where = task.titled() + (task.place() == null ? "" : " (" + task.place() + ")");
        // The name of a handler is that of its operation.
        boolean handler = task.resource().equals("handler " + task.summary());
        PlanSummary.Failed parts =
                handler ? new PlanSummary.Failed("handler " + reason, null) : new PlanSummary.Failed(reason, where);
        return new NodeFailure(code, where + ": " + reason, hint)
                .startingWith((where + reason).contains("\n") ? null : parts);
    }

    private String usualAdvice(String output) {
        if (session.context().directory().run().job() != null) {
            return Messages.text("OperationLog.jobAgain");
        }
        return output.isBlank() ? Messages.text("OperationLog.silentHint") : Messages.text("Reason.fixCause");
    }

    /** Adds the changes for which a failed handler ran. A handler has no place of its own. */
    NodeFailure withCauses(NodeFailure failure, PlannedHandler handler) {
        String causes = journal.entries()
                .filter(entry -> entry.isDone() && handler.notifiedBy().contains(entry.id()))
                .map(entry -> Culprit.placed(entry.resource().declared()))
                .distinct()
                .limit(MOST_CAUSES)
                .collect(Collectors.joining(", "));
        return causes.isEmpty() ? failure : failure.and(Messages.text("OperationLog.notifiedBy", causes));
    }

    /**
     * Reports a failed try, and waits for the next one.
     *
     * @return false if the run was interrupted
     */
    boolean awaitRetry(Task task, Outcome outcome, ApplyChannel channel) throws TransportException {
        long seconds = task.retries().delay().toSeconds();
        String message = Messages.text(
                "OperationLog.retry",
                failed(task, outcome).getMessage(),
                Long.toString(seconds),
                Integer.toString(task.retries().times()));
        session.notice(NoticeCode.RETRY, message);
        return session.context().pause(seconds, channel);
    }

    /** Points to the line of the user's data that the reason quotes. */
    private Optional<String> hint(String module, String reason) {
        return session.context().declarer().touched(resolved).stream()
                .filter(loaded -> loaded.name().equals(module))
                .flatMap(loaded -> resolved
                        .config(module)
                        .flatMap(data -> ModuleValues.of(loaded).userData(data))
                        .flatMap(data -> data.mentioned(reason))
                        .stream())
                .map(spot -> Messages.text("OperationLog.checkData", spot.path(), spot.place()))
                .findFirst();
    }

    /** Creates the failure for a lost connection. The outcome of the sent operations is unknown. */
    NodeFailure lost(Deque<Task> sent, Set<Integer> started, TransportException cause) {
        @Nullable Task first = sent.peek();
        if (first == null) {
            return NodeFailure.of(cause);
        }
        if (!started.contains(first.request().number())) {
            started(first);
        }
        session.report(event(first, -1, "", Duration.ZERO));
        sent.forEach(task -> task.planned().forEach(this::unknown));
        return new NodeFailure(
                FailureCode.CONNECTION_LOST,
                Messages.text("Applier.unknownOutcome", cause.getMessage(), first.summary(), first.titled()),
                cause.hint());
    }

    void unknown(Task task) {
        journal.ran(StoredRecord.Operation.of(event(task, -1, "", Duration.ZERO)));
    }

    private Events.OperationEnded event(Task task, int status, String output, Duration took) {
        return new Events.OperationEnded(
                session.name(), task.module(), task.resource(), task.summary(), status, output, took);
    }
}
