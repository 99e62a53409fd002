package dev.suil.ssh.internal.engine.recover;

import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.prune.LedgerChanges;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.CustomRollback;
import dev.suil.internal.types.service.UnitWatch;
import dev.suil.internal.types.system.MountRemoval;
import dev.suil.resource.Claim;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.apply.ApplyFailure;
import dev.suil.ssh.internal.engine.apply.HandlerUnits;
import dev.suil.ssh.internal.engine.apply.OperationRunner;
import dev.suil.ssh.internal.engine.apply.ServiceWatch;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes back a change that a service rejects: restores the files that notified the service in this apply, and reloads
 * or restarts it again. After any failure, what the apply has pruned returns.
 */
record Rollback(NodeSession session, CheckedPlan plan, OperationRunner runner, Blame blame, LedgerChanges ledger) {

    /** Returns what was done about the failure, as parts of its message. */
    List<NodeFailure> after(ApplyFailure failure) {
        if (!plan.found().deployment().rollsBack()) {
            return List.of();
        }
        List<NodeFailure> done = new ArrayList<>();
        Map<Operation, List<JournalEntry>> applications = new LinkedHashMap<>();
        for (JournalEntry entry : runner.journal().restorable()) {
            if (entry.resource().declared().resource() instanceof CustomRollback own) {
                applications
                        .computeIfAbsent(own.rollback(), back -> new ArrayList<>())
                        .add(entry);
            }
        }
        applications.forEach((back, parts) -> application(back, parts, failure).ifPresent(done::add));
        // An application has freed its ports by now, so that a pruned service can have them again.
        done.addAll(0, files(failure));
        return List.copyOf(done);
    }

    private List<NodeFailure> files(ApplyFailure failure) {
        List<HandlerRef> rejecting = blame.rejecting(failure);
        List<JournalEntry> rejected = blame.rejected(rejecting);
        Optional<StepItem> forbidding = blame.forbidding(rejected);
        List<NodeFailure> done = new ArrayList<>();
        if (rejected.isEmpty()
                && !Collections.disjoint(rejecting, plan.found().probe().pending())) {
            done.add(new NodeFailure(
                    Messages.text("Rollback.earlierApply"), failure.cause().hint()));
        }
        forbidding.map(Rollback::irreversible).ifPresent(done::add);
        List<JournalEntry> pruned = forbidding.isPresent() || runner.channel().isLost() ? List.of() : blame.pruned();
        if (forbidding.isPresent() || rejected.isEmpty() && pruned.isEmpty()) {
            if (done.isEmpty()
                    && !rejecting.isEmpty()
                    && blame.changed().anyMatch(entry -> blame.notifiesAny(entry, rejecting))) {
                RollbackReport nothing = new RollbackReport(false, false);
                nothing.add(Messages.text("Rollback.noCopies"));
                done.add(nothing.failure(failure.cause().hint()));
            }
            return done;
        }
        // suil's own handlers print the log when they fail.
        @Nullable PlannedHandler handler = failure.handler();
        RollbackReport report = new RollbackReport(
                !failure.hasLog()
                        && (handler == null
                                || blame.units()
                                        .service(handler.handler())
                                        .findAny()
                                        .isEmpty()),
                !failure.failedBefore() && !rejected.isEmpty());
        // A pruned file only fits the files that its service had with it.
        List<JournalEntry> fitting = blame.rejected(pruned.stream()
                .flatMap(entry -> entry.resource().notifies().stream())
                .toList());
        try {
            RollbackScope scope = new RollbackScope(
                    runner.journal(),
                    Stream.of(rejected, pruned, fitting).flatMap(List::stream).toList(),
                    successors().keySet());
            restore(rejecting, rejecting, scope, report);
            serveAgain(scope, any -> true, report);
        } catch (NodeFailure | TransportException | ApplyRefusedException e) {
            report.failed(e);
        }
        done.add(report.failure(failure.cause().hint()));
        return done;
    }

    /**
     * Takes back the changes of {@code part} that notify {@code withheld}, because a step that these handlers need has not
     * succeeded. Their services still run with the old files.
     */
    NodeFailure insteadOf(List<HandlerRef> withheld, ModuleWork part, @Nullable String hint) {
        Set<ResourceId> ids = part.resources().stream().map(PlannedResource::id).collect(Collectors.toSet());
        List<JournalEntry> rejected = blame.rejectedByCheck();
        List<JournalEntry> changes = blame.changed()
                .filter(entry ->
                        ids.contains(entry.id()) && (blame.notifiesAny(entry, withheld) || rejected.contains(entry)))
                .toList();
        RollbackScope scope = new RollbackScope(
                runner.journal(), changes.stream().filter(Blame::canRollBack).toList(), Set.of());
        RollbackReport report = new RollbackReport(false, false);
        if (!withheld.isEmpty()) {
            report.add(Messages.text("Rollback.withheld", names(withheld)));
        }
        // A key that a check rejects rolls back with its certificate, as it would if the service had rejected it.
        Optional<String> obstacle = obstacle(withheld, changes, scope, rejected.isEmpty() ? secretPaths() : Set.of());
        obstacle.ifPresent(report::add);
        if (obstacle.isEmpty() && !scope.entries().isEmpty()) {
            try {
                restore(List.of(), withheld, scope, report);
                serveAgain(scope, earlier -> earlier.isDue(runner.journal().with(ChangeStatus.RESTORED)), report);
            } catch (NodeFailure | TransportException | ApplyRefusedException e) {
                report.failed(e);
            }
        }
        List<HandlerRef> pending = part.due(runner.journal().done()).stream()
                .map(PlannedHandler::handler)
                .filter(withheld::contains)
                .toList();
        if (!pending.isEmpty()) {
            report.add(Messages.text("Rollback.pending", names(pending)));
        }
        return report.failure(hint);
    }

    private Optional<String> obstacle(
            List<HandlerRef> withheld, List<JournalEntry> changes, RollbackScope scope, Set<String> secret) {
        if (changes.isEmpty()) {
            return Optional.empty();
        } else if (!plan.found().deployment().rollsBack() || !withheld.stream().allMatch(blame.units()::rollsBack)) {
            return Optional.of(Messages.text("Rollback.turnedOff"));
        }
        Stream<String> access = scope.entries().stream()
                .flatMap(entry -> Blame.paths(entry).stream()
                        .filter(path -> RollbackReport.decidesAccess(path)
                                || secret.contains(path) && !entry.ledger().creates(path)));
        return blame.forbidding(changes)
                .map(step -> Messages.text("Rollback.irreversible", step.id()))
                .or(() -> access.findFirst().map(path -> Messages.text("Rollback.access", path)));
    }

    private static String names(List<HandlerRef> handlers) {
        return handlers.stream().map(handler -> "'" + handler.name() + "'").collect(Collectors.joining(", "));
    }

    /** The services that must make room if what was pruned returns. */
    Map<String, Boolean> successors() {
        return blame.successors(blame.pruned(), plan.planned().facts());
    }

    /** @param serving their services are stopped if they did not run before the apply */
    private void restore(
            List<HandlerRef> rejecting, List<HandlerRef> serving, RollbackScope scope, RollbackReport report)
            throws NodeFailure, TransportException {
        Journal journal = runner.journal();
        List<JournalEntry> selected = scope.entries();
        Set<String> secret = secretPaths();
        Map<Integer, Boolean> entries = new LinkedHashMap<>();
        selected.forEach(entry -> entries.put(
                entry.number(),
                !rejecting.isEmpty() && entry.removal().isEmpty() && Collections.disjoint(Blame.paths(entry), secret)));
        List<JournalEntry> pruned =
                selected.stream().filter(entry -> entry.removal().isPresent()).toList();
        List<String> more = new ArrayList<>();
        successors().forEach((unit, disable) -> more.add(Undo.halting(unit, disable)));
        pruned.forEach(entry -> Undo.returning(entry.footprint()).forEach(more::add));
        notified(selected)
                .flatMap(handler -> notStartedBy(handler.handler()))
                .distinct()
                .forEach(service -> more.add(Undo.needing(service)));
        // Other services may have been started for these files, such as a new worker.
        Stream<HandlerRef> started =
                Stream.concat(serving.stream(), notified(selected).map(PlannedHandler::handler));
        String calls = Undo.rollback(
                entries,
                new LinkedHashSet<>(
                        rejecting.stream().flatMap(blame.units()::units).toList()),
                new LinkedHashSet<>(Stream.concat(started.flatMap(blame.units()::service), scope.removedServices())
                        .toList()),
                more);
        String summary = Messages.text("Rollback.restore");
        String output = runner.recover(
                serving.isEmpty() ? new HandlerRef(RemovalOrder.FIRST, summary) : serving.get(0),
                ApplyChannel.rollback(summary, calls),
                List.of());
        report.restored(session.safe().ofOutput(journal.restored(output)));
        Map<String, Boolean> paths = new LinkedHashMap<>();
        selected.stream()
                .filter(entry -> !journal.entry(entry.id()).isDone())
                .forEach(entry -> (Blame.paths(entry).isEmpty()
                                        && entry.removal().isEmpty()
                                ? List.of(entry.id().toString())
                                : Blame.paths(entry))
                        .forEach(path -> paths.putIfAbsent(path, entry.ledger().creates(path))));
        report.files(paths, secret);
        report.returned(pruned.stream()
                .filter(entry -> journal.entry(entry.id()).status() == ChangeStatus.RESTORED)
                .map(entry -> entry.id().name())
                .toList());
        pruned.stream()
                .map(entry -> journal.entry(entry.id()))
                .filter(JournalEntry::isDone)
                .forEach(runner::keepTracking);
        editAgain(paths.keySet(), report);
        markRestored(journal.restorable().stream()
                .filter(entry -> HandlerUnits.units(entry.footprint()).anyMatch(report::isStopped))
                .toList());
    }

    /** A file returns whole. A change that cannot roll back, such as a mount, puts its line there again. */
    private void editAgain(Set<String> restored, RollbackReport report) throws TransportException {
        for (JournalEntry entry : blame.stayingIn(restored)) {
            Resource resource = entry.removal()
                    .map(removal -> removal.removable() instanceof MountRemoval mount ? mount.absent() : removal)
                    .map(Resource.class::cast)
                    .or(() -> blame.units().desired().stream()
                            .flatMap(module -> module.resources().stream())
                            .filter(item -> item.id().equals(entry.id()))
                            .map(Desired.Item::confidential)
                            .findFirst())
                    .orElse(entry.resource().declared().resource());
            try {
                Facts facts = session.reader().again(resource.reads(), runner.channel());
                for (Operation operation :
                        BuiltInResource.workOf(resource, facts, false).operations()) {
                    runner.recover(new HandlerRef(entry.module(), operation.summary()), operation, List.of());
                }
            } catch (NodeFailure e) {
                report.failed(e);
            } catch (PlanException e) {
                report.failed(new NodeFailure(entry.id() + ": " + e.getMessage(), null));
            }
        }
    }

    /** A service whose files could not be restored keeps its pending handler, and is left alone. */
    private void serveAgain(RollbackScope scope, Predicate<PlannedHandler> needed, RollbackReport report)
            throws TransportException, ApplyRefusedException {
        List<JournalEntry> restored =
                scope.entries().stream().filter(entry -> !entry.isDone()).toList();
        List<PlannedHandler> ran = new ArrayList<>();
        for (PlannedHandler handler : notified(restored).filter(needed).toList()) {
            HandlerRef name = handler.handler();
            try {
                List<String> services = blame.units().startedBy(name).toList();
                if (services.isEmpty() || !services.stream().allMatch(report::isStopped)) {
                    runAgain(handler, notStartedBy(name).filter(report::isDown).toList());
                    ran.add(handler);
                }
            } catch (NodeFailure e) {
                report.failed(e);
            }
        }
        ServiceWatch watch = new ServiceWatch(session, plan, runner, blame.units());
        List<UnitWatch.Crash> found = watch.after(ran);
        List<UnitWatch.Crash> crashes = startFollowers(found, ran, report) ? watch.after(ran) : found;
        for (PlannedHandler handler : ran) {
            HandlerRef name = handler.handler();
            crashes.stream()
                    .filter(crash -> blame.units().startedBy(name).anyMatch(crash::isStartedWith))
                    .findFirst()
                    .ifPresentOrElse(
                            crash -> report.failed(watch.cause("handler " + name.name(), crash)),
                            () -> report.ran(name));
        }
        updatePending(restored, report);
    }

    /** The services that a handler may leave down. Only suil's own reload and restart are sure to start theirs. */
    private Stream<String> notStartedBy(HandlerRef handler) {
        return blame.units().service(handler).findAny().isPresent()
                ? Stream.empty()
                : blame.units().startedBy(handler);
    }

    /** A handler may skip a service that is down, or fail on it. So suil starts those that ran before the apply. */
    private void runAgain(PlannedHandler handler, List<String> down) throws NodeFailure, TransportException {
        HandlerRef name = handler.handler();
        boolean failed = false;
        try {
            runner.recover(name, handler.operation(), List.of(name.toString()));
        } catch (NodeFailure e) {
            if (down.isEmpty()) {
                throw e;
            }
            failed = true;
        }
        for (String service : down) {
            Operation start = BuiltInHandlers.startIfDown(service);
            runner.recover(new HandlerRef(name.module(), start.summary()), start, List.of());
        }
        if (failed) {
            runner.recover(name, handler.operation(), List.of(name.toString()));
        }
    }

    /**
     * systemd restarts a unit with the one that it requires or is a part of, but not once it has failed. Returns whether
     * there was one.
     */
    private boolean startFollowers(List<UnitWatch.Crash> crashes, List<PlannedHandler> ran, RollbackReport report)
            throws TransportException {
        List<String> own = ran.stream()
                .flatMap(handler -> blame.units().startedBy(handler.handler()))
                .toList();
        List<String> followers = crashes.stream()
                .map(crash -> own.contains(crash.service()) ? crash.partName() : crash.service())
                .filter(service -> !own.contains(service))
                .distinct()
                .toList();
        for (String service : followers) {
            HandlerRef name = new HandlerRef(ran.get(0).handler().module(), "restart " + service);
            try {
                runner.recover(name, BuiltInHandlers.find(name.name()).orElseThrow(), List.of());
            } catch (NodeFailure e) {
                report.failed(e);
            }
        }
        return !followers.isEmpty();
    }

    /** A handler such as a build, which has worked on files that are gone, must run again. The others are not needed. */
    private void updatePending(List<JournalEntry> restored, RollbackReport report)
            throws TransportException, ApplyRefusedException {
        for (HandlerRef handler : restored.stream()
                .flatMap(entry -> entry.resource().notifies().stream())
                .distinct()
                .toList()) {
            if (!blame.units().serves(handler)
                    && runner.journal().recentHandlers().stream()
                            .anyMatch(run -> run.handler().handler().equals(handler))) {
                runner.channel().makePending(handler);
                if (Desired.handler(blame.units().desired(), handler).isPresent()
                        && Desired.owner(blame.units().desired(), handler).isEmpty()
                        && blame.units().desired().stream()
                                .noneMatch(module ->
                                        module.ready() && module.module().equals(handler.module()))) {
                    report.add(Messages.text("Rollback.notAgain", handler.name()));
                }
            } else if (blame.changed()
                            .noneMatch(entry -> entry.resource().notifies().contains(handler))
                    && !plan.found().probe().pending().contains(handler)) {
                runner.channel().forget(List.of(handler));
            }
        }
    }

    private Stream<PlannedHandler> notified(List<JournalEntry> entries) {
        return blame.served().stream()
                .filter(handler ->
                        entries.stream().anyMatch(entry -> blame.notifiesAny(entry, List.of(handler.handler()))));
    }

    /** Rolls back the parts of a resource that has its own way to do so, such as an application of containers. */
    private Optional<NodeFailure> application(Operation back, List<JournalEntry> parts, ApplyFailure failure) {
        if (parts.stream()
                .noneMatch(part -> failure.resources().contains(part.id())
                        || part.isDone() && blame.isChecked(part.module(), failure))) {
            return Optional.empty();
        }
        JournalEntry last = parts.get(parts.size() - 1);
        Optional<StepItem> forbidding = blame.forbidding(
                last.module(),
                parts.stream()
                        .flatMap(part -> HandlerUnits.units(part.footprint()))
                        .toList());
        if (forbidding.isPresent()) {
            return forbidding.map(Rollback::irreversible);
        }
        RollbackReport report = new RollbackReport(false, !failure.failedBefore());
        try {
            String output = runner.recover(new HandlerRef(last.module(), back.summary()), back, List.of());
            if (report.application(last.id(), session.safe().ofOutput(output))) {
                markRestored(parts);
            }
        } catch (NodeFailure | TransportException e) {
            report.failed(e);
        }
        return report.isEmpty()
                ? Optional.empty()
                : Optional.of(report.failure(failure.cause().hint()));
    }

    /** For changes that the host has taken back without its copies. A part of them can stay, such as a volume. */
    private void markRestored(List<JournalEntry> entries) {
        entries.forEach(entry -> runner.observe(entry, ChangeStatus.RESTORED, ledger));
    }

    private static NodeFailure irreversible(StepItem step) {
        return new NodeFailure(
                Messages.text("Rollback.irreversible", step.id()), Messages.text("Rollback.irreversibleHint"));
    }

    /** The paths in which any resource has a secret. */
    private Set<String> secretPaths() {
        return blame.units().desired().stream()
                .flatMap(module -> module.resources().stream())
                .filter(Desired.Item::hasSecret)
                .flatMap(item -> item.declared().resource().footprint().claims().stream())
                .map(Claim::name)
                .collect(Collectors.toSet());
    }
}
