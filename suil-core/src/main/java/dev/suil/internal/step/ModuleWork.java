package dev.suil.internal.step;

import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The changes for one module, or for a part of it that ends where its handlers run.
 *
 * @param resources the resources to change, in order
 * @param handlers the handlers that may run at the end, in order; {@link #due} selects those that must run
 */
public record ModuleWork(String module, List<PlannedResource> resources, List<PlannedHandler> handlers) {

    public ModuleWork {
        resources = List.copyOf(resources);
        handlers = List.copyOf(handlers);
    }

    /** Whether the node matches the module, and no handler is pending. */
    public boolean isEmpty() {
        return resources.isEmpty() && handlers.isEmpty();
    }

    /** The handlers to run after the resources in {@code changed} changed. Reloads or restarts a service only once. */
    public List<PlannedHandler> due(Set<ResourceId> changed) {
        List<PlannedHandler> due = new ArrayList<>();
        for (PlannedHandler next : handlers) {
            if (next.isDue(changed) && due.stream().noneMatch(before -> before.covers(next))) {
                due.removeIf(next::covers);
                due.add(next);
            }
        }
        return due;
    }

    /** The handlers that are due after the {@code certain} changes, then those that only an undecided change notifies. */
    public List<PlannedHandler> mayRun(Set<ResourceId> certain) {
        List<PlannedHandler> due = due(certain);
        return Stream.concat(
                        due.stream(),
                        handlers.stream()
                                .filter(one ->
                                        !one.isDue(certain) && due.stream().noneMatch(other -> other.covers(one))))
                .toList();
    }

    ModuleWork without(Set<ResourceId> left) {
        return new ModuleWork(
                module,
                resources.stream()
                        .filter(resource -> !left.contains(resource.id()))
                        .toList(),
                handlers.stream()
                        .map(handler -> handler.without(left))
                        .filter(handler ->
                                handler.pending() || !handler.notifiedBy().isEmpty())
                        .toList());
    }

    /** All operations of the resources and handlers, in order. */
    public List<Operation> operations() {
        return Stream.concat(
                        resources.stream().flatMap(resource -> resource.operations().stream()),
                        handlers.stream().map(PlannedHandler::operation))
                .toList();
    }
}
