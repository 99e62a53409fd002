package dev.suil.ssh.internal.node;

import dev.suil.Run;
import dev.suil.internal.lookup.Lookups.NodeLookup;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.prune.Circumstances;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.internal.git.CommitHistory;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import dev.suil.ssh.internal.remote.Probe;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What pruning must know of the run of one node. */
final class NodeCircumstances implements Circumstances {

    private final RunContext context;
    private final NodeState state;
    private final Probe probe;
    private final boolean anyFailed;
    private final NodeContext host;
    private final Map<String, Boolean> commits = new HashMap<>();
    private final Map<String, Boolean> narrowed = new HashMap<>();

    /** @param anyFailed whether a node of the run could not be prepared, so that lookups may lack its values */
    NodeCircumstances(RunContext context, NodeState state, Probe probe, boolean anyFailed) {
        this.context = context;
        this.state = state;
        this.probe = probe;
        this.anyFailed = anyFailed;
        this.host = new NodeContext(state.node.name(), state.node.role(), probe.os(), probe.host());
    }

    @Override
    public NodeContext host() {
        return host;
    }

    @Override
    public String workspace() {
        return DeploymentReader.workspace(state.node);
    }

    @Override
    public boolean prunes() {
        return !context.factsOnly()
                && (context.settings().prune() || DeploymentReader.prunes(state.node))
                && !workspace().isEmpty();
    }

    @Override
    public boolean isWhole() {
        return context.settings().modules().isEmpty();
    }

    @Override
    public boolean isOverridden() {
        return context.source().run().overrides().stream().anyMatch(set -> !set.startsWith("deployment."));
    }

    @Override
    public List<String> dataOnly() {
        Set<String> names = new TreeSet<>(state.node.moduleNames());
        for (Desired module : state.desired) {
            names.remove(module.module());
        }
        return List.copyOf(names);
    }

    @Override
    public List<String> nullFacts(String module) {
        Set<String> names = new TreeSet<>();
        for (Map.Entry<String, @Nullable Object> fact :
                state.named.getOrDefault(module, Map.of()).entrySet()) {
            if (fact.getValue() == null) {
                names.add(fact.getKey());
            }
        }
        return List.copyOf(names);
    }

    @Override
    public boolean isNarrowed(String module) {
        return narrowed.computeIfAbsent(module, this::lostNodes);
    }

    private boolean lostNodes(String module) {
        Set<String> lost = new HashSet<>();
        for (NodeLookup lookup : ResolvedNode.of(state.node).lookups()) {
            if (lookup.path().segments().get(0).equals(module)) {
                Set<String> before = new HashSet<>(
                        probe.memory().lookups().getOrDefault(lookup.path().toString(), Set.of()));
                lookup.nodes().forEach(before::remove);
                lost.addAll(before);
            }
        }
        if (!anyFailed) {
            Run run = context.directory().run();
            boolean searchesAll = run.kind() == Run.Kind.ALL || run.scope() == Run.Scope.WORKSPACE;
            lost.removeIf(node -> searchesAll || context.directory().seen().contains(node));
        }
        return !lost.isEmpty();
    }

    @Override
    public String commit() {
        return context.source().commit().get().map(WorkspaceCommit::id).orElse("");
    }

    @Override
    public boolean contains(String commit) {
        return commits.computeIfAbsent(
                commit, id -> CommitHistory.contains(context.source().workspace(), id));
    }
}
