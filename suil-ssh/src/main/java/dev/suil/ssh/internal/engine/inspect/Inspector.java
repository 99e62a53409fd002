package dev.suil.ssh.internal.engine.inspect;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.plan.risk.Narrowed;
import dev.suil.internal.plan.warn.PlanWarnings;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.state.memory.ModuleTags;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.RunChecks;
import dev.suil.internal.validate.mistakes.LikelyMistakes;
import dev.suil.internal.workspace.Deployment;
import dev.suil.resource.Facts;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.NodeStart;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.Timeline;
import dev.suil.ssh.internal.event.Events.Stage;
import dev.suil.ssh.internal.records.RecordedApplies;
import dev.suil.ssh.internal.records.RecordedMemory;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects to a host and reads it. If it is as the last run saw it, that takes one exec. */
public final class Inspector {
    private final NodeSession session;
    private final RunContext context;
    private final NodeStart prepared;
    private final ExpectedFacts expected;
    private final Declarer declarer;
    private final NodeModules modules;

    public Inspector(NodeSession session, NodeStart prepared, Revealer revealer) {
        this.session = session;
        this.context = session.context();
        this.prepared = prepared;
        this.expected = new ExpectedFacts(context, prepared);
        this.declarer = expected.declarer();
        this.modules = new NodeModules(session, declarer, revealer);
    }

    /**
     * @param listed the node as the run has resolved it, with the OS that it had last
     * @param early null if the node was not read before its turn
     */
    public Inspection inspect(Node listed, @Nullable EarlyReading early) throws NodeFailure, TransportException {
        @Nullable NodeFailure before = prepared.failure();
        if (before != null) {
            throw before;
        }
        Deployment deployment = context.links().deployment(listed);
        CompletableFuture<FactReader.Prefetch> expecting = early == null ? expected.prefetch(listed) : early.prefetch();
        Timeline timeline = session.timeline();
        boolean waited = timeline.step(Stage.CONNECT, () -> connect(deployment, early));
        FactReader.Prefetch prefetch = expecting.join();
        Probe probe = accepted(listed, timeline.step(Stage.PROBE, () -> probe(deployment, prefetch, early, waited)));
        DeclaredNode declared = timeline.step(Stage.CONFIGS, () -> {
            Node node = resolved(listed, probe.os());
            SuilException.throwIfAny(ModuleTags.of(context.directory(), node).moved(probe.memory()));
            return modules.declare(node, probe);
        });
        List<LoadedModule> touched = declarer.touched(declared.node());
        session.warn(PlanWarnings.ofOs(listed, declared, declarer));
        Facts facts = timeline.step(Stage.FACTS, () -> session.reader().facts(expected.asked(declared.desired())));
        modules.filesRead(declared, facts);
        if (session.link().elevation().sudo()) { // with 'connector: local', sudo may only have started suil itself
            SudoLog.warning(facts).ifPresent(text -> session.notice(NoticeCode.SESSION_RECORDED, text));
        }
        return new Inspection(declared, deployment, prepared.build(), modules, scope(), changedCode(touched, probe));
    }

    /** Returns whether the connection is older than the node's turn, so that it can have died unnoticed. */
    private boolean connect(Deployment deployment, @Nullable EarlyReading early) throws TransportException {
        if (early != null ? early.awaitLogin() : session.link().isOpen()) {
            return true;
        }
        session.link().open(deployment);
        return false;
    }

    private Probe probe(
            Deployment deployment, FactReader.Prefetch prefetch, @Nullable EarlyReading early, boolean waited)
            throws TransportException {
        @Nullable Probe ahead = early == null ? null : early.take(session.reader());
        if (ahead != null) {
            return ahead;
        }
        boolean old = waited && session.link().isOpen();
        session.link().open(deployment);
        try {
            return session.reader().probe(prefetch);
        } catch (TransportException e) {
            if (!old || Kind.of(e) != Kind.LOST) {
                throw e;
            }
            session.link().close();
            session.link().open(deployment);
            return session.reader().probe(prefetch);
        }
    }

    /** Reports what the user must know of the probe, and fills in a missing state from the local records. */
    private Probe accepted(Node node, Probe read) throws NodeFailure {
        session.link().notice().ifPresent(text -> session.notice(NoticeCode.BOOTSTRAP_LOGIN, text));
        Probe probe = read.source() == Probe.Source.NONE
                ? read.withRecorded(RecordedMemory.of(context.source().state(), node.name()))
                : read;
        session.warn(PlanWarnings.ofState(probe));
        if (!context.factsOnly()) {
            SuilException.throwIfAny(probe.machine().changes(node));
        }
        context.cache(node.name(), probe);
        return probe;
    }

    /** Empty lookups were tolerated if other nodes could not be probed. At this point they are errors. */
    private Node resolved(Node listed, OsFacts os) throws NodeFailure {
        if (os.equals(listed.os().orElse(null)) && !prepared.anyFailed()) {
            return listed;
        }
        try {
            Node node = context.directory().probed(listed.name(), os);
            if (!node.phase().equals(listed.phase())) {
                throw new NodeFailure(
                        FailureCode.INVALID_DATA,
                        Messages.text(
                                "NodeModules.phaseChanged", os.family(), os.release(), listed.phase(), node.phase()),
                        Messages.text("NodeModules.phaseChangedHint"));
            } else if (!prepared.build().fits(listed, node)) {
                throw NodeModules.otherSystem();
            } else if (!context.factsOnly() && !os.equals(listed.os().orElse(null))) {
                RunChecks.refuseSlips(context.directory(), node, declarer);
            }
            return node;
        } catch (SuilException e) {
            if (!context.factsOnly() && !Narrowed.onlyPreparedLookups(e, declarer.touched(listed))) {
                throw e;
            }
            return ResolvedNode.of(listed).on(os); // data errors are reported by the run
        }
    }

    private PlanScope scope() {
        Optional<StoredNode> reviewed = Optional.ofNullable(context.settings().plan())
                .flatMap(plan -> StoredPlan.of(plan).node(session.name()));
        return new PlanScope(
                context.directory(),
                declarer,
                context.settings().prune(),
                prepared.anyFailed(),
                name -> context.settings().pruneAnyway().stream()
                        .anyMatch(new PlannedLeftover("", name, false, PlannedLeftover.KEPT, null, false)::matches),
                name -> reviewed.stream()
                        .flatMap(node -> node.leftovers().stream())
                        .anyMatch(one -> one.waits()
                                && one.fate().equals(PlannedLeftover.KEPT)
                                && one.name().equals(name)),
                context.source().checkout(),
                new RecordedApplies(context.source().state(), session.name()),
                LikelyMistakes::new);
    }

    private static Set<String> changedCode(List<LoadedModule> modules, Probe probe) {
        return modules.stream()
                .filter(module ->
                        !module.digest().equals(probe.memory().digests().getOrDefault(module.name(), module.digest())))
                .map(LoadedModule::name)
                .collect(Collectors.toSet());
    }
}
