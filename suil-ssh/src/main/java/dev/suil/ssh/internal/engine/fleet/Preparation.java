package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.NodeStart;
import dev.suil.ssh.internal.engine.PreparedBuild;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.Timeline;
import dev.suil.ssh.internal.event.Events.Stage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The work done on hosts before the first phase: reading an unknown OS, and copying builds. Thread-safe.
 *
 * @param os the OS that was read, by node
 * @param hosts the host facts, by node
 * @param builds what was built, by node
 * @param failures why a node could not be prepared, by node
 * @param links the connections that are still open, by node
 */
public record Preparation(
        Map<String, OsFacts> os,
        Map<String, Map<String, Object>> hosts,
        Map<String, PreparedBuild> builds,
        Map<String, NodeFailure> failures,
        Map<String, NodeLink> links)
        implements AutoCloseable {

    /** How many hosts are prepared at once. Preparation does not affect their services. */
    private static final int AT_ONCE = 16;

    /** How many connections are kept open until their nodes run. */
    private static final int KEPT = 64;

    private static final Set<FailureCode> DOWN = Set.of(FailureCode.UNREACHABLE, FailureCode.CONNECTION_LOST);

    static Preparation nothing() {
        return new Preparation(
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>());
    }

    /** One step on a connected host. */
    public interface Work {
        void on(String node, NodeLink link) throws NodeFailure, TransportException;
    }

    /** Reads the OS of {@code nodes}. */
    void probe(RunContext context, List<Node> nodes) {
        each(context, nodes, Stage.PROBE, probing(context));
    }

    /**
     * At the turn of a node whose host was down before the first phase, tries again to read its OS. Returns whether
     * that has worked. It stays among the {@link #failures}, because the lookups of the others have missed it.
     */
    boolean probeAgain(RunContext context, Node node) {
        @Nullable NodeFailure early = failures.get(node.name());
        if (early == null || !node.provisional() || !DOWN.contains(early.code())) {
            return false;
        }
        one(context, node, Stage.PROBE, probing(context), true);
        return os.containsKey(node.name());
    }

    private Work probing(RunContext context) {
        return (node, link) -> {
            Probe probe = new FactReader(link, context.settings().timeout()).probe(FactReader.Prefetch.of(Set.of()));
            context.cache(node, probe);
            os.put(node, probe.os());
            hosts.put(node, probe.host());
        };
    }

    /** Copies the {@link #builds} of these nodes to their hosts. */
    public void copy(RunContext context, Set<String> names, Work copy) {
        List<Node> nodes = context.directory().nodes().stream()
                .filter(node -> names.contains(node.name()))
                .toList();
        each(context, nodes, Stage.COPY, copy);
    }

    /** Returns the nodes in {@code phase} whose builds were not copied. */
    List<String> notCopied(Directory.Phase phase) {
        return phase.nodes().stream()
                .filter(node -> builds.containsKey(node) && failures.containsKey(node))
                .toList();
    }

    private void each(RunContext context, List<Node> nodes, Stage step, Work work) {
        // Such an apply has few connections open. It reads ahead, so a second login costs it no time.
        boolean few = context.applies() && context.settings().parallel() == 0;
        boolean keeps = !few || context.directory().nodes().size() <= ReadAhead.AT_ONCE;
        Fleet.admitted(
                nodes,
                few && step == Stage.PROBE ? ReadAhead.AT_ONCE : AT_ONCE,
                node -> context.admit(node.name()),
                node -> {
                    try {
                        if (!context.interruption().asked() && !failures.containsKey(node.name())) {
                            one(context, node, step, work, keeps);
                        }
                    } finally {
                        context.links().ended(node.name());
                    }
                    return true;
                });
    }

    private void one(RunContext context, Node node, Stage step, Work work, boolean keeps) {
        Timeline timeline = new Timeline(node.name(), context.listener());
        @Nullable NodeLink open = links.remove(node.name());
        NodeLink link = open != null ? open : context.links().create();
        boolean keep = false;
        try {
            Deployment deployment = context.links().deployment(node);
            timeline.step(Stage.CONNECT, () -> {
                link.open(deployment);
                return link;
            });
            timeline.step(step, () -> {
                work.on(node.name(), link);
                return link;
            });
            keep = keeps && links.size() < KEPT;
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

    /** Returns what was done for {@code node}. The caller closes its link. */
    NodeStart take(String node) {
        return new NodeStart(
                hosts.get(node),
                builds.getOrDefault(node, PreparedBuild.NONE),
                links.remove(node),
                failures.get(node),
                !failures.isEmpty());
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
    }
}
