package dev.suil.internal.plan.node;

import dev.suil.Run;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.prune.Circumstances;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.state.ledger.OwnRecords;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.resource.NodeContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What pruning must know of the run of one node. */
final class NodeCircumstances implements Circumstances {
    private final PlanScope scope;
    private final DeclaredNode declared;
    private final NodeContext host;
    private final Set<String> modules;
    private final Map<String, Optional<String>> hidden = new HashMap<>();
    private final Map<String, Boolean> narrowed = new HashMap<>();
    private PlanScope.@Nullable Mistakes mistakes;

    NodeCircumstances(PlanScope scope, DeclaredNode declared) {
        this.scope = scope;
        this.declared = declared;
        this.modules = Set.copyOf(declared.node().moduleNames());
        this.host = declared.probe().context(declared.node());
    }

    @Override
    public NodeContext host() {
        return host;
    }

    @Override
    public String workspace() {
        return DeploymentReader.workspace(declared.node());
    }

    @Override
    public boolean hasNode(String name) {
        WorkspaceData data = ResolvedRun.of(scope.directory()).workspace();
        return data == null || data.nodeNames().contains(name);
    }

    @Override
    public boolean prunes() {
        return scope.prune() || DeploymentReader.prunes(declared.node());
    }

    @Override
    public boolean endsAccess() {
        return scope.prune() || DeploymentReader.endsAccess(declared.node());
    }

    @Override
    public boolean covers(String module) {
        return scope.directory().run().job() == null && scope.declarer().isTouched(module);
    }

    @Override
    public OwnRecords records() {
        return scope.records();
    }

    @Override
    public boolean isAskedToPrune() {
        return scope.prune();
    }

    @Override
    public boolean adoptsAccess() {
        return DeploymentReader.adoptsAccess(declared.node());
    }

    @Override
    public boolean isWhole() {
        return scope.declarer().isWhole();
    }

    @Override
    public boolean isOverridden() {
        return scope.directory().run().overrides().stream().anyMatch(set -> !set.startsWith("deployment."));
    }

    @Override
    public Set<String> modules() {
        return modules;
    }

    @Override
    public List<String> dataOnly() {
        Set<String> names = new TreeSet<>(declared.node().moduleNames());
        for (Desired module : declared.desired()) {
            names.remove(module.module());
        }
        return List.copyOf(names);
    }

    @Override
    public List<String> nullFacts(String module) {
        Set<String> names = new TreeSet<>();
        for (Map.Entry<String, @Nullable Object> fact :
                declared.named().getOrDefault(module, Map.of()).entrySet()) {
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
        for (NodeLookup lookup : ResolvedNode.of(declared.node()).lookups()) {
            if (lookup.path().segments().get(0).equals(module)) {
                Set<String> before = new HashSet<>(declared.probe()
                        .memory()
                        .lookups()
                        .getOrDefault(lookup.path().toString(), Set.of()));
                lookup.nodes().forEach(before::remove);
                before.removeIf(other -> !hasNode(other)
                        || ResolvedRun.of(scope.directory()).excludes(declared.node(), lookup.path(), other));
                lost.addAll(before);
            }
        }
        if (!scope.anyFailed()) {
            Run run = scope.directory().run();
            boolean searchesAll = run.isAll() || run.scope() == Run.Scope.WORKSPACE;
            lost.removeIf(node -> searchesAll || scope.directory().seen().contains(node));
        }
        return !lost.isEmpty();
    }

    @Override
    public boolean overrules(String name) {
        return scope.overruled().test(name);
    }

    @Override
    public boolean waitedInPlan(String name) {
        return scope.waited().test(name);
    }

    @Override
    public Optional<String> mistake(String module) {
        return mistake(module, "");
    }

    @Override
    public Optional<String> mistake(String module, String commit) {
        if (mistakes == null) {
            mistakes = scope.mistakes().of(scope.directory(), scope.declarer(), declared.node());
        }
        PlanScope.Mistakes all = mistakes;
        return hidden.computeIfAbsent(
                commit + " " + module,
                any -> all.hiding(module, path -> checkout().file(commit, path)));
    }

    @Override
    public Revisions checkout() {
        return scope.checkout();
    }

    @Override
    public Set<String> addedByJob() {
        return ResolvedRun.of(scope.directory()).addedByJob(declared.node());
    }
}
