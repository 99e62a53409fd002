package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which modules a run has, before any host is read. */
public final class RunModules {

    private RunModules() {}

    /** @param only the modules that the settings select; empty for all */
    public static Set<String> applied(OpenWorkspace workspace, Run run, Set<String> only) {
        Set<String> modules = new LinkedHashSet<>();
        workspace.resolveProvisionally(run).nodes().forEach(node -> modules.addAll(node.moduleNames()));
        modules.removeIf(module -> !only.isEmpty() && !only.contains(module) && !module.equals(run.job()));
        modules.removeAll(run.skipped());
        return modules;
    }

    /** The failed nodes may have only some of the {@code modules} of their run. */
    public static Set<String> present(OpenWorkspace workspace, Run run, Set<String> modules) {
        List<Node> nodes = modules.size() < 2
                ? List.of()
                : workspace.resolveProvisionally(run.phase(null)).nodes();
        Set<String> present = modules.stream()
                .filter(module -> nodes.stream()
                        .anyMatch(
                                node -> node.provisional() || node.moduleNames().contains(module)))
                .collect(Collectors.toSet());
        return present.isEmpty() ? modules : present;
    }
}
