package dev.suil.ssh.internal.engine.consent;

import dev.suil.SuilException;
import dev.suil.internal.host.SimulatedHost;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.show.ShownPlan;
import dev.suil.internal.plan.warn.PlanWarnings;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.state.memory.StateSize;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.Need;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.inspect.ExpectedFacts;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.engine.once.NodeSteps;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.Stage;
import dev.suil.ssh.internal.records.LeftoverCache;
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
        session.safe().maskNames(found.declared().desired());
        NodePlanner planner = new NodePlanner(found.scope(), found.declared());
        NodePlanner.Result planned = session.timeline().step(Stage.QUEUE, () -> ask(planner, found));
        new LeftoverCache(context.source().state(), context.facts().nameOf(session.name()))
                .write(new LeftoverCache.Expected(planned.leftovers().expected(), planned.dependencies()));
        NodeWork work = !context.settings().handlersLater()
                ? planned.plan()
                : (planned.due().resources().isEmpty() ? planned.due() : planned.plan()).withoutHandlers();
        boolean afterPending = found.probe().memory().after()
                && ResolvedRun.of(context.directory()).after(found.node()).isPresent();
        ShownPlan reported = ShownPlan.of(
                session.safe(),
                found.scope(),
                found.declared(),
                planned,
                planned.plan(),
                context.showsAllDiffs(),
                context.settings().handlersLater());
        session.warn(PlanWarnings.of(found.scope(), found.node(), planned, work));
        context.settings().pruneAnyway().stream()
                .filter(pattern -> work.leftovers().stream().noneMatch(leftover -> leftover.matches(pattern)))
                .forEach(pattern ->
                        session.notice(NoticeCode.WORKSPACE, Messages.text("Planning.overrulesNothing", pattern)));
        PlanReview review = new PlanReview(session, found.node());
        new PlanReporter(review.context(), session.name())
                .report(found, planned, reported, !work.isEmpty(), afterPending);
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
                new Consent(session, found, planned).check();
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
            return planner.plan(elsewhere, found.build()::toPlan, session.reader()::answer, session.reader()::aside);
        } catch (FactException e) {
            throw new NodeFailure(
                    FailureCode.UNREADABLE, String.valueOf(e.getMessage()), Messages.text("FactReader.cannotReadHint"));
        }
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
                    session.report(new Events.ResourceFails(session.name(), problem.place(), problem.message())));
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
        Need state = ExpectedFacts.STATE;
        if (!work.isEmpty() && !context.applies() && !state.isMet(planned.facts(), Set.of())) {
            throw new NodeFailure(
                    FailureCode.WOULD_FAIL,
                    Messages.text("Planning.lockedState", state.message(planned.facts())),
                    Messages.text("Reason.fixCause"));
        }
    }
}
