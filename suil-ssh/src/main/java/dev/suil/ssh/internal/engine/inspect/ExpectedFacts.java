package dev.suil.ssh.internal.engine.inspect;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.state.memory.ModuleTags;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.types.paths.Locks;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.NodeStart;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.records.LeftoverCache;
import dev.suil.ssh.internal.transport.Threads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Which facts a run reads from one node. It needs no secret to tell. */
public final class ExpectedFacts {

    /** Every apply records itself on the host. */
    public static final Need STATE = Locks.open(StateFolder.MEMORY);

    private final RunContext context;
    private final NodeStart prepared;
    private final Declarer declarer;

    ExpectedFacts(RunContext context, NodeStart prepared) {
        this.context = context;
        this.prepared = prepared;
        this.declarer = context.declarer().with(prepared.build()::built).withLateFacts(Facts.none());
    }

    Declarer declarer() {
        return declarer;
    }

    /** Starts to find the {@link #expected} facts, so that this happens during the login. */
    CompletableFuture<FactReader.Prefetch> prefetch(Node node) {
        return CompletableFuture.supplyAsync(
                        () -> FactReader.Prefetch.of(expected(node)), task -> Threads.daemon("suil-expect", task))
                .exceptionally(surfacesAgainLater -> FactReader.Prefetch.of(Set.of()));
    }

    /** The facts that the run will need if the host has not changed since the last one. They travel with the probe. */
    private Set<Fact<?, ?>> expected(Node node) {
        @Nullable OsFacts os = node.os().orElse(null);
        // The commands of a module's facts must wait until the host has confirmed the module's tag.
        if (os == null || ModuleTags.of(context.directory(), node).needHost()) {
            return Set.of();
        }
        String name = node.name();
        @Nullable Map<String, Object> read = prepared.host();
        NodeContext host = HostFacts.context(
                node, os, read != null ? read : context.facts().host(name));
        Set<Fact<?, ?>> expected = asked(declarer.assuming(context.facts().named(name))
                .declare(node, host, null, context.settings().force()));
        expected.addAll(declarer.probes(node, host));
        expected.addAll(
                new LeftoverCache(context.source().state(), context.facts().nameOf(name))
                        .read()
                        .reads(host));
        return expected;
    }

    Set<Fact<?, ?>> asked(List<Desired> desired) {
        if (context.factsOnly()) {
            return Desired.reads(desired);
        }
        Set<Fact<?, ?>> asked = NodePlanner.reads(desired);
        if (!context.applies() && !asked.isEmpty()) {
            asked.addAll(STATE.reads());
        }
        asked.addAll(SudoLog.reads(desired));
        return asked;
    }
}
