package dev.suil.plan;

import dev.suil.SuilException;
import dev.suil.internal.plan.PlanText;
import dev.suil.problem.Problem;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The changes that an apply would make on a node.
 *
 * @param modules the plans of all selected modules, in run order; a module that runs handlers between resources has
 *     several
 * @param forgotten pending handlers that are no longer declared
 * @param problems why resources would fail. {@code modules} does not contain these resources, and the plan must not be
 *     applied
 * @param warnings why optional resources would fail. {@code modules} does not contain them either, but the plan can be
 *     applied
 */
public record NodePlan(
        List<ModulePlan> modules, Set<HandlerRef> forgotten, List<Problem> problems, List<Problem> warnings) {

    public NodePlan {
        modules = List.copyOf(modules);
        forgotten = Set.copyOf(forgotten);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    /**
     * Returns this plan if it can be applied.
     *
     * @throws SuilException if a resource would fail, with every such problem
     */
    public NodePlan orThrow() {
        SuilException.throwIfAny(problems);
        return this;
    }

    /**
     * The plan as text: differences with diffs, the summary of each operation, and the problems. Secrets are omitted.
     */
    @Override
    public String toString() {
        return PlanText.of(this);
    }

    /** Whether there is nothing to do. If there are no {@link #problems} either, the node matches its data. */
    public boolean isEmpty() {
        return modules.stream().allMatch(ModulePlan::isEmpty);
    }

    /** The resources that are certain to change, regardless of earlier operations. */
    public Set<ResourceId> certain() {
        return modules.stream()
                .flatMap(module -> module.resources().stream())
                .filter(resource -> !resource.undecided())
                .map(PlannedResource::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns this plan without some resources, and without the handlers that only these notify. */
    public NodePlan without(Set<ResourceId> left) {
        return new NodePlan(
                modules.stream().map(module -> module.without(left)).toList(), forgotten, problems, warnings);
    }

    /** Returns this plan without its handlers, which stay pending. */
    public NodePlan withoutHandlers() {
        return new NodePlan(
                modules.stream()
                        .map(module -> new ModulePlan(module.module(), module.resources(), List.of()))
                        .toList(),
                forgotten,
                problems,
                warnings);
    }
}
