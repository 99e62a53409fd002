package dev.suil.internal.plan.warn;

import dev.suil.Node;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.workspace.NodeModule;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** The modules that a change concerns: its own, and all that require it directly or indirectly. */
public final class AffectedModules {
    private AffectedModules() {}

    public static Set<String> of(Node node, NodeWork plan) {
        return of(
                node,
                plan.modules().stream()
                        .filter(module -> !module.isEmpty())
                        .map(ModuleWork::module)
                        .filter(node.moduleNames()::contains)
                        .toList());
    }

    public static Set<String> of(Node node, Collection<String> changed) {
        Set<String> affected = new HashSet<>(changed);
        // The modules are in run order, so each comes after those that it requires.
        for (NodeModule module : NodeModule.of(node)) {
            if (module.requires().stream().anyMatch(affected::contains)) {
                affected.add(module.name());
            }
        }
        return affected;
    }
}
