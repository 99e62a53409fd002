package dev.suil.internal.step;

import dev.suil.SuilException;
import dev.suil.problem.Problem;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The changes that an apply would make on a node, as the planner and the apply know them. They can hold secrets.
 *
 * @param modules the plans of all selected modules, in run order; a module that runs handlers between resources has
 *     several
 * @param forgotten pending handlers that are no longer declared
 * @param problems why resources would fail. {@code modules} does not contain these resources, and the plan must not be
 *     applied
 * @param warnings why optional resources would fail. {@code modules} does not contain them either, but the plan can be
 *     applied
 * @param leftovers what is no longer declared and still exists. {@code modules} has the removals
 * @param notes what may go wrong or could not be known, one sentence each
 */
public record NodeWork(
        List<ModuleWork> modules,
        Set<HandlerRef> forgotten,
        List<Problem> problems,
        List<Problem> warnings,
        List<PlannedLeftover> leftovers,
        List<String> notes) {

    public NodeWork {
        modules = List.copyOf(modules);
        forgotten = Set.copyOf(forgotten);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
        leftovers = List.copyOf(leftovers);
        notes = List.copyOf(notes);
    }

    /** A plan that has only steps. */
    public static NodeWork of(List<ModuleWork> modules) {
        return new NodeWork(modules, Set.of(), List.of(), List.of(), List.of(), List.of());
    }

    /** The resources to change, of all modules and in order. */
    public List<PlannedResource> resources() {
        return modules.stream().flatMap(module -> module.resources().stream()).toList();
    }

    /** @throws SuilException if a resource would fail, with every such problem */
    public NodeWork orThrow() {
        SuilException.throwIfAny(problems);
        return this;
    }

    /** Whether there is nothing to do. If there are no {@link #problems} either, the node matches its data. */
    public boolean isEmpty() {
        return modules.stream().allMatch(ModuleWork::isEmpty);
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
    public NodeWork without(Set<ResourceId> left) {
        return with(modules.stream().map(module -> module.without(left)).toList());
    }

    /** Returns this plan without its handlers, which stay pending. */
    public NodeWork withoutHandlers() {
        return with(modules.stream()
                .map(module -> new ModuleWork(module.module(), module.resources(), List.of()))
                .toList());
    }

    public NodeWork with(List<ModuleWork> others) {
        return new NodeWork(others, forgotten, problems, warnings, leftovers, notes);
    }

    /** Returns this plan with {@code change} applied to each of its resources. */
    public NodeWork withEach(UnaryOperator<PlannedResource> change) {
        return with(modules.stream()
                .map(part -> new ModuleWork(
                        part.module(), part.resources().stream().map(change).toList(), part.handlers()))
                .toList());
    }

    public NodeWork withFindings(List<Problem> allProblems, List<PlannedLeftover> allLeftovers, List<String> allNotes) {
        return new NodeWork(modules, forgotten, allProblems, warnings, allLeftovers, allNotes);
    }
}
