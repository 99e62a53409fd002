package dev.suil.ssh.internal.node;

import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.internal.check.UpgradeWarnings;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.prune.Ledger;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import dev.suil.resource.Facts;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunEvent.Step;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.record.NodeLock;
import dev.suil.ssh.internal.record.RecordedMemory;
import dev.suil.ssh.internal.record.RunFolder;
import dev.suil.ssh.internal.remote.ApplyChannel;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import dev.suil.ssh.internal.remote.Probe;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs all steps of a run for one node. Use each instance only once. */
public final class NodeRun {

    private final RunContext context;
    private final NodeStart prepared;
    private final CommandHosts commandHosts;
    private final String name;
    private final NodeState state;
    private final Timeline timeline;
    private final Revealer revealer;
    private final SafeText safe;
    private final NodeModules modules;

    public NodeRun(RunContext context, NodeStart prepared, CommandHosts commandHosts, Node node) {
        this.commandHosts = commandHosts;
        this.prepared = prepared;
        this.name = node.name();
        this.state = new NodeState(node);
        this.timeline = new Timeline(name, context.listener());
        this.revealer = context.links().revealer();
        @Nullable NodeLink open = prepared.link();
        this.safe = new SafeText(
                open == null ? List.of(revealer) : List.of(revealer, open.revealer()),
                context.settings().sudoPassword());
        this.context = context.with(safe.before(context.listener()));
        this.modules = new NodeModules(this.context, prepared, state, revealer);
    }

    /**
     * Runs the node. Its result is always reported and recorded.
     *
     * @param folder the folder of the run's record; null if it is not recorded
     */
    public NodeResult run(@Nullable RunFolder folder) {
        context.listener().on(new RunEvent.NodeStarted(name));
        NodeResult result;
        @Nullable NodeFailure failure = null;
        @Nullable NodeLink open = prepared.link();
        try (NodeLink link = open != null ? open : context.links().create(revealer)) {
            result = locked(link);
        } catch (NodeFailure | TransportException | IOException | RuntimeException | Error e) {
            // Even an Error fails only this host, for example if its responses exhaust the heap.
            failure = NodeFailure.of(e);
            result = context.interruption().asked() ? NodeResult.INTERRUPTED : NodeResult.FAILED;
        }
        if (!context.settings().dryRun()) {
            try {
                NodeResult soFar = result;
                @Nullable NodeFailure why = failure;
                timeline.step(Step.RECORD, () -> {
                    new NodeRecorder(context, state, timeline, safe).record(folder, soFar, why);
                    return soFar;
                });
            } catch (NodeFailure | IOException | RuntimeException | Error e) {
                if (failure == null) {
                    failure = new NodeFailure(
                            Messages.text(
                                    "NodeRun.cannotRecord", NodeFailure.of(e).getMessage()),
                            Messages.text("NodeRun.cannotRecordHint"));
                    result = NodeResult.FAILED;
                }
            }
        }
        if (failure != null && state.afterPending) {
            String phase = state.node.phase();
            String message = Messages.text("NodeRun.afterPending", phase);
            context.listener().on(new RunEvent.Notice(name, message));
        }
        context.listener()
                .on(new RunEvent.NodeEnded(
                        name,
                        result,
                        state.changed,
                        failure == null ? null : failure.getMessage(),
                        failure == null ? null : failure.hint(),
                        timeline.took()));
        return result;
    }

    private NodeResult locked(NodeLink link) throws NodeFailure, TransportException, IOException {
        if (!context.applies()) {
            return connected(link);
        }
        RunSource source = context.source();
        NodeLock lock = NodeLock.take(
                        source.workspace(), name, source.operator().holder())
                .orElseThrow(() -> new NodeFailure(
                        Messages.text("ApplyChannel.locked", NodeLock.holder(source.workspace(), name)),
                        Messages.text("ApplyChannel.lockedHint")));
        try {
            return connected(link);
        } finally {
            lock.close();
        }
    }

    private NodeResult connected(NodeLink link) throws NodeFailure, TransportException {
        @Nullable NodeFailure before = prepared.failure();
        if (before != null) {
            throw before;
        }
        Deployment deployment = context.links().deployment(state.node);
        Supplier<FactReader.Prefetch> expected = modules.expecting();
        timeline.step(Step.CONNECT, () -> {
            link.open(deployment);
            return link;
        });
        NodeResult result = steps(link, deployment, expected.get());
        Optional.ofNullable(state.facts)
                .flatMap(facts -> prepared.build().notice(result, facts))
                .ifPresent(text -> context.listener().on(new RunEvent.Notice(name, text)));
        return result;
    }

    private NodeResult steps(NodeLink link, Deployment deployment, FactReader.Prefetch expected)
            throws NodeFailure, TransportException {
        FactReader factReader = new FactReader(link, context.settings().timeout());
        state.probe = timeline.step(Step.PROBE, () -> factReader.probe(expected));
        link.notice().ifPresent(text -> context.listener().on(new RunEvent.Notice(name, text)));
        if (state.probe.format() == Probe.NO_STATE) {
            state.probe =
                    state.probe.withRecorded(RecordedMemory.of(context.source().workspace(), name));
        }
        Probe probe = state.probe;
        state.secrets = probe.memory().secrets();
        state.lookups = probe.memory().lookups();
        state.asserts = probe.memory().asserts();
        if (probe.damage() != null) {
            context.listener().on(new RunEvent.Notice(name, probe.damage()));
        }
        if (!context.factsOnly()) {
            SuilException.throwIfAny(probe.machine().changes(state.node));
        }
        if (probe.undone() != null) {
            String undone = probe.undone().replaceFirst("\n", ", except:\n").replace("\n", "\n  ");
            context.listener().on(new RunEvent.Notice(name, Messages.text("NodeRun.lastApplyUndone", undone)));
        }
        context.cache(name, probe);
        boolean newOs = !probe.os().equals(state.node.os());
        state.desired = timeline.step(Step.CONFIGS, () -> modules.configs(probe, factReader));
        if (newOs) { // the run began with the warnings for the stored OS
            ModuleSupport.of(state.node, probe.os(), context.declarer().touched(state.node))
                    .warnings()
                    .forEach(warning -> context.listener()
                            .on(new RunEvent.Notice(name, Messages.text("RunEngine.warning", warning))));
        }
        Facts facts = timeline.step(Step.FACTS, () -> facts(probe, factReader));
        state.facts = facts;
        NodeLeftovers leftovers = state.pruning;
        if (leftovers == null) {
            return NodeResult.UNCHANGED;
        } else if (context.factsOnly()) {
            return forget(leftovers, probe, link);
        }
        NodePlan whole = timeline.step(Step.QUEUE, () -> modules.plan(facts, probe.pending(), factReader));
        NodePlan plan = context.settings().handlersLater() ? whole.withoutHandlers() : whole;
        if (probe.format() == 0 || !plan.isEmpty()) {
            UpgradeWarnings.of(context.declarer().touched(state.node), state.desired, facts, probe.format() == 0)
                    .forEach(warning -> context.listener().on(new RunEvent.Notice(name, warning.toString())));
        }
        HostObstacles.warnings(state.desired, facts)
                .forEach(warning -> context.listener().on(new RunEvent.Notice(name, safe.of(warning))));
        PlanReview review = new PlanReview(context, state.node, safe);
        AroundChange around = new AroundChange(
                review.context(), commandHosts, state, probe.memory().after());
        if (!plan.isEmpty()) {
            around.reportBefore();
        }
        new PlanReporter(review.context(), safe, probe.memory()).report(state, whole, modules.changedCode());
        if (!plan.isEmpty() || state.afterPending) {
            around.reportAfter();
            review.check(whole, state.desired, facts, probe.pending());
        }
        if (!plan.isEmpty()) {
            SuilException.throwIfAny(new Narrowed(context.directory(), context.declarer())
                    .problems(state.node, probe.memory().lookups()));
        }
        state.changed = context.applies() ? 0 : plan.certain().size();
        refuse(plan.problems());
        NewlyReadFiles.check(context, state.node, probe.format(), plan);
        if (!plan.isEmpty() && !context.applies()) {
            HostObstacles.refuseLockedState(facts);
        }
        Assertions assertions = new Assertions(context, state, safe, probe, whole);
        if (plan.isEmpty() || !context.applies()) {
            assertions.withoutApply();
        }
        HostRecorder recorder = new HostRecorder(context, state, safe, timeline.started(), probe.memory(), leftovers);
        if (plan.isEmpty() && !state.afterPending) {
            unchanged(plan, recorder, link);
            return NodeResult.UNCHANGED;
        } else if (!context.applies()) {
            return NodeResult.WOULD_CHANGE;
        } else if (context.interruption().asked()) {
            return NodeResult.INTERRUPTED;
        }
        return carriedOut(plan, assertions, around, recorder, link, factReader, deployment);
    }

    /** Reads the facts of the declared resources and of the leftovers, and adds the removals to the former. */
    private Facts facts(Probe probe, FactReader factReader) throws NodeFailure, TransportException {
        Facts facts = factReader.facts(modules.asked(state.desired));
        if (context.factsOnly() && context.settings().forgotten().isEmpty()) {
            return facts;
        }
        if (!context.factsOnly()) {
            state.desired = context.once().of(name).settle(context, state.node, state.desired, factReader);
        }
        NodeLeftovers leftovers = new NodeLeftovers(context, state, probe, factReader, prepared.anyFailed());
        state.pruning = leftovers;
        if (!context.factsOnly()) {
            state.desired = leftovers.into(state.desired);
        }
        return factReader.facts(modules.asked(state.desired));
    }

    private NodeResult forget(NodeLeftovers leftovers, Probe probe, NodeLink link)
            throws NodeFailure, TransportException {
        Optional<Ledger> rest = leftovers.forget(context.settings().forgotten());
        state.changed = state.leftovers.size();
        if (rest.isEmpty() || context.settings().dryRun()) {
            return rest.isEmpty() ? NodeResult.UNCHANGED : NodeResult.WOULD_CHANGE;
        }
        try (ApplyChannel channel = open(link)) {
            channel.remember(probe.memory().withLedger(rest.get()));
            leftovers.release(rest.get(), channel);
        } catch (ApplyRefusedException e) {
            throw NodeFailure.of(e);
        }
        return NodeResult.CHANGED;
    }

    /** Finishes a run that made no changes. Writes to the host only if its stored state needs updating. */
    private void unchanged(NodePlan plan, HostRecorder recorder, NodeLink link) throws NodeFailure, TransportException {
        // This login also proves that the last apply did not lock suil out.
        boolean unconfirmed = state.probe != null && state.probe.unconfirmed();
        NodeSteps steps = context.once().of(name);
        if (context.applies()
                && (recorder.isOutdated() || !plan.forgotten().isEmpty() || unconfirmed || steps.isUnfinished())) {
            try (ApplyChannel channel = open(link)) {
                channel.forget(plan.forgotten());
                steps.finished(Set.of(), channel);
                recorder.ended(NodeResult.UNCHANGED, channel);
            } catch (ApplyRefusedException e) {
                throw NodeFailure.of(e);
            }
        }
    }

    private ApplyChannel open(NodeLink link) throws NodeFailure, TransportException {
        return HostLock.take(
                link,
                context.source().operator(),
                context.interruption(),
                message -> context.listener().on(new RunEvent.Notice(name, message)));
    }

    private NodeResult carriedOut(
            NodePlan plan,
            Assertions assertions,
            AroundChange around,
            HostRecorder recorder,
            NodeLink link,
            FactReader factReader,
            Deployment deployment)
            throws NodeFailure, TransportException {
        Rebooter rebooter = new Rebooter(name, context, link, factReader, deployment);
        Confirmation confirmation = new Confirmation(context, link, safe, modules.confirm(deployment));
        try (Applier applier =
                new Applier(state, context, safe, open(link), rebooter, confirmation, deployment.goesBack())) {
            if (plan.isEmpty()) {
                context.once().of(name).finished(Set.of(), applier.channel());
                after(around, recorder, applier);
                return NodeResult.CHANGED;
            }
            around.before(() -> recorder.after(applier.channel()));
            assertions.beforeApply();
            recorder.started(plan, applier.channel());
            try {
                NodeApply apply = new NodeApply(context, state, timeline, factReader, applier, assertions);
                NodeResult result = confirmed(
                        confirmation,
                        applier,
                        () -> apply.apply(plan, modules.changedCode(), () -> modules.declaredAgain(factReader)));
                recordOnHost(recorder, result, applier.channel());
                if (result != NodeResult.INTERRUPTED && state.afterPending) {
                    after(around, recorder, applier);
                }
                return result;
            } catch (NodeFailure | TransportException e) {
                recorder.failed(applier.channel());
                throw e;
            }
        } catch (ApplyRefusedException e) {
            throw NodeFailure.of(e);
        }
    }

    private interface Changes {
        NodeResult make() throws NodeFailure, TransportException;
    }

    /** Makes changes and confirms them. Confirms even after a failure, whose cause could also lock out the next run. */
    private NodeResult confirmed(Confirmation confirmation, Applier applier, Changes changes) throws NodeFailure {
        NodeResult result = NodeResult.FAILED;
        @Nullable NodeFailure failure = null;
        try {
            result = changes.make();
        } catch (NodeFailure | TransportException e) {
            failure = NodeFailure.of(e);
        }
        try {
            confirmation.confirm(applier.channel());
        } catch (NodeFailure next) {
            if (confirmation.isUndoneAlone() && !state.remaining.isEmpty()) {
                // The check found differences because the host had already undone the changes.
                state.remaining = List.of();
                failure = null;
            }
            failure = failure == null ? next : failure.and(next);
        }
        if (confirmation.isUndone()) {
            state.changed = 0;
            state.changedResources.clear();
            state.handlers.clear();
        }
        if (failure != null) {
            throw failure;
        }
        return result;
    }

    /** Records the result on the host. If this fails, the changes were still made, and the message must say so. */
    private static void recordOnHost(HostRecorder recorder, NodeResult result, ApplyChannel channel)
            throws NodeFailure {
        try {
            recorder.ended(result, channel);
        } catch (TransportException | ApplyRefusedException e) {
            NodeFailure cause = NodeFailure.of(e);
            String done = result == NodeResult.INTERRUPTED
                    ? Messages.text("NodeRun.interrupted")
                    : Messages.text("NodeRun.allChangesMade");
            throw new NodeFailure(Messages.text("NodeRun.hostRecordFailed", done, cause.getMessage()), cause.hint());
        }
    }

    private static void after(AroundChange around, HostRecorder recorder, Applier applier)
            throws NodeFailure, TransportException, ApplyRefusedException {
        around.after();
        recorder.after(applier.channel());
    }

    /** Fails if a resource would fail, so that nothing is changed on the node. */
    private void refuse(List<Problem> problems) throws NodeFailure {
        if (problems.isEmpty()) {
            return;
        }
        problems.forEach(
                problem -> context.listener().on(new RunEvent.ResourceFails(name, problem.place(), problem.message())));
        String count = problems.size() == 1 ? "1 resource" : problems.size() + " resources";
        throw new NodeFailure(
                Messages.text(
                        "NodeRun.wouldFail",
                        count,
                        context.applies() ? Messages.text("NodeRun.nothingChanged") : "",
                        problems.stream().map(problem -> "  " + problem).collect(Collectors.joining("\n"))),
                null,
                problems);
    }
}
