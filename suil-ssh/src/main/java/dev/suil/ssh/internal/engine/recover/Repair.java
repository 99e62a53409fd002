package dev.suil.ssh.internal.engine.recover;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.warn.AffectedModules;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitWatch;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.apply.ApplyFailure;
import dev.suil.ssh.internal.engine.apply.ApplyResult;
import dev.suil.ssh.internal.engine.apply.HandlerUnits;
import dev.suil.ssh.internal.engine.apply.OperationRunner;
import dev.suil.ssh.internal.engine.apply.ServiceWatch;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.once.NodeSteps;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the services of a host working after its apply has failed. Use each instance only once. */
final class Repair {

    private final ServiceWatch watch;
    private final OperationRunner runner;
    private final Journal journal;
    private final HandlerUnits units;
    private final Blame blame;
    private final Rollback rollback;
    private final EarlierChecks checks;
    private final ApplyFailure stopped;

    private final Set<PlannedHandler> judged = new HashSet<>();

    /** The cause, with all that was done about it so far. */
    private NodeFailure failure;

    Repair(ServiceWatch watch, NodeSteps steps, ApplyResult applied, ApplyFailure stopped) {
        CheckedPlan plan = watch.plan();
        this.watch = watch;
        this.runner = watch.runner();
        this.journal = runner.journal();
        this.units = watch.units();
        this.blame = new Blame(journal, units, plan.found().node(), steps.open());
        this.rollback = new Rollback(
                watch.session(), plan, runner, blame, plan.ledgerChanges(applied.declared(), applied.desired()));
        this.checks = new EarlierChecks(watch.session(), plan, runner, applied.declared(), stopped);
        this.stopped = stopped;
        this.failure = stopped.cause();
    }

    NodeFailure run() {
        if (stopped.failedBefore() && !journal.done().isEmpty()) {
            failure = failure.and(Messages.text("Recovery.failedBefore"));
        }
        explainEarlyCheck();
        Set<String> halted = rollsBack() ? rollback.successors().keySet() : Set.of();
        List<HandlerRef> rejecting = blame.rejecting(stopped);
        watch.succeeded().stream()
                .filter(handler -> rejecting.contains(handler.handler()))
                .forEach(judged::add);
        rollback.after(stopped).forEach(this::add);
        int before = journal.handlers().size();
        try {
            @Nullable ModuleWork part = stopped.unfinished();
            if (part != null) {
                runHandlers(part, halted);
            }
            if (!runner.channel().isLost() && runner.channel().pending() == 0) {
                runner.reloadSystemd().ifPresent(this::add);
                // Otherwise, undoing the mistake in the data would restart a service whose files have never changed.
                Set<HandlerRef> vain = journal.notifiedInVain();
                vain.removeAll(watch.plan().found().probe().pending());
                runner.channel().forget(vain);
            }
            judgeServices();
        } catch (NodeFailure | TransportException | ApplyRefusedException e) {
            return failure.and(NodeFailure.of(e));
        }
        String ran = journal.handlers().stream()
                .skip(before)
                .filter(run ->
                        run.status() == ChangeStatus.DONE && run.handler().isDue(journal.done()))
                .map(run -> run.handler().handler().name())
                .collect(Collectors.joining(", "));
        return ran.isEmpty() ? failure : failure.and(Messages.text("Recovery.handlersRan", ran));
    }

    /** A check that stands after a changed file still sees the service with the old one. */
    private void explainEarlyCheck() {
        @Nullable ModuleWork part = stopped.unfinished();
        if (part != null
                && stopped.resources().stream().anyMatch(id -> journal.entry(id).isCheck())) {
            part.due(journal.done()).stream()
                    .filter(handler -> units.serves(handler.handler()))
                    .findFirst()
                    .ifPresent(handler -> failure = failure.and(Messages.text(
                            "Recovery.checkBeforeHandler", handler.handler().name())));
        }
    }

    private void runHandlers(ModuleWork part, Set<String> halted) throws NodeFailure, TransportException {
        List<HandlerRef> withheld = part.due(journal.done()).stream()
                .filter(handler -> blame.isStillDue(handler)
                        && (blame.isIncomplete(handler, part)
                                || (stopped.unreached().contains(handler.handler())
                                        && units.serves(handler.handler()))))
                .map(PlannedHandler::handler)
                .toList();
        if (!withheld.isEmpty() || blame.rejectedByCheck().stream().anyMatch(Blame::canRollBack)) {
            add(rollback.insteadOf(withheld, part, failure.hint()));
        }
        // Each handler waits for the one before, because a rollback can make it unnecessary.
        for (PlannedHandler handler : part.due(journal.done())) {
            if (!units.serves(handler.handler())) {
                judgeServices();
            }
            if (blame.isStillDue(handler)
                    && !withheld.contains(handler.handler())
                    && !stopped.unreached().contains(handler.handler())
                    && !blame.waitsFor(handler, withheld)
                    && units.units(handler.handler()).noneMatch(unit -> halted.contains(unit + ".service"))) {
                runner.run(part, handler, units)
                        .ifPresent(next -> rollBack(ApplyFailure.ofHandler(next, handler, part)));
            }
        }
    }

    /** Judges the services that run with changes of this apply, as a successful apply would have at its end. */
    private void judgeServices() throws NodeFailure, TransportException {
        if (runner.channel().isLost()
                || runner.channel().pending() > 0
                || watch.session().isInterrupted()) {
            return;
        }
        for (UnitWatch.Crash crash : watch.after(unjudged().toList())) {
            // A rollback for an earlier crash may have repaired this one too.
            if (unjudged()
                    .flatMap(handler -> units.startedBy(handler.handler()))
                    .anyMatch(crash::isStartedWith)) {
                watch.failure(List.of(crash), null).ifPresent(this::rollBack);
            }
        }
        for (Desired module : rollsBack() ? units.desired() : List.<Desired>of()) {
            List<String> serving =
                    unjudged().map(handler -> handler.handler().module()).toList();
            if (module.touched() && AffectedModules.of(blame.node(), serving).contains(module.module())) {
                checks.failure(module).ifPresent(cause -> rollBack(ApplyFailure.ofCheck(cause, module.module())));
            }
        }
        judged.addAll(watch.succeeded());
    }

    private Stream<PlannedHandler> unjudged() {
        return watch.succeeded().stream().filter(handler -> !judged.contains(handler) && handler.isDue(journal.done()));
    }

    private void rollBack(ApplyFailure next) {
        add(next.cause());
        rollback.after(next).forEach(this::add);
    }

    private void add(NodeFailure next) {
        failure = failure.and(next);
    }

    private boolean rollsBack() {
        return watch.plan().found().deployment().rollsBack();
    }

    /** Adds what stays changed. Call it when nothing more is taken back. */
    NodeFailure withWhatStays(NodeFailure whole) {
        List<String> staying = blame.staying();
        return staying.isEmpty()
                ? whole
                : whole.and(Messages.text("RollbackReport.staying", RollbackReport.names(staying)));
    }
}
