package dev.suil.ssh.internal.node.plan;

import dev.suil.Node;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.node.RollbackPrechecks;
import dev.suil.internal.plan.review.PlanDigests;
import dev.suil.internal.plan.review.ScriptDigests;
import dev.suil.internal.state.memory.Probe;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Wording;
import dev.suil.internal.types.base.RunAs;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.node.NodeFailure;
import dev.suil.ssh.internal.node.NodeSession;
import dev.suil.ssh.internal.node.RunContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a node's planned changes with the reviewed plan. */
final class PlanReview {

    private static final int SHOWN = 5;

    private final RunContext context;
    private final Node node;
    private final NodeSession session;
    private final List<RunEvent> reported = new ArrayList<>();

    PlanReview(NodeSession session, Node node) {
        this.session = session;
        this.context = session.context();
        this.node = node;
    }

    /** The context for reporting the changes. It also collects them for {@link #check}. */
    RunContext context() {
        if (context.settings().plan() == null) {
            return context;
        }
        return context.with(event -> {
            reported.add(session.safe().all(event)); // the reviewed plan has no secrets either
            context.listener().on(event);
        });
    }

    /**
     * Compares the changes. Call this after all of them have been reported.
     *
     * @param hasWork whether there is a change, a handler or a command to run
     * @throws NodeFailure if they differ from the reviewed plan
     */
    void check(NodePlanner.Result planned, Probe probe, boolean hasWork) throws NodeFailure, TransportException {
        @Nullable SavedPlan plan = context.settings().plan();
        if (plan == null && !context.settings().dryRun()) {
            return;
        }
        Map<String, String> current =
                hasWork ? PlanDigests.of(planned.plan(), planned.desired(), planned.facts()) : Map.of();
        context()
                .listener()
                .on(new RunEvent.NodePlanned(
                        node.name(), current, session.link().address()));
        if (plan == null) {
            return;
        } else if (!hasWork) {
            requireReached(plan, planned);
            return;
        }
        PlannedNode shown = PlannedNode.of(node.name(), node.phase(), "", null, reported);
        PlannedNode now = OlderPlan.withoutReloads(shown, shown, false);
        Optional<PlannedNode> expected = plan.node(node.name())
                .map(saved -> OlderPlan.withoutReloads(saved, now, OlderPlan.is(plan)))
                .map(saved -> saved.differences(now).isEmpty() ? saved : new PlanWording(plan).translate(saved, now));
        Optional<UnfinishedPlan> unfinished =
                expected.isEmpty() || expected.get().differences(now).isEmpty()
                        ? Optional.empty()
                        : UnfinishedPlan.read(session, probe.memory().after());
        List<String> differences = expected.map(whole ->
                        unfinished.map(part -> part.rest(whole, now, planned)).orElse(whole))
                .map(reviewed -> reviewed.differences(
                        OlderPlan.is(plan)
                                ? older(plan, planned, probe.pending())
                                        .asSaved(now, reviewed, risk -> isNew(risk, planned.due()))
                                : "0.3.0".equals(plan.suil()) ? OlderPlan.withRemovalsAsSaved(now, reviewed) : now))
                .orElse(List.of(Messages.text("PlanReview.nodeNotInPlan")));
        if (!differences.isEmpty()) {
            int more = differences.size() - SHOWN;
            String hint = Messages.text("PlanReview.newPlanHint");
            throw new NodeFailure(
                    FailureCode.PLAN_DIFFERS,
                    Messages.text(
                            "PlanReview.nodeNoLongerMatches",
                            String.join("; ", differences.subList(0, Math.min(SHOWN, differences.size()))),
                            more > 0 ? Messages.text("PlanReview.more", more) : ""),
                    StoredFormat.VERSION.equals(plan.suil())
                            ? hint
                            : Messages.text("PlanReview.otherVersionHint", hint));
        }
        unfinished.ifPresent(
                part -> session.notice(NoticeCode.RETRY, Messages.text("PlanReview.resumes", part.time())));
    }

    /** A host has nothing to do if it is as the plan wants it, but also if this checkout lacks the plan's changes. */
    private void requireReached(SavedPlan plan, NodePlanner.Result planned) throws NodeFailure, TransportException {
        Map<String, Resource> declared = new HashMap<>();
        planned.desired()
                .forEach(module -> module.resources()
                        .forEach(item -> declared.putIfAbsent(
                                item.id().toString(), item.declared().resource())));
        List<String> lacking = plan.node(node.name()).filter(saved -> saved.address() != null).stream()
                .flatMap(saved -> saved.resources().stream())
                .filter(step -> !PlanWording.isRemoval(step)) // nothing declares a leftover
                .filter(step -> !step.undecided() && !PlanDigests.mayBeOf(declared.get(step.resource()), step.digest()))
                .map(PlannedNode.Resource::resource)
                .limit(SHOWN)
                .toList();
        if (!lacking.isEmpty() && UnfinishedPlan.lastAttempt(session).isEmpty()) {
            throw new NodeFailure(
                    FailureCode.PLAN_DIFFERS,
                    Messages.text(
                            "PlanReview.nodeNoLongerMatches",
                            Messages.text("PlanReview.notAsked", String.join(", ", lacking)),
                            ""),
                    Messages.text("PlanReview.notAskedHint"));
        }
    }

    private static OlderPlan older(SavedPlan plan, NodePlanner.Result planned, Set<HandlerRef> pending) {
        return new OlderPlan(
                plan.format(),
                ScriptDigests.released(planned.desired(), planned.facts(), pending),
                shownInFull(planned.plan(), planned.desired()));
    }

    /**
     * 0.2.0 did not show the risks of removals, of emptied files, of conflicting packages, of large folders, of commands that
     * are not due yet, and of items with {@code as}.
     */
    private static boolean isNew(String risk, NodePlan due) {
        return RollbackPrechecks.isAboutSize(risk)
                || Stream.of(
                                "UnitRemoval.risk",
                                "FileRisks.emptied",
                                "PackageRemoval.risk",
                                "PackageRemoval.displaced",
                                "PackageRemoval.lost",
                                "PackageResource.displaces")
                        .anyMatch(key -> Wording.occurs(key, risk))
                || due.resources().stream()
                        .filter(resource -> !(resource.declared().resource() instanceof RunAs))
                        .flatMap(resource -> resource.risks().stream())
                        .noneMatch(risk::endsWith);
    }

    /** The built-in handlers, and the resources whose content is sent as a stream: a plan shows its digest. */
    private static Set<String> shownInFull(NodePlan plan, List<Desired> desired) {
        Set<String> steps = new HashSet<>();
        for (ModulePlan module : plan.modules()) {
            module.resources().stream()
                    .filter(resource -> resource.operations().stream()
                            .map(Operation::inputBytes)
                            .anyMatch(input -> input != null && !input.isInMemory()))
                    .forEach(resource -> steps.add(resource.id().toString()));
            module.handlers().stream()
                    .filter(handler ->
                            Desired.handler(desired, handler.handler()).isEmpty())
                    .forEach(handler -> steps.add("handler " + handler.handler()));
        }
        return steps;
    }
}
