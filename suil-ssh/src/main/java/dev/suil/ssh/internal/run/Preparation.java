package dev.suil.ssh.internal.run;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.facts.BuiltSystem;
import dev.suil.internal.facts.NixosHosts;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.NixosResource;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.Step;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.nix.NixCopy;
import dev.suil.ssh.internal.nix.NixProgram;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import dev.suil.ssh.internal.remote.Probe;
import dev.suil.ssh.internal.remote.RootShell;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The work done on hosts before the first phase: reading an unknown OS, and copying NixOS systems. Thread-safe.
 *
 * @param os the OS that was read, by node
 * @param hosts the host facts, by node
 * @param systems the NixOS systems that were built, by node
 * @param failures why a node could not be prepared, by node
 * @param links the connections that are still open, by node
 */
record Preparation(
        Map<String, OsFacts> os,
        Map<String, Map<String, Object>> hosts,
        Map<String, NixosResource> systems,
        Map<String, NodeFailure> failures,
        Map<String, NodeLink> links)
        implements AutoCloseable {

    /** How many hosts are prepared at once. Preparation does not affect their services. */
    private static final int AT_ONCE = 16;

    /** How many connections are kept open until their nodes run. */
    private static final int KEPT = 64;

    static Preparation nothing() {
        return new Preparation(
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>());
    }

    private interface Work {
        void on(String node, NodeLink link, Timeline timeline) throws NodeFailure, TransportException;
    }

    /** Reads the OS of {@code nodes}. */
    void probe(RunContext context, List<Node> nodes) {
        each(context, nodes, (node, link, timeline) -> {
            Probe probe = timeline.step(
                    Step.PROBE, () -> new FactReader(link, context.settings().timeout()).probe(Set.of()));
            context.cache(node, probe);
            os.put(node, probe.os());
            hosts.put(node, probe.host());
        });
    }

    /** Copies the {@link #systems} to their hosts. */
    void copy(RunContext context, NixProgram nix) {
        List<Node> nodes = context.directory().nodes().stream()
                .filter(node -> systems.containsKey(node.name()))
                .toList();
        each(
                context,
                nodes,
                (node, link, timeline) -> timeline.step(Step.COPY, () -> {
                    copy(context, nix, node, link);
                    return link;
                }));
    }

    private void copy(RunContext context, NixProgram nix, String node, NodeLink link)
            throws NodeFailure, TransportException {
        NixosResource resource = Objects.requireNonNull(systems.get(node));
        Duration limit = context.settings().timeout();
        NixosHosts.Systems host =
                new FactReader(link, limit).facts(resource.reads()).get(resource.host());
        Optional<String> obstacle = resource.obstacle(host);
        if (obstacle.isPresent()) {
            throw new NodeFailure(obstacle.get(), Messages.text("Preparation.nothingCopied"));
        } else if (host.profile().equals(resource.system().path())) {
            return;
        }
        Consumer<String> notice = message -> context.listener().on(new RunEvent.Notice(node, message));
        if (!host.missing().isEmpty()) {
            notice.accept(Messages.text(
                    "Preparation.copying",
                    BuiltSystem.mebibytes(resource.system().size(host.missing()))));
        }
        try (RootShell shell = RootShell.open(link.connection(), link.elevation(), RootShell.Input.STREAM)) {
            new NixCopy(nix, shell, notice).copy(resource, host.missing(), limit);
        } catch (NixException | TransportException e) {
            throw new NodeFailure(
                    Messages.text("Preparation.copyFailed", e.getMessage()), Messages.text("Preparation.copyAgain"));
        }
    }

    /** Returns the nodes in {@code phase} whose NixOS systems were not copied. */
    List<String> notCopied(Directory.Phase phase) {
        return phase.nodes().stream()
                .filter(node -> systems.containsKey(node) && failures.containsKey(node))
                .toList();
    }

    private void each(RunContext context, List<Node> nodes, Work work) {
        Fleet.each(nodes, AT_ONCE, Integer.MAX_VALUE, node -> {
            if (!context.interruption().asked() && !failures.containsKey(node.name())) {
                one(context, node, work);
            }
            return true;
        });
    }

    private void one(RunContext context, Node node, Work work) {
        Timeline timeline = new Timeline(node.name(), context.listener());
        NodeLink link = link(context, node.name(), new Revealer(context.identities()));
        boolean keep = false;
        try {
            Deployment deployment = context.inputs().deployment(node);
            timeline.step(Step.CONNECT, () -> {
                link.open(deployment);
                return link;
            });
            work.on(node.name(), link, timeline);
            keep = links.size() < KEPT;
        } catch (NodeFailure | TransportException | RuntimeException | Error e) {
            SafeText safe =
                    new SafeText(List.of(link.revealer()), context.settings().sudoPassword());
            failures.put(node.name(), NodeFailure.of(e).safe(safe));
        } finally {
            if (keep) {
                links.put(node.name(), link);
            } else {
                link.close();
            }
        }
    }

    /** Takes the open link to {@code node}, or creates one. The caller closes it. */
    NodeLink link(RunContext context, String node, Revealer revealer) {
        @Nullable NodeLink open = links.remove(node);
        return open != null
                ? open
                : new NodeLink(
                        context.transport(),
                        context.interruption(),
                        revealer,
                        context.settings().sudoPassword());
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
    }
}
