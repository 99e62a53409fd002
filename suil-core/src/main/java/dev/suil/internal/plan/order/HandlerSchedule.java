package dev.suil.internal.plan.order;

import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides after which part of a plan each handler runs. Use an instance for one plan. */
public final class HandlerSchedule {

    private final List<Desired> desired;
    private final List<ModulePart> parts;
    private final Handlers handlers;
    private final HandlerOrder order;
    private final Set<HandlerRef> pending;
    /** A resource that two modules declare is changed once, and has the lists of both. */
    private final Map<ResourceId, Set<List<HandlerRef>>> lists = new LinkedHashMap<>();
    /** The handlers of the items in modules that the run leaves out. */
    private final Map<ResourceId, List<HandlerRef>> leftOut = new HashMap<>();
    /** The handlers that an item of this run names. */
    private final Set<HandlerRef> named = new HashSet<>();
    /** The handlers to run, by the position of the part after which they run. */
    private final Map<Integer, Map<HandlerRef, Set<ResourceId>>> due = new HashMap<>();

    private final Set<List<HandlerRef>> ofChanges = new LinkedHashSet<>();
    private final Set<List<HandlerRef>> ofAll = new LinkedHashSet<>();

    public HandlerSchedule(List<Desired> desired, List<ModulePart> parts, Set<HandlerRef> pending) {
        this.desired = desired;
        this.parts = parts;
        this.handlers = new Handlers(desired);
        this.order = new HandlerOrder(desired);
        this.pending = pending;
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (item.declared().notifies().isEmpty()) {
                    continue;
                }
                List<HandlerRef> list = order.listed(module, item.declared());
                if (!module.touched()) {
                    leftOut.computeIfAbsent(item.id(), id -> new ArrayList<>()).addAll(list);
                } else {
                    named.addAll(list);
                    lists.computeIfAbsent(item.id(), id -> new LinkedHashSet<>())
                            .add(list);
                    ofAll.add(list);
                }
            }
        }
    }

    /** Returns the pending handlers that are no longer declared. */
    public Set<HandlerRef> placePending() {
        Set<HandlerRef> forgotten = new LinkedHashSet<>();
        // In the order in which the items name them.
        Stream.concat(ofAll.stream().flatMap(List::stream).filter(pending::contains), pending.stream())
                .distinct()
                .forEach(handler -> {
                    int part = ModulePart.first(parts, handler.module());
                    if (handler.equals(UnitFiles.RELOAD)) {
                        need(0, handler);
                    } else if (!handlers.isDeclared(handler)) {
                        forgotten.add(handler);
                    } else if (part >= 0) {
                        need(part, handler);
                    }
                });
        return forgotten;
    }

    /** The handlers of these resources. */
    public List<HandlerRef> of(List<ResourceId> resources) {
        return resources.stream()
                .flatMap(id -> lists.getOrDefault(id, Set.of()).stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** The handlers of a change that also does the work of {@code later}, whose module the run may leave out. */
    public List<HandlerRef> of(ResourceId change, ResourceId later) {
        return Stream.concat(of(List.of(change, later)).stream(), leftOut.getOrDefault(later, List.of()).stream())
                .distinct()
                .toList();
    }

    /** Plans the handlers of a change in the part at {@code position}. Those that no item of this run names stay pending. */
    public void notify(ResourceId change, List<HandlerRef> notified, int position) {
        ofChanges.addAll(lists.getOrDefault(change, Set.of()));
        notified.stream()
                .filter(named::contains)
                .forEach(handler -> due(position, handler).add(change));
    }

    public List<PlannedHandler> after(int position) {
        List<PlannedHandler> run = new ArrayList<>();
        due.getOrDefault(position, Map.of())
                .forEach((handler, notifiedBy) -> (notifiedBy.isEmpty()
                                ? handlers.pending(handler)
                                : handlers.operation(handler))
                        .ifPresent(operation -> run.add(
                                new PlannedHandler(handler, operation, notifiedBy, pending.contains(handler)))));
        return order.sorted(run, ofChanges, ofAll);
    }

    /** Plans a handler for the end of its module's first part, or of the notifying part if that comes later. */
    private Set<ResourceId> due(int notifying, HandlerRef handler) {
        ModulePart part = parts.get(notifying);
        int own = part.early() ? ModulePart.first(parts, part.module().module()) : notifying;
        return need(Math.max(own, ModulePart.first(parts, handler.module())), handler);
    }

    private Set<ResourceId> need(int position, HandlerRef handler) {
        int turn = parts.isEmpty()
                ? position
                : ModulePart.turn(parts, position, handler.name(), Desired.isDeferred(desired, handler));
        return due.computeIfAbsent(turn, at -> new LinkedHashMap<>())
                .computeIfAbsent(handler, ref -> new LinkedHashSet<>());
    }
}
