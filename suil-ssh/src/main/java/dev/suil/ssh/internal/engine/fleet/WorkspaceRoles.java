package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.Run;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.ssh.internal.engine.once.RoleHosts;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Resolves whole roles with the overrides and phases of a run. */
record WorkspaceRoles(RunInputs inputs, Run run, CheckedData data) implements RoleHosts {

    /** How many hosts are read at once. */
    private static final int AT_ONCE = 8;

    @Override
    public Directory of(String role) {
        Run whole = Run.role(role).phases(run.phases()).job(run.job());
        Run.Scope scope = run.isAll() ? Run.Scope.WORKSPACE : run.scope();
        whole = scope == null ? whole : whole.scope(scope);
        for (String assignment : run.overrides()) {
            whole = whole.set(assignment);
        }
        return inputs.provisional(whole, Map.of());
    }

    @Override
    public Declarer declarer(Node node) {
        return data.declarer(node);
    }

    @Override
    public void each(List<Node> nodes, Predicate<Node> action) {
        Fleet.each(nodes, AT_ONCE, action);
    }
}
