package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.order.HandlerSchedule;
import dev.suil.internal.plan.order.ModulePart;
import dev.suil.internal.plan.warn.AffectedModules;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.contract.FileCheck;
import dev.suil.internal.types.contract.PathFacts;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The order of one round of an apply. In the first round, items that the plan found right have turns too: one is read
 * again at its place if an earlier step has unsettled its facts, and an earlier item after a step has replaced its folder.
 * Such a look is a {@link PlannedResource} without changes.
 */
final class Turns {

    private final List<ModuleWork> plans;
    private final List<Desired> desired;
    private final boolean runsHandlers;
    private final boolean defers;

    /** The items of each of {@link #plans}; empty if only planned resources have turns. */
    private List<ModulePart> parts;

    /** The modules whose right items are looked at. The last reading checks no others either. */
    private final Set<String> affected;

    private final Map<ResourceId, Turn> items = new LinkedHashMap<>();
    private final Set<ResourceId> planned = new HashSet<>();
    private final Lazy<HandlerSchedule> schedule;
    private final Lazy<PathFacts> paths;

    private final Set<Fact<?, ?>> unsettled = new HashSet<>();

    /** The items that have had their turn, and judge what later steps write. */
    private final Set<ResourceId> beforeHandlers = new LinkedHashSet<>();

    private boolean afterHandler;
    private int position;

    private record Turn(int number, Desired module, Desired.Item item) {}

    /** Only the resources of {@code plan} have turns. */
    static Turns ofPlan(NodeWork plan, List<Desired> desired) {
        return new Turns(plan, desired, List.of(), Set.of(), Facts.none(), Set.of(), false);
    }

    static Turns ofFirstRound(NodeWork work, CheckedPlan plan, boolean runsHandlers) {
        NodePlanner.Result planned = plan.planned();
        return new Turns(
                work,
                planned.desired(),
                planned.parts(),
                AffectedModules.of(plan.found().node(), planned.due()),
                planned.facts(),
                plan.found().probe().pending(),
                runsHandlers);
    }

    private Turns(
            NodeWork plan,
            List<Desired> desired,
            List<ModulePart> parts,
            Set<String> affected,
            Facts facts,
            Set<HandlerRef> pending,
            boolean runsHandlers) {
        this.plans = new ArrayList<>(plan.modules());
        this.desired = desired;
        this.parts = parts;
        this.affected = new HashSet<>(affected);
        this.runsHandlers = runsHandlers;
        this.defers = desired.stream().anyMatch(Desired::defersHandlers);
        this.paths = new Lazy<>(() -> new PathFacts(facts, Desired.resources(desired)));
        this.schedule = new Lazy<>(() -> schedule(plan, parts, pending));
        plan.resources().forEach(resource -> planned.add(resource.id()));
        for (ModulePart part : parts) {
            part.resources().forEach(item -> items.putIfAbsent(item.id(), new Turn(items.size(), part.module(), item)));
        }
    }

    private HandlerSchedule schedule(NodeWork plan, List<ModulePart> all, Set<HandlerRef> pending) {
        HandlerSchedule handlers = new HandlerSchedule(desired, all, pending);
        handlers.placePending();
        for (int at = 0; at < all.size(); at++) {
            for (PlannedResource step : plan.modules().get(at).resources()) {
                handlers.notify(step.id(), step.notifies(), at);
            }
        }
        return handlers;
    }

    static boolean isLook(PlannedResource resource) {
        return resource.changes().isEmpty() && resource.operations().isEmpty() && resource.with() == null;
    }

    boolean isOver() {
        return position == plans.size();
    }

    /** The part that has its turn, with the steps that its looks have found. */
    ModuleWork current() {
        return plans.get(position);
    }

    /** The current part with the deferred handlers that earlier changes may have notified, and with those changes. */
    ModuleWork withDeferred() {
        if (!defers) {
            return current();
        }
        List<PlannedResource> resources = new ArrayList<>();
        List<PlannedHandler> handlers = new ArrayList<>(current().handlers());
        Set<ResourceId> passed = plans.subList(0, position + 1).stream()
                .flatMap(part -> part.resources().stream())
                .map(PlannedResource::id)
                .collect(Collectors.toSet());
        later().filter(handler -> !Collections.disjoint(handler.notifiedBy(), passed))
                .forEach(handlers::add);
        plans.subList(0, position).stream()
                .flatMap(part -> part.resources().stream())
                .filter(step -> handlers.stream()
                        .anyMatch(handler -> handler.notifiedBy().contains(step.id())))
                .forEach(resources::add);
        resources.addAll(current().resources());
        return new ModuleWork(current().module(), resources, handlers);
    }

    /** The deferred handlers whose turn has not come. Those of the current part have it once its resources are {@code done}. */
    Set<HandlerRef> deferred(boolean done) {
        Set<HandlerRef> all = later().map(PlannedHandler::handler).collect(Collectors.toCollection(HashSet::new));
        for (PlannedHandler own : current().handlers()) {
            if (done) {
                all.remove(own.handler());
            } else if (isDeferred(own)) {
                all.add(own.handler());
            }
        }
        return all;
    }

    private Stream<PlannedHandler> later() {
        return plans.stream()
                .skip(position + 1L)
                .flatMap(part -> part.handlers().stream())
                .filter(this::isDeferred);
    }

    private boolean isDeferred(PlannedHandler handler) {
        return defers && Desired.isDeferred(desired, handler.handler());
    }

    void advance() {
        position++;
        beforeHandlers.clear();
    }

    List<ModuleWork> rest() {
        return List.copyOf(plans.subList(position, plans.size()));
    }

    /** The handlers that the rest may run. */
    Set<HandlerRef> handlers() {
        return rest().stream()
                .flatMap(part -> part.handlers().stream())
                .map(PlannedHandler::handler)
                .collect(Collectors.toSet());
    }

    /** Puts the rest in another order. What is right then waits for the last reading. */
    void reorder(List<ModuleWork> rest) {
        plans.subList(position, plans.size()).clear();
        plans.addAll(rest);
        parts = List.of();
    }

    /** The planned resources of the current part, with a look in the place of each item that something follows. */
    Deque<PlannedResource> queue() {
        if (parts.isEmpty() || !affected.contains(current().module())) {
            return new ArrayDeque<>(current().resources());
        }
        Deque<Turn> right = new ArrayDeque<>();
        for (Desired.Item item : parts.get(position).resources()) {
            Turn turn = turn(item.id());
            if (!planned.contains(item.id())
                    && turn.module().module().equals(current().module())
                    && mayBeLookedAt(turn)) {
                right.add(turn);
            }
        }
        Deque<PlannedResource> queue = new ArrayDeque<>();
        for (PlannedResource resource : current().resources()) {
            // Nothing comes between resources that share an operation.
            while (!right.isEmpty()
                    && resource.with() == null
                    && right.element().number() < turn(resource.id()).number()) {
                queue.add(look(right.remove()));
            }
            queue.add(resource);
        }
        if (!current().handlers().isEmpty() || rest().stream().skip(1).anyMatch(later -> !later.isEmpty())) {
            right.forEach(turn -> queue.add(look(turn)));
        }
        return queue;
    }

    /**
     * Whether an item may no longer be right.
     *
     * @param more what the steps that are about to be sent unsettle
     * @param handlersDue whether handlers of the current part are waiting to run
     */
    boolean isUnsettled(PlannedResource look, Set<Fact<?, ?>> more, BooleanSupplier handlersDue) {
        if (!afterHandler
                && Collections.disjoint(unsettled, look.reads())
                && Collections.disjoint(more, look.reads())) {
            return false;
        }
        Footprint footprint = look.declared().resource().footprint();
        // A check would fail for want of the restart. After a restart, the watch judges the services.
        return footprint.claims().isEmpty()
                ? !parts.isEmpty() && !handlersDue.getAsBoolean()
                : !afterHandler || HandlerUnits.units(footprint).findAny().isEmpty();
    }

    /** Whether the item of a look is declared whatever the facts are. Any other may be gone at the last reading. */
    boolean isFixed(PlannedResource look) {
        return turn(look.id()).module().fixed().test(look.declared());
    }

    String moduleOf(PlannedResource resource) {
        return items.containsKey(resource.id())
                ? turn(resource.id()).module().module()
                : current().module();
    }

    /** Leaves the items that are right to the last reading, because later ones may depend on one that has to wait for it. */
    void stopLooking(Deque<PlannedResource> queue) {
        affected.clear();
        queue.removeIf(Turns::isLook);
    }

    /** Adds the step that a look has found, and its handlers. */
    void found(PlannedResource step) {
        HandlerSchedule handlers = schedule.get();
        handlers.notify(step.id(), step.notifies(), position);
        for (int at = position; at < plans.size(); at++) {
            List<PlannedResource> resources = new ArrayList<>(plans.get(at).resources());
            if (at == position
                    && resources.stream().noneMatch(other -> other.id().equals(step.id()))) {
                resources.add(step);
            }
            boolean notifies = runsHandlers && !step.notifies().isEmpty();
            plans.set(
                    at,
                    new ModuleWork(
                            plans.get(at).module(),
                            resources,
                            notifies ? handlers.after(at) : plans.get(at).handlers()));
        }
    }

    void handlerRuns() {
        afterHandler = true;
    }

    /** Notes steps that were sent. Returns the looks at earlier items that have to follow at once. */
    List<PlannedResource> after(List<PlannedResource> steps, Collection<PlannedResource> queue) {
        Set<Fact<?, ?>> now = new HashSet<>();
        Set<Turn> again = new TreeSet<>(Comparator.comparingInt(Turn::number));
        for (PlannedResource step : steps) {
            now.addAll(step.unsettles());
            again.addAll(reopenedBy(step));
        }
        unsettled.addAll(now);
        if (!parts.isEmpty() && !withDeferred().handlers().isEmpty()) {
            noteJudges(steps, now);
        }
        if (!again.isEmpty()) {
            Set<ResourceId> waiting = queue.stream().map(PlannedResource::id).collect(Collectors.toSet());
            again.removeIf(turn -> waiting.contains(turn.item().id()));
        }
        return again.stream().map(Turns::look).toList();
    }

    /** Whether looks may have to follow this step at once. */
    boolean reopens(PlannedResource step) {
        return !reopenedBy(step).isEmpty();
    }

    private List<Turn> reopenedBy(PlannedResource step) {
        if (parts.isEmpty() || !items.containsKey(step.id()) || isLook(step)) {
            return List.of();
        }
        Resource resource = step.declared().resource();
        Set<Fact<?, ?>> replaced = Replaced.by(resource, step.changes())
                .map(folder -> paths.get().in(folder, resource))
                .orElse(Set.of());
        return replaced.isEmpty()
                ? List.of()
                : items.values().stream()
                        .limit(turn(step.id()).number())
                        .filter(turn -> mayBeLookedAt(turn)
                                && !Collections.disjoint(
                                        turn.item().declared().resource().reads(), replaced)
                                && turn.module().mustHold(turn.item().declared()))
                        .toList();
    }

    /** Finds the checks of the files that these steps write, and the earlier folders whose owner holds for them. */
    private void noteJudges(List<PlannedResource> steps, Set<Fact<?, ?>> now) {
        int last = steps.stream()
                .filter(step -> items.containsKey(step.id()))
                .mapToInt(step -> turn(step.id()).number())
                .max()
                .orElse(0);
        for (Turn turn : items.values()) {
            Resource resource = turn.item().declared().resource();
            Optional<FileCheck> check = FileCheck.of(resource);
            if (check.isEmpty() && DirectoryResource.recursive(resource).isEmpty()) {
                continue;
            }
            boolean written = check.isPresent()
                    && steps.stream()
                            .anyMatch(step -> !Collections.disjoint(
                                    step.declared().resource().fills(),
                                    check.get().files()));
            boolean passed = turn.number() < last
                    && turn.module().module().equals(current().module())
                    && !Collections.disjoint(resource.reads(), now);
            if ((written || passed) && !turn.item().declared().optional()) {
                beforeHandlers.add(turn.item().id());
            }
        }
    }

    /** Notes that these resources are read again now. */
    void reading(List<PlannedResource> resources) {
        resources.forEach(resource -> beforeHandlers.remove(resource.id()));
    }

    /** The looks that must come before the handlers of the current part. */
    List<PlannedResource> beforeHandlers() {
        List<PlannedResource> looks =
                beforeHandlers.stream().map(this::turn).map(Turns::look).toList();
        beforeHandlers.clear();
        return looks;
    }

    private Turn turn(ResourceId id) {
        return Objects.requireNonNull(items.get(id));
    }

    private static boolean mayBeLookedAt(Turn turn) {
        Desired.Item item = turn.item();
        return !Removing.is(item)
                && !Remarks.isRemark(item)
                && !(item.applied() instanceof PreparedResource)
                && turn.module().late(item.id()).isEmpty();
    }

    private static PlannedResource look(Turn turn) {
        return new PlannedResource(
                turn.item().declared(),
                List.of(),
                List.of(),
                null,
                List.of(),
                true,
                Set.of(),
                List.of(),
                List.of(),
                null);
    }
}
