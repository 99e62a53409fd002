package dev.suil.ssh.internal.released;

import dev.suil.internal.declared.CopiedFolder;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.state.prune.PathsInUse;
import dev.suil.internal.state.prune.Removing;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.internal.node.PlanCopies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The steps that had other places up to 0.6.0: the entries of a copied folder, and the removals in it or behind a link
 * that changes. They do the same in today's order, so that must not make an apply refuse the saved plan.
 */
final class MovedSteps {

    private MovedSteps() {}

    /** Returns {@code saved} with these steps at the places that they have {@code now}. */
    static PlannedNode asToday(PlannedNode saved, PlannedNode now, NodePlanner.Result planned) {
        Set<String> moved = moved(planned);
        moved.retainAll(ids(now));
        moved.retainAll(ids(saved));
        if (moved.isEmpty()) {
            return saved;
        }
        Map<String, PlannedNode.Resource> old = new HashMap<>();
        saved.resources().forEach(step -> old.put(step.resource(), step));
        Set<String> known = ids(now);
        List<PlannedNode.Resource> others = saved.resources().stream()
                .filter(step -> !moved.contains(step.resource()))
                .toList();
        List<PlannedNode.Resource> steps = new ArrayList<>();
        int next = 0;
        for (PlannedNode.Resource step : now.resources()) {
            PlannedNode.Resource was = old.get(step.resource());
            if (was != null && moved.contains(step.resource())) {
                steps.add(isRemoval(step) ? at(step, was) : was);
            } else if (was != null) {
                // The other steps keep their own order, with those that an unfinished apply has done.
                while (next < others.size() && !known.contains(others.get(next).resource())) {
                    steps.add(others.get(next++));
                }
                if (next < others.size()) {
                    steps.add(others.get(next++));
                }
            }
        }
        steps.addAll(others.subList(next, others.size()));
        boolean sameHandlers = Set.copyOf(saved.handlers()).equals(Set.copyOf(now.handlers()));
        return PlanCopies.of(saved, steps, sameHandlers ? now.handlers() : saved.handlers(), saved.risks());
    }

    /** A removal is filed under the module in which it runs, and the steps before it can make it undecided. */
    private static PlannedNode.Resource at(PlannedNode.Resource now, PlannedNode.Resource saved) {
        return new PlannedNode.Resource(
                now.module(),
                saved.resource(),
                saved.place(),
                saved.changes(),
                saved.operations(),
                now.undecided(),
                saved.digest());
    }

    private static boolean isRemoval(PlannedNode.Resource step) {
        return step.resource().startsWith(Removing.TYPE + " ");
    }

    private static Set<String> ids(PlannedNode node) {
        return node.resources().stream().map(PlannedNode.Resource::resource).collect(Collectors.toSet());
    }

    private static Set<String> moved(NodePlanner.Result planned) {
        Set<String> moved = new HashSet<>();
        List<String> folders = new ArrayList<>();
        for (Desired module : planned.desired()) {
            for (CopiedFolder folder : CopiedFolder.in(module.resources())) {
                folders.add(folder.path());
                folder.items().forEach(item -> moved.add(item.id().toString()));
            }
            module.resources()
                    .forEach(item -> PathsInUse.oldTarget(item, planned.facts()).ifPresent(folders::add));
        }
        planned.desired().stream()
                .flatMap(module -> module.resources().stream())
                .filter(item -> item.applied() instanceof Removing removal
                        && removal.removable().wholePath().stream()
                                .anyMatch(path -> folders.stream().anyMatch(top -> (path + "/").startsWith(top + "/"))))
                .forEach(item -> moved.add(item.id().toString()));
        return moved;
    }
}
