package dev.suil.ssh.internal.node.plan;

import dev.suil.SuilException;
import dev.suil.internal.host.SimulatedHost;
import dev.suil.internal.plan.HandlerOrder;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.pitfall.Outlook;
import dev.suil.internal.plan.pitfall.Pitfalls;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.state.memory.StateSize;
import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.Step;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.node.NodeFailure;
import dev.suil.ssh.internal.node.NodeSession;
import dev.suil.ssh.internal.node.RunContext;
import dev.suil.ssh.internal.node.inspect.CronUsers;
import dev.suil.ssh.internal.node.inspect.HostObstacles;
import dev.suil.ssh.internal.node.inspect.Inspection;
import dev.suil.ssh.internal.node.once.NodeSteps;
import dev.suil.ssh.internal.record.LeftoverCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gets a node's plan from the planner, reports it, and checks everything that can refuse it before the first change. */
public final class Planning {
    private final NodeSession session;
    private final RunContext context;
    private final NodeSteps steps;

    public Planning(NodeSession session, NodeSteps steps) {
        this.session = session;
        this.context = session.context();
        this.steps = steps;
    }

    public CheckedPlan plan(Inspection found) throws NodeFailure, TransportException {
        session.safe()
                .maskNames(found.declared().desired().stream()
                        .flatMap(module -> module.resources().stream())
                        .map(item -> item.id().name()));
        NodePlanner planner = new NodePlanner(found.scope(), found.declared());
        NodePlanner.Result planned = session.timeline().step(Step.QUEUE, () -> ask(planner, found));
        // The name of a leftover starts with its type.
        session.safe()
                .maskNames(planned.plan().leftovers().stream()
                        .map(one -> one.name().substring(one.name().indexOf(' ') + 1)));
        new LeftoverCache(context.source().state(), context.facts().nameOf(session.name()))
                .write(new LeftoverCache.Expected(planned.leftovers().expected(), planned.dependencies()));
        NodeWork work = !context.settings().handlersLater()
                ? planned.plan()
                : (planned.due().resources().isEmpty() ? planned.due() : planned.plan()).withoutHandlers();
        boolean afterPending = found.probe().memory().after()
                && ResolvedRun.of(context.directory()).after(found.node()).isPresent();
        warn(found, planned, work);
        warnOfPitfalls(found, planned, work);
        Consent consent = new Consent(session, found, planned);
        PlanReview review = new PlanReview(session, found.node());
        PlanReporter.Reported reported = new PlanReporter(
                        review.context(),
                        new ShownChanges(
                                context,
                                session.safe(),
                                found.probe().memory().secrets(),
                                planned.desired(),
                                planned.plan(),
                                planned.due(),
                                planned.facts(),
                                found.probe().ledger()))
                .report(found, planned, consent.risks(), !work.isEmpty(), afterPending);
        Assertions assertions = new Assertions(session, found, planned);
        Assertions.Judgement judged;
        try {
            review.check(
                    planned,
                    found.probe(),
                    !work.isEmpty() || afterPending,
                    !work.problems().isEmpty());
            refuse(found, planned, work);
            if (!work.isEmpty()) {
                consent.check();
            }
            judged = work.isEmpty() || !context.applies() ? assertions.withoutApply() : assertions.beforeApply();
        } catch (NodeFailure | SuilException e) {
            judged = new Assertions.Judgement(found.probe().memory().asserts(), NodeFailure.of(e));
        }
        return new CheckedPlan(
                found,
                planner,
                planned,
                work,
                reported,
                assertions,
                judged.remembered(),
                afterPending,
                judged.failure());
    }

    private NodePlanner.Result ask(NodePlanner planner, Inspection found) throws NodeFailure, TransportException {
        Set<ResourceId> elsewhere =
                steps.settle(context, found.node(), found.declared().desired(), session.reader());
        try {
            return planner.plan(elsewhere, found.build()::toPlan, session.reader()::answer);
        } catch (FactException e) {
            throw new NodeFailure(
                    FailureCode.UNREADABLE, String.valueOf(e.getMessage()), Messages.text("FactReader.cannotReadHint"));
        }
    }

    private void warn(Inspection found, NodePlanner.Result planned, NodeWork work) {
        new HandlerOrder(planned.desired())
                .warnings()
                .forEach(warning -> session.notice(NoticeCode.WORKSPACE, warning.toString()));
        HostObstacles.warnings(planned.desired(), planned.facts())
                .forEach(text -> session.notice(NoticeCode.NOT_IN_FORCE, text));
        new CronUsers(session, planned).warnInPlan();
        HostObstacles.nullFacts(planned.desired(), work, planned.facts())
                .forEach(text -> session.notice(NoticeCode.NULL_FACT, text));
        work.notes().forEach(text -> session.notice(NoticeCode.MAY_FAIL, text));
        context.settings().pruneAnyway().stream()
                .filter(pattern -> work.leftovers().stream()
                        .noneMatch(leftover -> PlanReporter.shown(leftover).matches(pattern)))
                .forEach(pattern ->
                        session.notice(NoticeCode.WORKSPACE, Messages.text("Planning.overrulesNothing", pattern)));
    }

    private void warnOfPitfalls(Inspection found, NodePlanner.Result planned, NodeWork work) throws TransportException {
        Pitfalls<TransportException> pitfalls = new Pitfalls<>(
                planned.desired(), new Outlook<>(planned.changes(), planned.facts(), session.reader()::aside));
        pitfalls.misleading().forEach(text -> session.notice(NoticeCode.NOT_IN_FORCE, text));
        pitfalls.failing().forEach(text -> session.notice(NoticeCode.MAY_FAIL, text));
        context.declarer().touched(found.node()).stream()
                .filter(module -> !work.problems().isEmpty()
                        || work.modules().stream()
                                .anyMatch(part -> part.module().equals(module.name()) && !part.isEmpty()))
                .flatMap(module -> module.planWarnings().stream())
                .forEach(warning -> session.notice(NoticeCode.WORKSPACE, warning.toString()));
    }

    private void refuse(Inspection found, NodePlanner.Result planned, NodeWork work) throws NodeFailure {
        if (!work.isEmpty()) {
            SuilException.throwIfAny(planned.narrowed());
        }
        Optional<String> tooLarge = StateSize.refusal(found.probe().ledger(), planned.desired());
        if (tooLarge.isPresent()) {
            throw new NodeFailure(FailureCode.WOULD_FAIL, tooLarge.get(), Messages.text("Planning.stateSizeHint"));
        }
        List<Problem> problems = new ArrayList<>(work.problems());
        SimulatedHost simulated = found.probe().machine().simulated();
        if (simulated != null && context.applies()) {
            for (Problem outside : simulated.outside(work, Removing::typeOf)) {
                if (simulated.refuses()) {
                    problems.add(outside);
                } else {
                    System.getLogger(SimulatedHost.class.getName())
                            .log(System.Logger.Level.WARNING, session.safe().of(outside.toString()));
                }
            }
        }
        if (!problems.isEmpty()) {
            problems.forEach(problem ->
                    session.report(new RunEvent.ResourceFails(session.name(), problem.place(), problem.message())));
            throw new NodeFailure(
                    FailureCode.WOULD_FAIL,
                    Messages.text(
                            "NodeRun.wouldFail",
                            problems.size() == 1 ? "1 resource" : problems.size() + " resources",
                            context.applies() ? Messages.text("NodeRun.nothingChanged") : "",
                            problems.stream().map(problem -> "  " + problem).collect(Collectors.joining("\n"))),
                    null,
                    problems);
        }
        if (!work.isEmpty() && !context.applies()) {
            HostObstacles.refuseLockedState(planned.facts());
        }
    }
}
