package dev.suil.ssh.internal.node.plan;

import dev.suil.Node;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.review.StepDigests;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.state.memory.Probe;
import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.plan.HandlerRef;
import dev.suil.resource.Resource;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.node.NodeFailure;
import dev.suil.ssh.internal.node.NodeSession;
import dev.suil.ssh.internal.node.PlanCopies;
import dev.suil.ssh.internal.node.RunContext;
import dev.suil.ssh.internal.node.SafeText;
import dev.suil.ssh.internal.released.CorrectedRows;
import dev.suil.ssh.internal.released.ReleasedPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a node's planned changes with the reviewed plan. */
final class PlanReview {

    private static final int SHOWN = 5;

    private final RunContext context;
    private final Node node;
    private final NodeSession session;
    private final List<RunEvent> reported = new ArrayList<>();
    private final Map<String, String> reviewedWording;
    private final Map<String, String> used = new HashMap<>();

    /** The changes of the step that is being reported, and the lines of all steps that only such forms have. */
    private List<ShownChange> unabridged = List.of();

    private final Set<String> hiddenLines = new HashSet<>();

    PlanReview(NodeSession session, Node node) {
        this.session = session;
        this.context = session.context();
        this.node = node;
        @Nullable SavedPlan plan = context.settings().plan();
        this.reviewedWording =
                plan == null ? Map.of() : ReleasedPlan.is(plan) ? ReleasedPlan.messages(plan) : plan.messages();
    }

    /** The context for reporting the changes. It also collects them for {@link #check}. */
    RunContext context() {
        if (context.settings().plan() == null) {
            return context;
        }
        return context.with(event -> {
            reported.add(session.safe().all(asReviewed(event))); // the reviewed plan has no secrets either
            context.listener().on(event);
        });
    }

    /** Notes the changes of the next step, with all lines of private files. */
    void unabridged(List<ShownChange> changes) {
        unabridged = changes;
    }

    private RunEvent asReviewed(RunEvent event) {
        if (!(event instanceof RunEvent.ResourcePlanned step)
                || !CorrectedRows.isUpTo060(context.settings().plan())
                || step.changes().equals(unabridged)) {
            return event;
        }
        Set<String> shown = changedLines(step.changes()).collect(Collectors.toSet());
        changedLines(unabridged).filter(line -> !shown.contains(line)).forEach(hiddenLines::add);
        return new RunEvent.ResourcePlanned(
                step.node(),
                step.module(),
                step.resource(),
                step.place(),
                unabridged,
                step.operations(),
                step.undecided(),
                step.title());
    }

    private static Stream<String> changedLines(List<ShownChange> changes) {
        return changes.stream()
                .flatMap(change -> Objects.toString(change.diff(), "").lines())
                .filter(line -> line.length() > 1 && (line.startsWith("-") || line.startsWith("+")));
    }

    /** A difference can quote a line of the unabridged diff. */
    private String withoutHiddenLines(String difference) {
        return hiddenLines.stream()
                .filter(difference::contains)
                .max(Comparator.comparing(String::length))
                .map(line -> difference.replace(line, line.charAt(0) + Redactor.MARK))
                .orElse(difference);
    }

    /**
     * Gives the template of a message in the node's steps. An apply of a saved plan words them as that plan did, so equal
     * steps read the same.
     */
    String wording(String key) {
        return used.computeIfAbsent(key, any -> reviewedWording.getOrDefault(key, Messages.text(key)));
    }

    /** The templates that {@link #wording} has given so far. */
    Map<String, String> used() {
        return Map.copyOf(used);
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
        @Nullable SavedPlan plan = context.settings().plan();
        if (plan == null && !context.settings().dryRun()) {
            return;
        }
        StepDigests digests = new StepDigests(node, context.declarer(), planned.desired(), planned.facts());
        @Nullable
        ReleasedPlan released = plan != null && ReleasedPlan.is(plan)
                ? new ReleasedPlan(plan, context, node, planned, probe.pending())
                : null;
        announce(!hasWork ? Map.of() : released == null ? digests.of(planned.plan()) : released.digests());
        if (plan == null || fails) {
            return;
        } else if (!hasWork) {
            requireReached(plan, planned, released == null ? digests::mayBeOf : released::mayBeOf);
            return;
        }
        PlannedNode stored = withoutReload(plan.node(node.name())
                .map(session.safe()::all) // older plans have the unencrypted passwords of the data
                .orElseThrow(() -> refusal(plan, List.of(Messages.text("PlanReview.nodeNotInPlan")))));
        PlannedNode today = withoutReload(PlannedNode.of(node.name(), node.phase(), "", null, reported));
        SafeText older = session.safe().alsoInPaths();
        if (!older.all(today).equals(today) && older.all(stored).equals(stored)) {
            today = older.all(today);
        }
        CorrectedRows corrected = new CorrectedRows(plan, planned.plan(), this::wording);
        PlannedNode now = corrected.asSaved(today, stored);
        PlannedNode saved = corrected.inTodaysOrder(
                corrected.withoutKeptFolders(corrected.withoutIdleHandlers(stored, today), today, planned.desired()),
                now,
                planned);
        PlannedNode whole = released == null ? saved : released.completed(saved, now, this::wording);
        Optional<UnfinishedPlan> unfinished = whole.differences(now).isEmpty()
                ? Optional.empty()
                : UnfinishedPlan.read(session, probe.memory().after());
        PlannedNode reviewed = unfinished
                .map(part -> part.rest(whole, now, planned, digests.ofExpressions(planned.plan()), this::wording))
                .orElse(whole);
        List<String> differences =
                reviewed.differences(released == null ? now : released.asSaved(now, reviewed, this::wording));
        if (!differences.isEmpty()) {
            throw refusal(
                    plan, differences.stream().map(this::withoutHiddenLines).toList());
        }
        unfinished.ifPresent(
                part -> session.notice(NoticeCode.RETRY, Messages.text("PlanReview.resumes", part.time())));
    }

    private void announce(Map<String, String> digests) throws TransportException {
        context()
                .listener()
                .on(new RunEvent.NodePlanned(
                        node.name(), digests, session.link().address()));
    }

    /** No plan binds the reloads of systemd: the host decides on them. */
    private static PlannedNode withoutReload(PlannedNode plan) {
        return PlanCopies.of(
                plan,
                plan.resources(),
                plan.handlers().stream()
                        .filter(one -> !new HandlerRef(one.module(), one.handler()).equals(UnitFiles.RELOAD))
                        .toList(),
                plan.risks());
    }

    private static NodeFailure refusal(SavedPlan plan, List<String> differences) {
        int more = differences.size() - SHOWN;
        String hint = Messages.text("PlanReview.newPlanHint");
        return new NodeFailure(
                FailureCode.PLAN_DIFFERS,
                Messages.text(
                        "PlanReview.nodeNoLongerMatches",
                        String.join("; ", differences.subList(0, Math.min(SHOWN, differences.size()))),
                        more > 0 ? Messages.text("PlanReview.more", more) : ""),
                StoredFormat.VERSION.equals(plan.suil()) ? hint : Messages.text("PlanReview.otherVersionHint", hint));
    }

    /** A host has nothing to do if it is as the plan wants it, but also if this checkout lacks the plan's changes. */
    private void requireReached(
            SavedPlan plan, NodePlanner.Result planned, BiPredicate<Resource, @Nullable String> mayBeOf)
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
                                .filter(resource -> mayBeOf.test(resource, step.digest()))
                                .isEmpty())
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
}
