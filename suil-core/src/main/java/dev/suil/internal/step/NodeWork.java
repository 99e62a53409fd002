package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.SuilException;
import dev.suil.internal.plan.PlanJson;
import dev.suil.internal.plan.PlanText;
import dev.suil.problem.Problem;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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
 * @param leftovers what is no longer declared and still exists. {@code modules} has the removals
 * @param notes what may go wrong or could not be known, one sentence each
 */
public record NodeWork(
        List<ModuleWork> modules,
        Set<HandlerRef> forgotten,
        List<Problem> problems,
        List<Problem> warnings,
        List<Leftover> leftovers,
        List<String> notes) {

    /**
     * An object that suil applied earlier, and that has left the data.
     *
     * @param module the module that declared it
     * @param access whether it lets a user log in or gives a right
     * @param fate {@code pruned} by this plan, {@code prunable}, {@code kept} and listed again, or {@code forgotten}
     * @param reason why it stays, or why a part of it does; null if nothing stays
     * @param waits whether pruning would remove it, but keeps it because it may have left the data by mistake
     */
    public record Leftover(
            String module,
            String name,
            boolean access,
            String fate,
            @Nullable String reason,
            boolean waits) {}

    public NodeWork {
        modules = List.copyOf(modules);
        forgotten = Set.copyOf(forgotten);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
        leftovers = List.copyOf(leftovers);
        notes = List.copyOf(notes);
    }

    /** A plan without leftovers and notes. */
    public NodeWork(
            List<ModuleWork> modules, Set<HandlerRef> forgotten, List<Problem> problems, List<Problem> warnings) {
        this(modules, forgotten, problems, warnings, List.of(), List.of());
    }

    /** The resources to change, of all modules and in order. */
    public List<PlannedResource> resources() {
        return modules.stream().flatMap(module -> module.resources().stream()).toList();
    }

    /**
     * Returns this plan if it can be applied.
     *
     * @throws SuilException if a resource would fail, with every such problem
     */
    public NodeWork orThrow() {
        SuilException.throwIfAny(problems);
        return this;
    }

    /**
     * The plan as text: differences with diffs, the summary of each operation, and the problems. Secrets are omitted.
     */
    @Override
    public String toString() {
        return PlanText.of(this, true);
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
        return new NodeWork(
                modules.stream().map(module -> module.without(left)).toList(),
                forgotten,
                problems,
                warnings,
                leftovers,
                notes);
    }

    /** Returns this plan without its handlers, which stay pending. */
    public NodeWork withoutHandlers() {
        return new NodeWork(
                modules.stream()
                        .map(module -> new ModuleWork(module.module(), module.resources(), List.of()))
                        .toList(),
                forgotten,
                problems,
                warnings,
                leftovers,
                notes);
    }

    @JsonValue
    Map<String, @Nullable Object> json() {
        return PlanJson.of(this);
    }
}
