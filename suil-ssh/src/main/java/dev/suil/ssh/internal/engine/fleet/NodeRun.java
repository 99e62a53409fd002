package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Node;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.NodeStart;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.RunSource;
import dev.suil.ssh.internal.engine.Timeline;
import dev.suil.ssh.internal.engine.apply.ApplyResult;
import dev.suil.ssh.internal.engine.apply.AroundChange;
import dev.suil.ssh.internal.engine.apply.CommandHosts;
import dev.suil.ssh.internal.engine.apply.NodeApply;
import dev.suil.ssh.internal.engine.apply.OperationRunner;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.consent.Planning;
import dev.suil.ssh.internal.engine.inspect.EarlyReading;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.engine.inspect.Inspector;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.once.NodeSteps;
import dev.suil.ssh.internal.engine.record.NodeRecorder;
import dev.suil.ssh.internal.engine.recover.Recovery;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.Stage;
import dev.suil.ssh.internal.records.NodeLock;
import dev.suil.ssh.internal.records.RunFolder;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes one node through the stages of a run. Use each instance only once. */
final class NodeRun {
    private final Node node;
    private final NodeStart prepared;
    private final CommandHosts commandHosts;
    private final NodeSteps steps;
    private final Revealer revealer;
    private final RunContext context;
    private final NodeSession session;
    private final Journal journal = new Journal();
    private final NodeRecorder record;
    private final @Nullable EarlyReading early;
    private final Supplier<List<String>> unreachable;
    private boolean complete;

    /** Whether the node has got to its changes. */
    private boolean changing;

    /** @param unreachable tells which later nodes cannot be reached */
    NodeRun(
            RunContext run,
            ReadAhead.Turn turn,
            Supplier<List<String>> unreachable,
            CommandHosts commandHosts,
            NodeSteps steps,
            Node node) {
        this.node = node;
        this.unreachable = unreachable;
        this.prepared = turn.prepared();
        this.early = turn.early();
        this.commandHosts = commandHosts;
        this.steps = steps;
        this.revealer = run.links().revealer();
        @Nullable NodeLink open = early != null ? early.link() : prepared.link();
        NodeLink link = open != null ? open : run.links().create(revealer);
        SafeText safe = new SafeText(
                        open == null ? List.of(revealer) : List.of(revealer, open.revealer()),
                        run.settings().sudoPassword())
                .withPasswordsOf(node.config());
        this.context = run.with(event -> run.listener().on(Events.masked(event, safe)));
        this.session = new NodeSession(
                node.name(),
                context,
                safe,
                new Timeline(node.name(), run.listener()),
                link,
                new FactReader(link, run.settings().timeout()));
        this.record = new NodeRecorder(session, node, journal);
    }

    private NodeResult stages() throws NodeFailure, TransportException, ApplyRefusedException {
        Inspection found = record.note(new Inspector(session, prepared, revealer).inspect(node, early));
        if (context.factsOnly()) {
            return record.withoutPlan(found);
        }
        context.source().checkout().gaps().require(); // the host's answers can name more files
        CheckedPlan plan = record.note(new Planning(session, steps).plan(found)).orThrow();
        if (!plan.hasWork()) {
            return record.onHost().unchanged(steps);
        } else if (!context.applies() || session.isInterrupted()) {
            return context.applies() ? NodeResult.INTERRUPTED : NodeResult.WOULD_CHANGE;
        }
        return onLockedHost(plan, runner -> {
            record.onHost().started(runner.channel());
            ApplyResult applied = new NodeApply(session, plan, steps, runner).apply();
            ApplyResult recovered = new Recovery(session, plan, steps, runner).recover(applied);
            return record.onHost().ended(record.note(recovered), journal, runner.channel());
        });
    }

    private interface Changes {
        NodeResult make(OperationRunner runner) throws NodeFailure, TransportException, ApplyRefusedException;
    }

    /** Makes the changes between the phase's {@code before} and {@code after} commands. */
    private NodeResult onLockedHost(CheckedPlan plan, Changes changes)
            throws NodeFailure, TransportException, ApplyRefusedException {
        unreachable.get().forEach(text -> session.notice(NoticeCode.MAY_FAIL, text));
        changing = true;
        try (OperationRunner runner = new OperationRunner(session, plan.found(), journal)) {
            AroundChange around = new AroundChange(context, commandHosts, plan, journal);
            AroundChange.Remembering host = pending -> record.onHost().afterPending(pending, runner.channel());
            NodeResult result = NodeResult.CHANGED;
            if (plan.work().isEmpty()) {
                steps.finished(Set.of(), runner.channel());
            } else {
                around.before(host);
                result = changes.make(runner);
            }
            if (result != NodeResult.INTERRUPTED) {
                around.after(host);
            }
            return result;
        }
    }

    /**
     * Runs the node. Its result is always reported and recorded.
     *
     * @param folder the folder of the run's record; null if it is not recorded
     */
    NodeResult run(@Nullable RunFolder folder) {
        session.report(new Events.NodeStarted(node.name()));
        NodeResult result;
        @Nullable NodeFailure failure = null;
        NodeLink link = session.link();
        try (link) {
            result = context.applies() ? lockedInWorkspace() : stages();
            prepared.build()
                    .notice(result, session.reader().known())
                    .ifPresent(text -> session.notice(NoticeCode.OTHER, text));
            complete = result != NodeResult.INTERRUPTED;
            result = complete ? record.withOpenAccess(result) : result;
        } catch (NodeFailure | TransportException | ApplyRefusedException | IOException | RuntimeException | Error e) {
            // Even an Error fails only this host, for example if its responses exhaust the heap.
            failure = NodeFailure.of(e);
            result = session.isInterrupted() ? NodeResult.INTERRUPTED : NodeResult.FAILED;
        } finally {
            if (early != null) {
                early.cancel(); // it still runs if the node has failed before it was needed
            }
        }
        Optional<NodeFailure> unrecorded =
                context.settings().dryRun() ? Optional.empty() : write(folder, result, failure);
        if (failure == null && unrecorded.isPresent()) {
            complete = false;
            failure = unrecorded.get();
            result = NodeResult.FAILED;
        }
        if (failure != null && record.isAfterPending()) {
            session.notice(NoticeCode.PENDING, Messages.text("NodeRun.afterPending", node.phase()));
        }
        session.report(NodeFailure.ended(
                node.name(), result, record.changes(), session.timeline().took(), failure));
        return result;
    }

    /** Tells the early reading of another node what this one has written. */
    void outdate(EarlyReading other) {
        if (changing) {
            other.outdate();
        } else if (session.link().wasLocked()) {
            record.hostname().ifPresent(other::outdate);
        }
    }

    boolean hasChanges() {
        return record.hasChanges();
    }

    /** Whether all stages have succeeded. The node can still have failed for access that is wrong, which stops no other. */
    boolean isComplete() {
        return complete;
    }

    private NodeResult lockedInWorkspace() throws NodeFailure, TransportException, ApplyRefusedException, IOException {
        RunSource source = context.source();
        NodeLock lock = NodeLock.take(
                        source.state(), node.name(), source.operator().holder())
                .orElseThrow(() -> new NodeFailure(
                        FailureCode.LOCKED,
                        Messages.text("ApplyChannel.locked", NodeLock.holder(source.state(), node.name())),
                        Messages.text("ApplyChannel.lockedHint")));
        try (lock) {
            return stages();
        }
    }

    /** Returns why the record could not be written. */
    private Optional<NodeFailure> write(@Nullable RunFolder folder, NodeResult result, @Nullable NodeFailure failure) {
        try {
            return session.timeline().step(Stage.RECORD, () -> {
                record.write(folder, result, failure);
                return Optional.empty();
            });
        } catch (NodeFailure | IOException | RuntimeException | Error e) {
            NodeFailure cause = NodeFailure.of(e);
            return Optional.of(new NodeFailure(
                    FailureCode.NOT_RECORDED,
                    Messages.text("NodeRun.cannotRecord", cause.getMessage()),
                    cause.code() == FailureCode.OWN_CODE ? null : Messages.text("NodeRun.cannotRecordHint"),
                    cause.problems()));
        }
    }
}
