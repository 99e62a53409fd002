package dev.suil.ssh.internal.engine.apply;

import dev.suil.SuilException;
import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.plan.OpenSecrets;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.prune.LedgerChanges;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.ledger.LedgerChange;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.resource.Backup;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.consent.LaterSteps;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.engine.once.NodeSteps;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies one round of a node's plan, in order, up to the first failure. If earlier operations may have changed a
 * resource's facts, it is read and planned again at its turn. Use each instance only once.
 */
final class Applier {
    private final NodeSession session;
    private final OperationRunner runner;
    private final Journal journal;
    private final NodeSteps steps;
    private final HandlerUnits units;
    private final ServiceWatch watch;
    private final LateTurns late;
    private final Turns turns;
    private final LaterSteps laterSteps;
    private final CheckedPlan checked;
    private LedgerChanges ledger;

    /** The resources that wait for their turn and whose plan still holds, each with the facts that it rests on. */
    private final Map<ResourceId, Set<Fact<?, ?>>> settled = new HashMap<>();

    /** The parts whose reboots wait until the ordinary login can confirm the apply. */
    private final List<ModuleWork> postponed = new ArrayList<>();

    /** The starts that have failed once, and were moved behind the changes that may repair their service. */
    private final Set<ResourceId> secondStarts = new HashSet<>();

    Applier(ServiceWatch watch, NodeSteps steps, LateTurns late, Turns turns) {
        this.session = watch.session();
        this.runner = watch.runner();
        this.journal = runner.journal();
        this.steps = steps;
        this.units = watch.units();
        this.watch = watch;
        this.late = late;
        this.turns = turns;
        this.checked = watch.plan();
        this.laterSteps = new LaterSteps(session, checked, journal);
        this.ledger = late.ledger();
    }

    /** @throws NodeFailure if the host cannot be reached any more */
    Optional<ApplyFailure> apply(NodeWork plan) throws TransportException, ApplyRefusedException, NodeFailure {
        journal.planned(plan);
        plan.resources().stream()
                .filter(resource -> !resource.undecided())
                .forEach(resource -> settled.put(resource.id(), resource.reads()));
        // Without these facts, the host only does not know who created an object.
        session.reader().tryAgain(ledger.moreReads(plan.resources().stream()), runner.channel());
        runner.confirmation().protect(runner.channel());
        runner.channel().forget(plan.forgotten());
        steps.starting(runner.channel());
        while (!turns.isOver()) {
            Optional<ApplyFailure> failure = resources();
            ModuleWork module = turns.current();
            Set<HandlerRef> unreached = turns.deferred(failure.isEmpty());
            if (failure.isEmpty() && !session.isInterrupted()) {
                failure = handlers(late.into(module));
            }
            if (failure.isEmpty()) {
                failure = reloadSystemd(module);
            }
            failure = failure.map(cause -> cause.in(late.into(turns.withDeferred()), unreached));
            if (session.isInterrupted()) {
                return failure;
            } else if (failure.isEmpty()) {
                turns.advance();
                continue;
            }
            Optional<List<ModuleWork>> reordered = withSecondStart(
                    failure.get(), turns.rest().stream().map(late::into).toList());
            if (reordered.isEmpty()) {
                return failure;
            }
            turns.reorder(reordered.get());
        }
        for (ModuleWork module : postponed) {
            rebootAndCheck(module);
        }
        return Optional.empty();
    }

    /** The rest of the plan in a new order, if a later change may repair the service whose absence caused the failure. */
    private Optional<List<ModuleWork>> withSecondStart(ApplyFailure failure, List<ModuleWork> parts)
            throws TransportException, NodeFailure {
        for (SecondStart second : SecondStart.after(failure, parts, journal, units)) {
            PlannedResource start = second.start().resource();
            if (!secondStarts.contains(start.id()) && isDown(start)) {
                secondStarts.add(start.id());
                session.notice(
                        NoticeCode.RETRY,
                        Messages.text(
                                "Applier.secondStart",
                                second.service(),
                                second.repair().id()));
                failure.resources().forEach(id -> journal.set(id, ChangeStatus.PLANNED));
                Optional.ofNullable(failure.handler()).ifPresent(journal::postponed);
                settled.clear();
                runner.channel().resume();
                return Optional.of(second.reorder(parts));
            }
        }
        return Optional.empty();
    }

    private boolean isDown(PlannedResource start) throws TransportException, NodeFailure {
        return BuiltInResource.workOf(
                        start.declared().resource(), session.reader().again(start.reads(), runner.channel()), false)
                .changes(StepChange.Aspect.ACTIVITY);
    }

    /** Watches the services of the earlier handlers that {@code related} selects, before a step after which they cannot roll back. */
    private Optional<ApplyFailure> watchFirst(ModuleWork module, Predicate<PlannedHandler> related)
            throws TransportException, NodeFailure {
        return watch.failure(
                watch.after(watch.succeeded().stream().filter(related).toList()), module);
    }

    private static boolean removes(PlannedResource resource) {
        return resource.declared().resource().footprint().claims().stream()
                .anyMatch(claim -> claim.removal().equals(Removal.CLEARED) && claim.backup() != Backup.NOTHING);
    }

    private Optional<ApplyFailure> resources() throws TransportException, NodeFailure {
        ModuleWork module = turns.current();
        Deque<PlannedResource> left = turns.queue();
        while (!session.isInterrupted()
                && (!left.isEmpty() || handlersAreDue() && left.addAll(turns.beforeHandlers()))) {
            List<PlannedResource> next = next(left);
            if (next.isEmpty()) {
                continue;
            }
            Optional<ApplyFailure> unread =
                    next.stream().anyMatch(SystemdReload::controlsUnit) ? reloadSystemd(module) : Optional.empty();
            if (unread.isPresent()) {
                return unread;
            } else if (isSettled(next.get(0))) {
                Optional<ApplyFailure> crash = next.stream().anyMatch(Applier::removes)
                        ? watchFirst(
                                module, earlier -> earlier.handler().module().equals(module.module()))
                        : Optional.empty();
                if (crash.isPresent()) {
                    return crash;
                }
                Optional<NodeFailure> failure =
                        change(journal.entry(next.get(0).id()).module(), next);
                if (failure.isPresent()) {
                    return Optional.of(blame(failure.get(), next, module));
                }
                new ArrayDeque<>(turns.after(next, left)).descendingIterator().forEachRemaining(left::addFirst);
                if (runner.replans().takeDue()) {
                    runner.channel().resume();
                    new ArrayDeque<>(next).descendingIterator().forEachRemaining(resource -> {
                        if (journal.entry(resource.id()).status() == ChangeStatus.PLANNED) {
                            left.addFirst(resource);
                        }
                    });
                }
            } else {
                try {
                    new ArrayDeque<>(
                                    late.waits(module.module(), next.get(0))
                                            ? planLate(module.module(), next.get(0))
                                            : planAgain(next, left))
                            .descendingIterator()
                            .forEachRemaining(left::addFirst);
                } catch (NodeFailure | SuilException e) {
                    return Optional.of(ApplyFailure.ofResources(NodeFailure.of(e), List.of(), false, module));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<ApplyFailure> reloadSystemd(ModuleWork module) throws TransportException {
        return runner.reloadSystemd().map(cause -> ApplyFailure.ofResources(cause, List.of(), false, module));
    }

    private boolean handlersAreDue() {
        return !turns.withDeferred().due(journal.doneInThisRound()).isEmpty();
    }

    /** Takes the next resources that can be changed together, or read again together. It drops needless looks. */
    private List<PlannedResource> next(Deque<PlannedResource> left) {
        List<PlannedResource> next = new ArrayList<>();
        Set<Fact<?, ?>> unsettled = new HashSet<>();
        while (!left.isEmpty()) {
            PlannedResource resource = left.element();
            if (Turns.isLook(resource) && !turns.isUnsettled(resource, unsettled, this::handlersAreDue)) {
                left.remove();
                continue;
            } else if (!next.isEmpty() && resource.with() == null && !joins(resource, next, unsettled)) {
                break;
            }
            unsettled.addAll(resource.unsettles());
            next.add(left.remove());
        }
        return next;
    }

    private boolean joins(PlannedResource resource, List<PlannedResource> group, Set<Fact<?, ?>> unsettled) {
        PlannedResource first = group.get(0);
        PlannedResource last = group.get(group.size() - 1);
        if (isSettled(resource) != isSettled(first)
                || goesAlone(resource)
                || goesAlone(first)
                || !turns.moduleOf(resource).equals(turns.moduleOf(first))
                || !Collections.disjoint(unsettled, resource.reads())
                || turns.reopens(last)) {
            return false;
        } else if (!isSettled(first)) {
            // What follows a check may be readable only once it holds.
            return !Turns.isLook(last)
                    || !last.declared().resource().footprint().claims().isEmpty();
        }
        return !(SystemdReload.controlsUnit(resource) && group.stream().anyMatch(SystemdReload::mayChangeFiles))
                && ledger.readsAtItsTurn(resource).isEmpty()
                && !ledger.isUnpredictable(last);
    }

    private boolean isSettled(PlannedResource resource) {
        return !Turns.isLook(resource) && settled.containsKey(resource.id());
    }

    private boolean goesAlone(PlannedResource resource) {
        return secondStarts.contains(resource.id()) || LateItem.waits(resource);
    }

    private List<PlannedResource> planLate(String module, PlannedResource resource)
            throws TransportException, NodeFailure {
        List<PlannedResource> planned = late.plan(module, resource);
        ledger = late.ledger();
        settled.clear(); // the later plans have assumed another result
        planned.forEach(one -> settled.put(one.id(), one.reads()));
        laterSteps.decided(current(), module, planned, List.of());
        return planned;
    }

    /** Reads the resources again, and returns the plans of those that differ. */
    private List<PlannedResource> planAgain(List<PlannedResource> resources, Deque<PlannedResource> left)
            throws TransportException, NodeFailure {
        Set<Fact<?, ?>> asked = new LinkedHashSet<>();
        resources.forEach(resource -> asked.addAll(resource.reads()));
        turns.reading(resources);
        List<Desired> desired = current();
        Set<ResourceId> ids = ids(resources.stream());
        // A package may have brought an open file, or a closed folder for it.
        asked.addAll(OpenSecrets.folders(
                desired.stream().flatMap(module -> module.resources().stream()).filter(item -> ids.contains(item.id())),
                session.reader().known()));
        Facts facts = checked.withEdits(session.reader().again(asked, runner.channel()), desired, journal);
        Set<ResourceId> looks = ids(resources.stream().filter(Turns::isLook));
        NodeWork again = Planner.again(desired, facts, ids);
        if (!again.problems().isEmpty() || !Collections.disjoint(looks, ids(again.resources().stream()))) {
            Set<ResourceId> waiting = ids(resources.stream()
                    .filter(one -> looks.contains(one.id())
                            && !(turns.isFixed(one) && Unread.of(one, facts).isEmpty())));
            if (ids.removeAll(waiting)) {
                turns.stopLooking(left);
                again = Planner.again(desired, facts, ids);
            }
        }
        List<PlannedResource> steps = again.orThrow().resources();
        for (PlannedResource step : steps) {
            if (looks.contains(step.id())) {
                found(step, desired);
            }
            settled.put(step.id(), step.reads());
            ids.remove(step.id());
        }
        laterSteps.decided(
                desired,
                turns.moduleOf(resources.get(0)),
                steps.stream().filter(step -> !looks.contains(step.id())).toList(),
                turns.rest().stream().flatMap(part -> part.handlers().stream()).toList());
        ids.stream().filter(id -> !looks.contains(id)).forEach(id -> journal.set(id, ChangeStatus.SKIPPED));
        return steps;
    }

    private static Set<ResourceId> ids(Stream<PlannedResource> resources) {
        return resources.map(PlannedResource::id).collect(Collectors.toCollection(HashSet::new));
    }

    /** Makes a step of the apply from what a look has found. */
    private void found(PlannedResource step, List<Desired> desired) throws TransportException {
        Set<HandlerRef> announced = turns.handlers();
        turns.found(step);
        laterSteps.report(
                desired,
                List.of(new ModuleWork(
                        turns.moduleOf(step),
                        List.of(step),
                        turns.rest().stream()
                                .flatMap(part -> part.handlers().stream())
                                .filter(handler -> !announced.contains(handler.handler()))
                                .toList())));
        journal.planned(turns.moduleOf(step), List.of(step));
        session.reader().tryAgain(ledger.moreReads(Stream.of(step)), runner.channel());
    }

    /** The declarations of this round, with its late items. */
    private List<Desired> current() {
        Map<String, Desired> latest =
                late.desired().stream().collect(Collectors.toMap(Desired::module, module -> module));
        return units.desired().stream()
                .map(module -> latest.getOrDefault(module.module(), module).with(module.touched(), module.force()))
                .toList();
    }

    private Optional<NodeFailure> change(String module, List<PlannedResource> resources)
            throws TransportException, NodeFailure {
        steps.sending(resources.stream().map(PlannedResource::id).toList(), runner.channel());
        Set<Fact<?, ?>> asked = new LinkedHashSet<>();
        resources.forEach(resource -> asked.addAll(ledger.readsAtItsTurn(resource)));
        session.reader().again(asked, runner.channel());
        ledger.expected(resources, session.reader().known())
                .forEach((id, meaning) -> journal.set(id, ChangeStatus.PLANNED, meaning));
        Optional<NodeFailure> failure = runner.change(module, resources);
        Set<Fact<?, ?>> unsettled = new HashSet<>();
        for (PlannedResource resource : resources) {
            observe(resource);
            unsettled.addAll(resource.unsettles());
            settled.remove(resource.id());
        }
        settled.values().removeIf(reads -> !Collections.disjoint(unsettled, reads));
        late.changed(resources);
        steps.passed(journal.done()::contains, runner.channel());
        return failure;
    }

    /** Asks the host what a change has left, if the plan cannot tell. One operation on files happens whole or not at all. */
    private void observe(PlannedResource resource) {
        JournalEntry entry = journal.entry(resource.id());
        // A change that is still "sent" was interrupted between two of its operations.
        boolean failed = entry.status() == ChangeStatus.FAILED || entry.status() == ChangeStatus.SENT;
        if (failed
                && resource.operations().size() <= 1
                && !Undo.files(entry.footprint()).isEmpty()) {
            journal.set(entry.id(), ChangeStatus.FAILED, LedgerChange.NONE);
        } else if (failed || entry.isDone() && ledger.isUnpredictable(resource)) {
            runner.observe(entry, failed ? ChangeStatus.FAILED : ChangeStatus.DONE, ledger);
        }
    }

    /** A resource without a footprint is a check. If it is in the first plan, it failed before the apply too. */
    private ApplyFailure blame(NodeFailure cause, List<PlannedResource> resources, ModuleWork module) {
        List<JournalEntry> failed = resources.stream()
                .filter(resource -> !resource.declared().optional())
                .map(resource -> journal.entry(resource.id()))
                .filter(entry -> entry.status() == ChangeStatus.FAILED)
                .toList();
        boolean before = !failed.isEmpty()
                && failed.stream()
                        .allMatch(entry -> entry.isCheck()
                                && entry.round() == 0
                                && checked.work().resources().contains(entry.resource())
                                && !entry.resource().changes().isEmpty());
        return ApplyFailure.ofResources(
                cause, failed.stream().map(JournalEntry::id).toList(), before, module);
    }

    /** Runs the handlers that the changed resources have notified. Those that do not run stay pending. */
    private Optional<ApplyFailure> handlers(ModuleWork module)
            throws TransportException, ApplyRefusedException, NodeFailure {
        Set<ResourceId> done = journal.doneInThisRound();
        Set<ResourceId> givenUp = new HashSet<>(journal.with(ChangeStatus.FAILED));
        givenUp.addAll(runner.replans().resources());
        runner.channel()
                .forget(module.handlers().stream()
                        .filter(handler -> !handler.isDue(done) && !Collections.disjoint(handler.notifiedBy(), givenUp))
                        .map(PlannedHandler::handler)
                        .toList());
        List<PlannedHandler> due = module.due(done);
        for (PlannedHandler planned : due) {
            settled.clear();
            turns.handlerRuns();
            PlannedHandler handler;
            try {
                handler = late.handler(planned);
            } catch (SuilException e) {
                return Optional.of(ApplyFailure.of(e));
            }
            // Such a handler may delete the old release, or announce the new one.
            Optional<ApplyFailure> crash = units.serves(handler.handler())
                    ? Optional.empty()
                    : watchFirst(
                            module,
                            earlier -> isReboot(handler)
                                    || handler.pending()
                                    || !Collections.disjoint(earlier.notifiedBy(), handler.notifiedBy()));
            if (crash.isPresent()) {
                return crash;
            }
            Set<String> running = watch.beforeSignal(handler);
            Optional<NodeFailure> failure =
                    units.isOrdinary(handler) ? runner.run(module, handler, units) : Optional.empty();
            if (failure.isPresent()) {
                return Optional.of(ApplyFailure.ofHandler(failure.get(), handler, module));
            }
            crash = watch.afterSignal(handler, running, module);
            if (crash.isPresent()) {
                return crash;
            }
        }
        if (due.stream().anyMatch(Applier::isReboot)
                && !session.isInterrupted()
                && runner.confirmation().isTooEarly(runner.channel())) {
            postponed.add(module);
            session.notice(NoticeCode.PENDING, Messages.text("Applier.rebootWaits"));
        } else {
            rebootAndCheck(module);
        }
        return Optional.empty();
    }

    private void rebootAndCheck(ModuleWork module) throws TransportException, ApplyRefusedException, NodeFailure {
        List<PlannedHandler> due = module.due(journal.doneInThisRound());
        List<PlannedHandler> checks = due.stream()
                .filter(handler -> Desired.isCheck(units.desired(), handler.handler()))
                .toList();
        Optional<PlannedHandler> reboot = due.stream().filter(Applier::isReboot).reduce((first, last) -> last);
        if (reboot.isPresent() && !session.isInterrupted()) {
            // Confirm before rebooting. Afterwards, suil has to log in again anyway.
            runner.confirmation().confirm(runner.channel());
            journal.confirmed();
            try {
                runner.reboot(module.module(), reboot.get());
            } catch (NodeFailure e) {
                if (!checks.isEmpty()) {
                    session.context().stop(); // the new system may lock suil out of the next host too
                }
                throw e;
            }
        }
        for (PlannedHandler check : checks) {
            Optional<NodeFailure> failure = runner.run(module, check, units);
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }

    private static boolean isReboot(PlannedHandler handler) {
        return handler.handler().name().equals(BuiltInHandlers.REBOOT);
    }
}
