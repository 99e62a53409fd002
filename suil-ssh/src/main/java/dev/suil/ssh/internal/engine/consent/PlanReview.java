package dev.suil.ssh.internal.engine.consent;

import dev.suil.Node;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.review.StepDigests;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.resource.Resource;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
            reported.add(Events.masked(event, session.safe())); // the reviewed plan has no secrets either
            context.listener().on(event);
        });
    }

    /**
     * Compares the changes. Call this after all of them have been reported.
     *
     * @param hasWork whether there is a change, a handler or a command to run
     * @param fails whether a step would fail. It is then missing here, and the node is refused with its own reason
     * @throws NodeFailure if they differ from the reviewed plan
     */
    void check(NodePlanner.Result planned, Probe probe, boolean hasWork, boolean fails)
            throws NodeFailure, TransportException {
        @Nullable
        StoredPlan plan = context.settings().plan() == null
                ? null
                : StoredPlan.of(context.settings().plan());
        if (plan == null && !context.settings().dryRun()) {
            return;
        }
        StepDigests digests = new StepDigests(node, context.declarer(), planned.desired(), planned.facts());
        announce(hasWork ? digests.of(planned.plan()) : Map.of());
        if (plan == null || fails) {
            return;
        } else if (!hasWork) {
            requireReached(plan, planned, digests);
            return;
        }
        StoredNode saved = withoutReload(plan.node(node.name())
                .map(session.safe()::all) // the dry run may have known fewer secrets
                .orElseThrow(() -> refusal(List.of(Messages.text("PlanReview.nodeNotInPlan")))));
        StoredNode now = withoutReload(StoredNode.of(node.name(), node.phase(), "", null, reported));
        Optional<UnfinishedPlan> unfinished = saved.differences(now).isEmpty()
                ? Optional.empty()
                : UnfinishedPlan.read(session, probe.memory().after());
        List<String> differences = unfinished
                .map(part -> part.rest(saved, now, planned, digests.ofExpressions(planned.plan())))
                .orElse(saved)
                .differences(now);
        if (!differences.isEmpty()) {
            throw refusal(differences);
        }
        unfinished.ifPresent(
                part -> session.notice(NoticeCode.RETRY, Messages.text("PlanReview.resumes", part.time())));
    }

    private void announce(Map<String, String> digests) throws TransportException {
        context()
                .listener()
                .on(new Events.NodePlanned(node.name(), digests, session.link().address()));
    }

    /** No plan binds the reloads of systemd: the host decides on them. */
    private static StoredNode withoutReload(StoredNode plan) {
        return StoredNode.compared(
                plan.commands(),
                plan.resources(),
                plan.handlers().stream()
                        .filter(one -> !new HandlerRef(one.module(), one.handler()).equals(UnitFiles.RELOAD))
                        .toList(),
                plan.risks());
    }

    private static NodeFailure refusal(List<String> differences) {
        int more = differences.size() - SHOWN;

        return new NodeFailure(
                FailureCode.PLAN_DIFFERS,
                Messages.text(
                        "PlanReview.nodeNoLongerMatches",
                        String.join("; ", differences.subList(0, Math.min(SHOWN, differences.size()))),
                        more > 0 ? Messages.text("PlanReview.more", more) : ""),
                Messages.text("PlanReview.newPlanHint"));
    }

    /** A host has nothing to do if it is as the plan wants it, but also if this checkout lacks the plan's changes. */
    private void requireReached(StoredPlan plan, NodePlanner.Result planned, StepDigests digests)
            throws NodeFailure, TransportException {
        Map<String, Resource> declared = new HashMap<>();
        planned.desired()
                .forEach(module -> module.resources()
                        .forEach(item -> declared.putIfAbsent(
                                session.safe().all(item.id()).toString(),
                                item.declared().resource())));
        List<String> lacking = plan.node(node.name()).filter(saved -> saved.address() != null).stream()
                .flatMap(saved -> saved.resources().stream())
                .filter(step -> !step.resource().startsWith(Removing.TYPE + " ")) // nothing declares a leftover
                .filter(step -> !step.undecided()
                        && Optional.ofNullable(declared.get(step.resource()))
                                .filter(resource -> digests.mayBeOf(resource, step.digest()))
                                .isEmpty())
                .map(StoredNode.Resource::resource)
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
}
