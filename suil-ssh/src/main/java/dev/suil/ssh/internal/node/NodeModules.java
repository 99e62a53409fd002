package dev.suil.ssh.internal.node;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.internal.host.Declarer;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.prepared.PreparedResource;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.HostFacts;
import dev.suil.internal.workspace.Deployment;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.NodePlan;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.remote.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the resources that one node's modules declare, based on the known host facts. */
final class NodeModules {

    private final RunContext context;
    private final NodeStart prepared;
    private final NodeState state;
    private final Revealer revealer;
    private final String name;
    private final Declarer declarer;

    NodeModules(RunContext context, NodeStart prepared, NodeState state, Revealer revealer) {
        this.context = context;
        this.prepared = prepared;
        this.state = state;
        this.revealer = revealer;
        this.name = state.node.name();
        this.declarer = context.declarer().with(prepared.build()::built);
    }

    /** Starts to find the {@link #expected} facts, so that this happens during the login. */
    Supplier<FactReader.Prefetch> expecting() {
        CompletableFuture<FactReader.Prefetch> expected =
                CompletableFuture.supplyAsync(() -> FactReader.Prefetch.of(expected()), task -> {
                    Thread thread = new Thread(task, "suil-expect");
                    thread.setDaemon(true);
                    thread.start();
                });
        return () -> expected.exceptionally(again -> FactReader.Prefetch.of(Set.of()))
                .join();
    }

    /**
     * The facts that the modules will read if the node has not changed since the last run. They are read together with
     * the probe. Errors are ignored here, because they will surface again later.
     */
    private Set<Fact<?, ?>> expected() {
        @Nullable OsFacts os = state.node.os();
        if (os == null) {
            return Set.of();
        }
        try {
            NodeContext node = node(os, host(os));
            Set<Fact<?, ?>> expected = asked(declarer.assuming(context.facts().named(name))
                    .declare(state.node, node, null, context.settings().force()));
            expected.addAll(declarer.probes(state.node, node));
            expected.addAll(NodeLeftovers.expected(context, node));
            return expected;
        } catch (SuilException e) {
            return Set.of();
        }
    }

    Set<Fact<?, ?>> asked(List<Desired> desired) {
        if (context.factsOnly()) {
            return NodeApply.reads(desired);
        }
        Set<Fact<?, ?>> asked = Planner.reads(desired);
        asked.addAll(HostSteps.reads(desired));
        if (!context.applies() && !asked.isEmpty()) {
            asked.addAll(HostObstacles.STATE.reads());
        }
        return asked;
    }

    private NodeContext node(OsFacts os, Map<String, Object> host) {
        return new NodeContext(name, state.node.role(), os, host).labelled(state.node.labels());
    }

    private Map<String, Object> host(OsFacts os) {
        @Nullable Map<String, Object> read = prepared.host();
        return HostFacts.orStandIn(
                name, os, read != null ? read : context.facts().host(name));
    }

    List<Desired> configs(Probe probe, FactReader factReader) throws NodeFailure, TransportException {
        // Empty lookups were tolerated if other nodes could not be probed. At this point they are errors.
        if (!probe.os().equals(state.node.os()) || prepared.anyFailed()) {
            try {
                state.node = resolvedAgain(probe.os());
            } catch (SuilException e) {
                if (!context.factsOnly() && !Narrowed.onlyPreparedLookups(e, declarer.touched(state.node))) {
                    throw e;
                }
                state.node = ResolvedNode.of(state.node).on(probe.os()); // data errors are reported by the run
            }
        }
        return declared(probe, factReader::facts);
    }

    /** Reads the modules' named facts. */
    private interface Questions {
        Facts ask(Set<Fact<?, ?>> facts) throws NodeFailure, TransportException;
    }

    private List<Desired> declared(Probe probe, Questions questions) throws NodeFailure, TransportException {
        NodeContext node = node(probe.os(), probe.host());
        NodeContext answered = node.with(questions.ask(declarer.probes(state.node, node)));
        state.named = declarer.facts(state.node, answered);
        context.cache(name, state.named);
        boolean reveal = !context.factsOnly();
        List<Desired> desired = declarer.declare(
                state.node,
                answered,
                reveal ? revealer : null,
                context.settings().force());
        if (!context.factsOnly() && desired.stream().anyMatch(NodeModules::hasUnbuiltSystem)) {
            throw otherSystem();
        }
        return state.pruning == null ? desired : state.pruning.into(desired);
    }

    /** Returns the modules' declarations after the node has changed. Only named facts can affect the result. */
    List<Desired> declaredAgain(FactReader factReader) throws NodeFailure, TransportException {
        @Nullable Probe probe = state.probe;
        return probe == null
                        || declarer.probes(state.node, node(probe.os(), probe.host()))
                                .isEmpty()
                ? state.desired
                : declared(probe, factReader::again);
    }

    private Node resolvedAgain(OsFacts os) throws NodeFailure {
        Node node = context.directory().probed(name, os);
        if (!node.phase().equals(state.node.phase())) {
            throw new NodeFailure(
                    Messages.text(
                            "NodeModules.phaseChanged", os.family(), os.release(), state.node.phase(), node.phase()),
                    Messages.text("NodeModules.phaseChangedHint"));
        } else if (!prepared.build().fits(state.node, node)) {
            throw otherSystem();
        }
        return node;
    }

    /** The modules whose code has changed since it was last applied to the host. */
    Set<String> changedCode() {
        @Nullable Probe probe = state.probe;
        Map<String, String> before = probe == null ? Map.of() : probe.memory().digests();
        return declarer.touched(state.node).stream()
                .filter(module -> !module.digest().equals(before.getOrDefault(module.name(), module.digest())))
                .map(LoadedModule::name)
                .collect(Collectors.toSet());
    }

    /** Plans the node. If modules with risks change, their questions take one more exec. */
    NodePlan plan(Facts facts, Set<HandlerRef> pending, FactReader factReader) throws NodeFailure, TransportException {
        NodePlan plan = plan(facts, pending);
        Set<Fact<?, ?>> risks = Remarks.riskReads(state.desired, plan);
        if (risks.isEmpty()) {
            return plan;
        }
        Facts answered = factReader.facts(risks);
        boolean same = state.desired.stream()
                .allMatch(module -> Remarks.risks(module, answered).equals(Remarks.risks(module, facts)));
        return same ? plan : plan(answered, pending);
    }

    private NodePlan plan(Facts facts, Set<HandlerRef> pending) {
        return Planner.plan(prepared.build().toPlan(state.desired, facts), facts, pending);
    }

    /** The time after which the host undoes an apply that is not confirmed. */
    Duration confirm(Deployment deployment) {
        return prepared.build().confirm().orElse(deployment.confirm());
    }

    private static boolean hasUnbuiltSystem(Desired module) {
        return module.touched()
                && module.resources().stream()
                        .anyMatch(item -> item.applied() instanceof PreparedResource built && !built.isPrepared());
    }

    private static NodeFailure otherSystem() {
        return new NodeFailure(Messages.text("NodeModules.otherSystem"), Messages.text("NodeModules.buildAgain"));
    }
}
