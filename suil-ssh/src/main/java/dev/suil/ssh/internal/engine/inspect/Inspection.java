package dev.suil.ssh.internal.engine.inspect;

import dev.suil.Node;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.internal.engine.PreparedBuild;
import java.util.Set;

/**
 * What a run has found on a host, before any plan.
 *
 * @param modules declares the node again after changes
 * @param scope what the planner must know of the run
 * @param changedCode the modules whose code has changed since it was last applied
 */
public record Inspection(
        DeclaredNode declared,
        Deployment deployment,
        PreparedBuild build,
        NodeModules modules,
        PlanScope scope,
        Set<String> changedCode) {
    public Node node() {
        return declared.node();
    }

    public Probe probe() {
        return declared.probe();
    }
}
