package dev.suil.ssh.internal.node;

import dev.suil.internal.plan.Desired;
import dev.suil.internal.prune.Bookkeeper;
import dev.suil.internal.prune.Circumstances;
import dev.suil.internal.prune.Holding;
import dev.suil.internal.prune.Ledger;
import dev.suil.internal.prune.Leftover;
import dev.suil.internal.prune.Leftovers;
import dev.suil.internal.prune.Removables;
import dev.suil.internal.text.Messages;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.record.LeftoverCache;
import dev.suil.ssh.internal.remote.ApplyChannel;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import dev.suil.ssh.internal.remote.Probe;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of one node's run that concern its leftovers, and the ledger that its host is to store. */
final class NodeLeftovers {

    private final RunContext context;
    private final NodeState state;
    private final FactReader factReader;
    private final Circumstances run;
    private final Ledger stored;
    private final Bookkeeper bookkeeper;
    private final Leftovers leftovers;
    private final List<Leftover> listed;

    /** The facts about changed things that their resources do not read. */
    private final Set<Fact<?, ?>> more = new LinkedHashSet<>();

    /** Reads and judges the leftovers. Call this once the modules have declared their resources. */
    NodeLeftovers(RunContext context, NodeState state, Probe probe, FactReader factReader, boolean anyFailed)
            throws TransportException {
        this.context = context;
        this.state = state;
        this.factReader = factReader;
        this.run = new NodeCircumstances(context, state, probe, anyFailed);
        this.stored = probe.memory()
                .ledger()
                .orElseGet(() -> Ledger.ofIds(probe.memory().resources()));
        this.bookkeeper = new Bookkeeper(stored, run);
        this.leftovers = new Leftovers(stored, state.desired, run);
        this.listed = leftovers.judge(read(leftovers.reads(), factReader));
        new LeftoverCache(context.source().workspace(), state.node.name()).write(leftovers.expected());
    }

    /** The facts about the leftovers of the last run. */
    static Set<Fact<?, ?>> expected(RunContext context, NodeContext host) {
        Set<Fact<?, ?>> facts = new LinkedHashSet<>();
        new LeftoverCache(context.source().workspace(), host.name())
                .read()
                .forEach(inquiry -> facts.addAll(inquiry.reads(Removables.of(inquiry.removal(), host))));
        return facts;
    }

    /** A leftover that cannot be read is only listed. It fails neither the node nor the other leftovers. */
    private static Facts read(List<Set<Fact<?, ?>>> each, FactReader factReader) throws TransportException {
        Set<Fact<?, ?>> all = new LinkedHashSet<>();
        each.forEach(all::addAll);
        try {
            return factReader.facts(all);
        } catch (NodeFailure e) {
            if (each.size() > 1) {
                read(each.subList(0, each.size() / 2), factReader);
                read(each.subList(each.size() / 2, each.size()), factReader);
            }
            return factReader.known();
        }
    }

    /** Returns the modules with the removals of this run among their resources. */
    List<Desired> into(List<Desired> desired) {
        return leftovers.into(desired);
    }

    void report(RunListener listener) {
        report(listed.stream().map(NodeLeftovers::planned).toList(), listener);
        leftovers
                .foreign()
                .forEach((workspace, count) -> listener.on(new RunEvent.Notice(
                        state.node.name(), Messages.text("NodeLeftovers.otherWorkspace", workspace, count))));
    }

    private void report(List<PlannedLeftover> planned, RunListener listener) {
        state.leftovers = planned;
        for (PlannedLeftover leftover : planned) {
            listener.on(new RunEvent.LeftoverFound(state.node.name(), leftover));
        }
    }

    private static PlannedLeftover planned(Leftover leftover) {
        String stays = leftover.verdict().stays();
        if (leftover.verdict().changes() || stays == null && leftover.note().isEmpty()) {
            return planned(leftover, leftover.pruned() ? PlannedLeftover.PRUNED : PlannedLeftover.PRUNABLE, stays);
        }
        return planned(
                leftover,
                leftover.ends() ? PlannedLeftover.FORGOTTEN : PlannedLeftover.KEPT,
                stays != null ? stays : leftover.note());
    }

    private static PlannedLeftover planned(Leftover leftover, String fate, @Nullable String reason) {
        Holding holding = leftover.holding();
        return new PlannedLeftover(holding.applied().module(), holding.name(), leftover.givesAccess(), fate, reason);
    }

    /** Reports the leftovers that the user has named, and returns the ledger without them; empty if there is none. */
    Optional<Ledger> forget(List<String> names) {
        List<Leftover> named = listed.stream()
                .filter(leftover -> names.stream().anyMatch(planned(leftover)::matches))
                .toList();
        report(
                named.stream()
                        .map(leftover -> planned(leftover, PlannedLeftover.FORGOTTEN, null))
                        .toList(),
                context.listener());
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of(bookkeeper.without(
                        named.stream().map(leftover -> leftover.holding().key()).collect(Collectors.toSet())));
    }

    /** The ledger to store before the first change. */
    Ledger started(NodePlan plan, ApplyChannel channel) throws TransportException {
        List<PlannedResource> planned = plan.modules().stream()
                .flatMap(module -> module.resources().stream())
                .toList();
        more.addAll(bookkeeper.moreReads(planned));
        return bookkeeper.started(state.desired, planned, readMore(channel));
    }

    /** Call this just before resources are changed. */
    void changing(List<PlannedResource> resources) {
        bookkeeper.changing(resources, factReader.known());
    }

    Ledger failed(ApplyChannel channel) throws TransportException {
        return bookkeeper.failed(state.desired, readMore(channel));
    }

    /** The ledger to store once the host matches its data. */
    Ledger succeeded(ApplyChannel channel) throws TransportException {
        Facts facts = readMore(channel);
        Ledger now = bookkeeper.succeeded(state.desired, facts, leftovers, run.commit());
        bookkeeper.skipped(leftovers, facts).forEach((holding, why) -> {
            String text = Messages.text("NodeLeftovers.skipped", holding.name(), why);
            context.listener().on(new RunEvent.Notice(state.node.name(), text));
        });
        release(now, channel);
        return now;
    }

    /** Whether a host that needs no changes must store a new ledger. */
    boolean isOutdated() {
        return !bookkeeper
                .succeeded(state.desired, factReader.known(), leftovers, "")
                .isSame(stored);
    }

    /** Tells the host which paths are no longer suil's, so that it keeps the original of a later file there. */
    void release(Ledger now, ApplyChannel channel) throws TransportException {
        Set<String> keys = now.holdings().stream().map(Holding::key).collect(Collectors.toSet());
        List<String> paths = stored.holdings().stream()
                .filter(holding -> !keys.contains(holding.key()))
                .flatMap(holding -> Removables.of(holding.removal(), run.host()).wholePath().stream())
                .filter(path -> !keys.contains("file " + path))
                .toList();
        if (!paths.isEmpty()) {
            try {
                channel.releaseOriginals(paths);
            } catch (ApplyRefusedException e) {
                // Storing the ledger fails next, and reports it.
            }
        }
    }

    /** Without these facts, the host only does not know who created a thing. */
    private Facts readMore(ApplyChannel channel) throws TransportException {
        try {
            return factReader.again(more, channel);
        } catch (NodeFailure e) {
            return factReader.known();
        }
    }
}
