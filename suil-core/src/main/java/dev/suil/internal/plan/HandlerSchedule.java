package dev.suil.internal.plan;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.PlannedHandler;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides after which part of a plan each handler runs. Use an instance for one plan. */
final class HandlerSchedule {

    private final List<ModulePart> parts;
    private final Handlers handlers;
    private final Set<HandlerRef> pending;
    private final Map<ResourceId, Set<HandlerRef>> notifies = new LinkedHashMap<>();
    /** The handlers to run, by the position of the part after which they run. */
    private final Map<Integer, Map<HandlerRef, Set<ResourceId>>> due = new HashMap<>();

    HandlerSchedule(List<Desired> desired, List<ModulePart> parts, Set<HandlerRef> pending) {
        this.parts = parts;
        this.handlers = new Handlers(desired);
        this.pending = pending;
        collectNotifies(desired);
    }

    /** Collects handlers. A resource declared by two modules is changed once, and notifies the handlers of both. */
    private void collectNotifies(List<Desired> desired) {
        for (Desired module : desired) {
            if (module.touched()) {
                for (Desired.Item item : module.resources()) {
                    Set<HandlerRef> refs = notifies.computeIfAbsent(item.id(), id -> new LinkedHashSet<>());
                    for (String notify : item.declared().notifies()) {
                        handlers.find(module.module(), notify).ifPresent(refs::add);
                    }
                }
            }
        }
    }

    /** Returns the pending handlers that are no longer declared. */
    Set<HandlerRef> placePending() {
        Set<HandlerRef> forgotten = new LinkedHashSet<>();
        for (HandlerRef handler : pending) {
            int part = ModulePart.first(parts, handler.module());
            if (handler.equals(UnitFiles.RELOAD)) {
                need(0, handler);
            } else if (!handlers.isDeclared(handler)) {
                forgotten.add(handler);
            } else if (part >= 0) {
                need(part, handler);
            }
        }
        return forgotten;
    }

    /** Plans the handlers of a change in the part at {@code position}, and returns them. */
    List<HandlerRef> notify(ResourceId change, int position) {
        List<HandlerRef> notified = List.copyOf(notifies.getOrDefault(change, Set.of()));
        notified.forEach(handler -> due(position, handler).add(change));
        return notified;
    }

    List<PlannedHandler> after(int position) {
        List<PlannedHandler> run = new ArrayList<>();
        Map<HandlerRef, Set<ResourceId>> here = due.getOrDefault(position, Map.of());
        // Handlers run in the order in which resources name them, no matter which of those resources changed. Other
        // pending handlers follow.
        Stream.concat(notifies.values().stream().flatMap(Set::stream), here.keySet().stream())
                .distinct()
                .filter(here::containsKey)
                .forEach(handler -> {
                    Set<ResourceId> notifiedBy = here.getOrDefault(handler, Set.of());
                    (notifiedBy.isEmpty() ? handlers.pending(handler) : handlers.operation(handler))
                            .ifPresent(operation -> run.add(
                                    new PlannedHandler(handler, operation, notifiedBy, pending.contains(handler))));
                });
        return handlers.sorted(run);
    }

    /** Plans a handler for the end of its module's first part, or of the notifying part if that comes later. */
    private Set<ResourceId> due(int notifying, HandlerRef handler) {
        return need(Math.max(notifying, ModulePart.first(parts, handler.module())), handler);
    }

    private Set<ResourceId> need(int position, HandlerRef handler) {
        return due.computeIfAbsent(position, at -> new LinkedHashMap<>())
                .computeIfAbsent(handler, ref -> new LinkedHashSet<>());
    }
}
