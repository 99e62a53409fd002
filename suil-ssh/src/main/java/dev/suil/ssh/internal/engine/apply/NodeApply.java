package dev.suil.ssh.internal.engine.apply;

import dev.suil.SuilException;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.Remarks.Verdict;
import dev.suil.internal.plan.effect.CronJobs;
import dev.suil.internal.plan.effect.ItemEffects;
import dev.suil.internal.plan.effect.Outlook;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.warn.AffectedModules;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.memory.RunElsewhere;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Retries;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.internal.types.packages.AptUpdateErrors;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.service.UnitWatch;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.consent.Assertions;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.consent.LaterSteps;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.engine.once.NodeSteps;
import dev.suil.ssh.internal.event.Events.Stage;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies one node's plan, checks the result, and applies what the changes have made necessary, such as a health check
 * or a setting for a user that a package has created. Use each instance only once.
 */
public final class NodeApply {
    /** How many times modules may declare their resources again. A module could keep changing its own facts. */
    private static final int DECLARATIONS = 5;

    private final NodeSession session;
    private final CheckedPlan plan;
    private final NodeSteps steps;
    private final OperationRunner runner;
    private final Journal journal;

    /** The latest declarations. They change with the facts that modules ask for by name. */
    private DeclaredNode declared;

    private List<Desired> desired;
    private int rounds;

    /** Whether the last removals have their turn. */
    private boolean cleaningUp;

    public NodeApply(NodeSession session, CheckedPlan plan, NodeSteps steps, OperationRunner runner) {
        this.session = session;
        this.plan = plan;
        this.steps = steps;
        this.runner = runner;
        this.journal = runner.journal();
        this.declared = plan.found().declared();
        this.desired = plan.planned().desired();
    }

    /** Applies until the node matches its data, something fails, or the run is interrupted. It takes nothing back. */
    public ApplyResult apply() {
        try {
            return inOrder();
        } catch (NodeFailure | TransportException | SuilException e) {
            return failed(ApplyFailure.of(e), List.of());
        } finally {
            steps.abandon(runner.channel());
        }
    }

    /** The last removals wait until everything that is declared has passed its checks. */
    private ApplyResult inOrder() throws NodeFailure, TransportException {
        NodeWork work = plan.work();
        Set<ResourceId> last = work.modules().stream()
                .filter(module -> module.module().equals(RemovalOrder.LAST))
                .flatMap(module -> module.resources().stream().map(PlannedResource::id))
                .collect(Collectors.toSet());
        Facts known = plan.planned().facts();
        Optional<String> apt = new AptForecast(plan.planned().due(), known).preparation(known);
        if (apt.isPresent()) {
            runner.channel().prepare(apt.get());
        }
        ApplyResult result = rounds(work.without(last), desired);
        if (isSuccess(result) && desired.stream().anyMatch(NodeApply::isLast)) {
            cleaningUp = true;
            List<Desired> removals = desired.stream()
                    .map(module -> module.with(isLast(module), false))
                    .toList();
            Facts facts = session.reader().again(Desired.reads(removals), runner.channel());
            result = rounds(sendable(Planner.afterApply(removals, facts)), removals);
        }
        if (isSuccess(result)) {

            steps.finished(journal.with(ChangeStatus.FAILED), runner.channel());
            return withCronJobs(result);
        }
        return result;
    }

    /** Fails the node if the apply has written a job, but has not brought its user or cron itself. */
    private ApplyResult withCronJobs(ApplyResult result) throws NodeFailure, TransportException {
        NodePlanner.Result planned = plan.planned();
        CronJobs jobs = new CronJobs(
                new Outlook<>(planned.desired(), planned.changes(), planned.facts(), session.reader()::aside),
                planned.due(),
                declared);
        Set<Fact<?, ?>> missing = jobs.readsAfterApply(session.reader().known());
        if (missing.isEmpty()) {
            return result;
        }
        ItemEffects effects = jobs.afterApply(session.reader().again(missing));
        effects.warnings().forEach(text -> session.notice(NoticeCode.NOT_IN_FORCE, text));
        if (effects.refusals().isEmpty()) {
            return result;
        }
        NodeFailure cause = new NodeFailure(
                FailureCode.CHECK_FAILED,
                effects.refusals().stream().map(Problem::toString).collect(Collectors.joining("\n")),
                Messages.text("NodeApply.idleJobHint"));
        return result(NodeResult.FAILED, result.asserts(), ApplyFailure.of(cause));
    }

    private static boolean isSuccess(ApplyResult result) {
        return result.result() == NodeResult.CHANGED || result.result() == NodeResult.UNCHANGED;
    }

    private static boolean isLast(Desired module) {
        return module.module().equals(RemovalOrder.LAST);
    }

    private NodeWork sendable(NodeWork due) {
        return session.context().settings().handlersLater() ? due.withoutHandlers() : due;
    }

    private ApplyResult rounds(NodeWork first, List<Desired> modules) throws NodeFailure, TransportException {
        NodeWork due = first;
        List<Desired> wanted = modules;
        while (!due.isEmpty()) {
            int round = rounds++;
            int before = journal.operations().size();
            Optional<ApplyFailure> failure = send(due, wanted, round == 0 && !cleaningUp);
            if (failure.isPresent()) {
                return failed(failure.get(), List.of());
            } else if (session.isInterrupted()) {
                return result(NodeResult.INTERRUPTED, plan.asserts(), null);
            } else if (journal.operations().size() == before) {
                break;
            }
            NodeWork applied = round == 0 ? plan.planned().due() : due;
            List<Desired> read = readAgain(applied, round, List.of());
            ServiceWatch watch = new ServiceWatch(session, plan, runner, new HandlerUnits(desired));
            List<UnitWatch.Crash> crashes = watch.all();
            failure = watch.failure(crashes, null);
            if (failure.isPresent()) {
                return failed(failure.get(), List.of());
            }
            // A package or a command has started these, maybe before their files were ready. The next round starts
            // them.
            List<Desired> checked = crashes.isEmpty() ? read : readAgain(applied, round, crashes);
            AfterApply check = session.timeline().step(Stage.CHECK, () -> check(checked));
            Optional<NodeFailure> unread = check.unreadable();
            if (unread.isPresent()) {
                throw unread.get();
            }
            if (!check.changedBack().isEmpty()) {
                return failed(check.failure(), check.remaining());
            }
            check.report(session);
            new LaterSteps(session, plan, journal).report(checked, check.next().modules());
            due = sendable(check.next());
            wanted = checked;
        }
        return judged();
    }

    /** A fact that cannot be read gets a second try, with the question for the reason: a host may just have booted. */
    private AfterApply check(List<Desired> modules) throws NodeFailure, TransportException {
        Set<Fact<?, ?>> ofEdits = plan.readsOfEdits(modules, journal);
        Facts facts = plan.withEdits(
                ofEdits.isEmpty() ? session.reader().known() : session.reader().again(ofEdits), modules, journal);
        NodeWork left = Planner.afterApply(modules, facts);
        Set<Fact<?, ?>> unread = new HashSet<>(Unread.of(left, facts));
        if (!unread.isEmpty()) {
            unread.addAll(AptUpdateErrors.reads(facts));
            facts = plan.withEdits(session.reader().again(unread), modules, journal);
            left = Planner.afterApply(modules, facts);
        }
        return new AfterApply(left, facts, journal);
    }

    private Optional<ApplyFailure> send(NodeWork due, List<Desired> wanted, boolean first)
            throws NodeFailure, TransportException {
        Turns turns = first
                ? Turns.ofFirstRound(due, plan, !session.context().settings().handlersLater())
                : Turns.ofPlan(due, desired);
        return session.timeline().step(Stage.APPLY, () -> {
            LateTurns late = new LateTurns(session, plan, runner, declared, desired);
            try {
                return new Applier(
                                new ServiceWatch(session, plan, runner, new HandlerUnits(wanted)), steps, late, turns)
                        .apply(due);
            } catch (ApplyRefusedException e) {
                throw NodeFailure.of(e);
            } finally {
                desired = late.desired();
            }
        });
    }

    /** Declares the modules again, and rereads the facts of those that the round affects. Returns what to check. */
    private List<Desired> readAgain(NodeWork applied, int round, List<UnitWatch.Crash> crashes)
            throws NodeFailure, TransportException {
        Set<String> changed = AffectedModules.of(declared.node(), applied);
        crashes.forEach(
                crash -> Optional.ofNullable(new HandlerUnits(desired).running().get(crash.service()))
                        .ifPresent(changed::add));
        changed.addAll(plan.found().changedCode());
        if (recursiveFolders().findAny().isPresent()) {
            // Any module can put something into such a directory.
            desired.forEach(module -> changed.add(module.module()));
        }
        changed.addAll(changedModules(journal.entries().filter(entry -> entry.round() == round)));
        session.timeline()
                .step(
                        Stage.FACTS_AGAIN,
                        () -> session.reader()
                                .again(
                                        () -> {
                                            if (round < DECLARATIONS) {
                                                changed.addAll(declareAgain());
                                            }
                                            return factsToCheck(changed);
                                        },
                                        factsToCheck(changed)));
        return toCheck(changed);
    }

    /** A directory with {@code recurse} judges by all that is known of the paths in it, so none of that may be old. */
    private Set<Fact<?, ?>> factsToCheck(Set<String> changed) {
        Set<Fact<?, ?>> facts = Desired.reads(toCheck(changed));
        recursiveFolders()
                .forEach(folder ->
                        facts.addAll(FilesSource.below(folder, session.reader().known())));
        return facts;
    }

    private Stream<String> recursiveFolders() {
        return desired.stream()
                .filter(Desired::touched)
                .flatMap(module -> module.resources().stream())
                .flatMap(item -> DirectoryResource.recursive(item.applied()).stream());
    }

    /** Anything may have needed an object that was removed, so a removal concerns every module. */
    private Set<String> changedModules(Stream<JournalEntry> entries) {
        return entries.filter(JournalEntry::isDone)
                .flatMap(entry ->
                        entry.removal().isPresent() ? desired.stream().map(Desired::module) : Stream.of(entry.module()))
                .collect(Collectors.toSet());
    }

    /** The modules that are not affected are marked as not touched. */
    private List<Desired> toCheck(Set<String> changed) {
        Set<String> affected = AffectedModules.of(declared.node(), changed);
        return desired.stream()
                .map(this::withoutCommandsThatRan)
                .map(module -> module.with(
                        module.touched() && affected.contains(module.module()) && (cleaningUp || !isLast(module)),
                        false))
                .toList();
    }

    /** A command of a job runs once in each apply if nothing shows that it has run, so the check leaves it out. */
    private Desired withoutCommandsThatRan(Desired module) {
        if (session.context().directory().run().job() == null) {
            return module;
        }
        Set<ResourceId> ran = new HashSet<>(journal.done());
        ran.addAll(journal.with(ChangeStatus.FAILED));
        return module.with(
                module.resources().stream()
                        .filter(item -> !(ran.contains(item.id())
                                && BuiltInResource.innermost(item.applied()) instanceof CommandResource command
                                && command.when().leavesNoSign()))
                        .toList(),
                module.handlers());
    }

    /** Returns the modules whose declarations have changed. */
    private List<String> declareAgain() throws NodeFailure, TransportException {
        List<List<Desired.Item>> before =
                desired.stream().map(Desired::resources).toList();
        declared = plan.found().modules().declareAgain(declared);
        Set<ResourceId> elsewhere =
                steps.settle(session.context(), declared.node(), declared.desired(), session.reader());
        desired = plan.planned().leftovers().into(RunElsewhere.in(declared.desired(), elsewhere), journal.done());
        return desired.stream()
                .filter(module -> !before.contains(module.resources()))
                .map(Desired::module)
                .toList();
    }

    /** A service may need a moment after its reload, so assertions that fail are asked again. */
    private ApplyResult judged() throws NodeFailure, TransportException {
        Assertions assertions = plan.assertions();
        Set<String> affected = AffectedModules.of(
                declared.node(),
                changedModules(journal.entries()
                        .filter(entry -> entry.round() == 0 || entry.removal().isPresent())));
        // The other modules were not read again, but the apply may have put their assertions right.
        session.reader()
                .again(
                        verdicts().stream()
                                .filter(verdict -> !(verdict.obstacles().isEmpty()
                                                && verdict.ofAccess().isEmpty())
                                        && !affected.contains(verdict.module()))
                                .flatMap(verdict -> verdict.declared().resource().reads().stream())
                                .collect(Collectors.toSet()),
                        runner.channel());
        List<Verdict> failing = assertions.failing(verdicts(), affected);
        for (int tries = 1; !failing.isEmpty() && awaitTry(tries); tries++) {
            Set<String> modules = modules(failing);
            declareAgain();
            session.reader()
                    .again(
                            Desired.reads(desired.stream()
                                    .filter(module -> modules.contains(module.module()))
                                    .toList()),
                            runner.channel());
            failing = assertions.failing(verdicts(), affected);
        }
        Assertions.Judgement judgement = assertions.afterApply(verdicts(), affected);
        @Nullable NodeFailure cause = judgement.failure();
        if (cause != null) {
            boolean before = failing.stream()
                    .allMatch(verdict -> assertions.obstaclesBefore(verdict).containsAll(verdict.obstacles()));
            return result(
                    NodeResult.FAILED,
                    judgement.remembered(),
                    new ApplyFailure(cause, List.of(), null, modules(failing), before, null, Set.of(), false));
        }
        boolean changed = !journal.done().isEmpty() || !journal.handlers().isEmpty();
        return result(changed ? NodeResult.CHANGED : NodeResult.UNCHANGED, judgement.remembered(), null);
    }

    private List<Verdict> verdicts() {
        return Remarks.verdicts(desired, session.reader().known());
    }

    private static Set<String> modules(List<Verdict> verdicts) {
        return verdicts.stream().map(Verdict::module).collect(Collectors.toSet());
    }

    /** Waits before an assertion is asked again; false if the usual tries and its retries are over. */
    private boolean awaitTry(int tries) throws TransportException {
        if (tries < Assertions.TRIES) {
            return Interruption.pause();
        }
        Retries retries = verdicts().stream()
                .filter(verdict -> !verdict.obstacles().isEmpty())
                .map(verdict -> verdict.declared().retries())
                .max(Comparator.comparingInt(Retries::times))
                .orElse(Retries.NONE);
        return tries - Assertions.TRIES < retries.times()
                && session.context().pause(retries.delay().toSeconds(), runner.channel());
    }

    private ApplyResult result(NodeResult result, Map<String, Set<String>> asserts, @Nullable ApplyFailure failure) {
        return new ApplyResult(result, declared, desired, asserts, List.of(), failure);
    }

    private ApplyResult failed(ApplyFailure failure, List<StoredRecord.Remaining> remaining) {
        return new ApplyResult(NodeResult.FAILED, declared, desired, plan.asserts(), remaining, failure);
    }
}
