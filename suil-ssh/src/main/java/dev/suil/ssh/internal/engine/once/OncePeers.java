package dev.suil.ssh.internal.engine.once;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.state.memory.HostSteps;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.state.stored.StepsFile;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.event.Events;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Asks the other hosts of a role about a {@code once} item. It changes nothing. Thread-safe. */
final class OncePeers {

    /** How long a shard waits for another one to start the node that runs an item. */
    private static final Duration START = Duration.ofSeconds(30);

    private final RoleHosts hosts;
    private final Map<String, Directory> roles = new ConcurrentHashMap<>();
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();

    /**
     * What a host declares and remembers.
     *
     * @param failure why that is not known; null if it is
     */
    private record Peer(
            List<StepItem> items, HostSteps steps, @Nullable String failure) {

        Optional<StepItem> own(StepItem item) {
            return items.stream().filter(item::isSame).findFirst();
        }

        boolean isDone(StepItem item) {
            return steps.isDone(item) || own(item).filter(steps::isDone).isPresent();
        }
    }

    OncePeers(RoleHosts hosts) {
        this.hosts = hosts;
    }

    /**
     * Finds the node that has to run {@code item}: the role's first that declares it. A host that ran an unknown
     * version stays the one, because the item may only have drifted there.
     *
     * @param carried whether the item's own host knows that another one ran some version of it
     * @return empty if a host has recorded the item as done
     * @throws NodeFailure if that depends on a host that cannot be read
     */
    Optional<Node> runner(RunContext context, StepItem item, boolean carried) throws NodeFailure {
        Directory role = roles.computeIfAbsent(item.role(), hosts::of);
        List<Node> members = role.nodes().stream()
                .filter(item::isPeer)
                .filter(node -> node.provisional() || has(node, item))
                .toList();
        List<Node> others = members.stream()
                .filter(node -> !node.name().equals(item.node()))
                .toList();
        hosts.each(others, node -> !peer(context, role, node).isDone(item));
        if (others.stream().map(node -> peers.get(node.name())).anyMatch(peer -> peer != null && peer.isDone(item))) {
            return Optional.empty();
        }
        boolean mayBeEdited = false;
        for (Node node : others) {
            Peer peer = peer(context, role, node);
            Optional<StepItem> own = peer.own(item);
            if (own.filter(one -> peer.steps().carries(HostSteps.Mark.RAN, one)).isPresent()) {
                return Optional.of(node);
            }
            mayBeEdited |= peer.failure() != null
                    || own.filter(peer.steps()::isAnyVersionDone).isPresent();
        }
        if (carried && !mayBeEdited) {
            return Optional.empty(); // the host that ran it has left the role
        }
        for (Node node : members) {
            if (node.name().equals(item.node())) {
                break;
            } else if (known(context, role, node, item).own(item).isPresent()) {
                return Optional.of(node);
            }
        }
        for (Node node : others) {
            known(context, role, node, item);
        }
        return Optional.of(context.directory().node(item.node()).orElseThrow());
    }

    private static boolean has(Node node, StepItem item) {
        return NodeModule.of(node).stream().anyMatch(module -> module.name().equals(item.module()));
    }

    private Peer known(RunContext context, Directory role, Node node, StepItem item) throws NodeFailure {
        Peer peer = peer(context, role, node);
        @Nullable String failure = peer.failure();
        if (failure != null) {
            throw unknown(item, node, failure);
        }
        return peer;
    }

    private static NodeFailure unknown(StepItem item, Node node, String failure) {
        return new NodeFailure(
                FailureCode.UNREADABLE,
                Messages.text("OncePeers.unknown", item.id(), node.name(), failure),
                Messages.text("OncePeers.unknownHint", node.name(), item.role()));
    }

    private Peer peer(RunContext context, Directory role, Node node) {
        @Nullable Peer peer = peers.get(node.name());
        if (peer == null) {
            peer = read(context, context.directory().node(node.name()).isPresent() ? context.directory() : role, node);
            peers.put(node.name(), peer);
        }
        return peer;
    }

    private Peer read(RunContext context, Directory directory, Node listed) {
        NodeLink link = context.links().create();
        try (link) {
            link.open(context.links().deployment(listed));
            FactReader reader = new FactReader(link, context.settings().timeout());
            Probe probe = reader.probe(FactReader.Prefetch.of(Set.of(StepsFile.FACT)));
            Node node = directory.probed(listed.name(), probe.os());
            Declarer declarer = hosts.declarer(node).afterUpgrade(probe.memory().isUpgrading());
            NodeContext host = probe.context(node);
            NodeContext answered = host.with(reader.facts(declarer.probes(node, host)));
            List<StepItem> items = StepItem.of(node, declarer.declare(node, answered, null, false));
            HostSteps stored =
                    reader.facts(Set.of(StepsFile.FACT)).get(StepsFile.FACT).adopted(items);
            List<StepItem> carried = items.stream()
                    .filter(item -> stored.carries(HostSteps.Mark.RAN, item))
                    .toList();
            HostSteps steps = stored;
            if (!carried.isEmpty()) {
                List<Desired> desired = declarer.declare(node, answered, link.revealer(), false);
                for (StepItem item : carried) {
                    steps = isInForce(item, desired, reader) ? steps.with(HostSteps.Mark.RAN, item) : steps;
                }
            }
            return new Peer(items, steps, null);
        } catch (NodeFailure | TransportException | SuilException e) {
            return new Peer(List.of(), HostSteps.NONE, reason(context, link, e));
        }
    }

    /** A carried mark does not say which version the host ran. It was today's if the host needs no change for it. */
    private static boolean isInForce(StepItem item, List<Desired> desired, FactReader reader)
            throws NodeFailure, TransportException {
        List<Desired> alone = desired.stream()
                .filter(module -> module.module().equals(item.module()))
                .map(module -> module.with(
                        module.resources().stream()
                                .filter(one -> one.id().equals(item.id()))
                                .toList(),
                        module.handlers()))
                .toList();
        NodeWork plan = Planner.plan(alone, reader.facts(Planner.reads(alone)), Set.of());
        return plan.resources().isEmpty() && plan.problems().isEmpty();
    }

    private static String reason(RunContext context, NodeLink link, Exception e) {
        SafeText safe =
                new SafeText(List.of(link.revealer()), context.settings().sudoPassword());
        return safe.of(String.valueOf(NodeFailure.of(e).getMessage()));
    }

    /**
     * Waits while another process applies {@code runner}, or another shard may be about to.
     *
     * @return whether the item is done
     */
    boolean await(RunContext context, StepItem item, Node runner, boolean shard) throws NodeFailure {
        Peer peer = Objects.requireNonNull(peers.get(runner.name()));
        StepItem own = peer.own(item).orElseThrow();
        boolean started = peer.steps().has(HostSteps.Mark.STARTED, own);
        if (!started && !shard) {
            return false;
        }
        context.listener()
                .on(new Events.Notice(
                        item.node(), Messages.text("OncePeers.waiting", runner.name(), item.id()), NoticeCode.WAITING));
        Duration limit = context.settings().timeout();
        long begin = System.nanoTime();
        NodeLink link = context.links().create();
        try (link) {
            link.open(context.links().deployment(runner));
            FactReader reader = new FactReader(link, limit);
            while (true) {
                HostSteps steps = reader.again(Set.of(StepsFile.FACT)).get(StepsFile.FACT);
                boolean running = steps.has(HostSteps.Mark.STARTED, own);
                Duration waited = Duration.ofNanos(System.nanoTime() - begin);
                if (steps.isDone(own)) {
                    return true;
                } else if ((!running && (started || waited.compareTo(START) > 0))
                        || waited.compareTo(limit) > 0
                        || context.interruption().asked()
                        || !Interruption.pause()) {
                    return false;
                }
                started = running;
            }
        } catch (TransportException e) {
            throw unknown(item, runner, reason(context, link, e));
        }
    }
}
