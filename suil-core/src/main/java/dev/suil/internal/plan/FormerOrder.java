package dev.suil.internal.plan;

import dev.suil.internal.declared.BuiltInHandlers;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.declared.HandlerTiming;
import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.step.Step;
import dev.suil.internal.support.data.ListOrder;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedHandler;
import dev.suil.plan.PlannedResource;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The order of handlers up to suil 0.5.0: as the items first name them, whichever of those items change. */
public final class FormerOrder {

    private final HandlerOrder order;
    private final Handlers handlers;
    private final List<Notifier> notifiers = new ArrayList<>();
    private final List<HandlerRef> named;

    private record Notifier(Desired module, Desired.Item item, List<HandlerRef> list) {}

    public FormerOrder(List<Desired> modules) {
        this.order = new HandlerOrder(modules);
        this.handlers = new Handlers(modules);
        Map<ResourceId, List<HandlerRef>> byResource = new LinkedHashMap<>();
        for (Desired module : modules) {
            for (Desired.Item item : module.touched() ? module.resources() : List.<Desired.Item>of()) {
                List<HandlerRef> list = order.listed(module, item.declared());
                byResource.computeIfAbsent(item.id(), id -> new ArrayList<>()).addAll(list);
                if (!list.isEmpty()) {
                    notifiers.add(new Notifier(module, item, list));
                }
            }
        }
        this.named =
                byResource.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** Returns {@code plan} with its handlers in this order. */
    public NodePlan of(NodePlan plan) {
        return new NodePlan(
                plan.modules().stream()
                        .map(part -> new ModulePlan(part.module(), part.resources(), sorted(part.handlers())))
                        .toList(),
                plan.forgotten(),
                plan.problems(),
                plan.warnings());
    }

    private List<PlannedHandler> sorted(List<PlannedHandler> due) {
        return order.staged(order.defined(due.stream()
                .sorted(Comparator.comparingInt(
                        one -> named.contains(one.handler()) ? named.indexOf(one.handler()) : named.size()))
                .toList()));
    }

    /**
     * A warning for each two handlers that have changed places, although no list and no definition asks for that.
     *
     * @param due without the commands that are not due
     */
    public static List<Problem> warnings(List<Desired> modules, NodePlan due) {
        if (due.modules().stream().allMatch(part -> part.handlers().size() < 2)) {
            return List.of();
        }
        Set<ResourceId> right = due.resources().stream()
                .filter(step -> Step.of(step).recheckedAfter() != null)
                .map(PlannedResource::id)
                .collect(Collectors.toSet());
        FormerOrder former = new FormerOrder(modules);
        return due.without(right).modules().stream()
                .flatMap(part -> former.warnings(part.handlers(), Desired::ready).stream())
                .toList();
    }

    /** Like {@link #warnings(List, NodePlan)}, for a host on which these resources change. */
    public static List<Problem> warnings(List<Desired> modules, Set<ResourceId> changing, Predicate<Desired> isReady) {
        List<ModulePart> parts = ModulePart.of(modules);
        HandlerSchedule schedule = new HandlerSchedule(modules, parts, Set.of());
        Set<ResourceId> left = new HashSet<>(changing);
        for (int at = 0; at < parts.size(); at++) {
            for (Desired.Item item : parts.get(at).resources()) {
                if (left.remove(item.id())) {
                    schedule.notify(item.id(), schedule.of(List.of(item.id())), at);
                }
            }
        }
        FormerOrder former = new FormerOrder(modules);
        return IntStream.range(0, parts.size())
                .mapToObj(at -> former.warnings(schedule.after(at), isReady))
                .flatMap(List::stream)
                .toList();
    }

    private List<Problem> warnings(List<PlannedHandler> due, Predicate<Desired> isReady) {
        List<PlannedHandler> now = due.stream().filter(one -> acts(one, due)).toList();
        List<PlannedHandler> then = sorted(due).stream().filter(now::contains).toList();
        if (now.equals(then)) {
            return List.of();
        }
        ListOrder<Object> decided = order.decided(
                due,
                notifiers.stream()
                        .filter(one -> due.stream().anyMatch(handler -> isChanged(one, handler)))
                        .map(Notifier::list)
                        .toList(),
                notifiers.stream().map(Notifier::list).toList());
        List<Problem> warnings = new ArrayList<>();
        for (int at = 0; at < now.size(); at++) {
            PlannedHandler first = now.get(at);
            for (PlannedHandler second : now.subList(at + 1, now.size())) {
                if (then.indexOf(second) < then.indexOf(first)
                        && !decided.relates(HandlerOrder.name(first.handler()), HandlerOrder.name(second.handler()))) {
                    warning(first, second, isReady).ifPresent(warnings::add);
                }
            }
        }
        return warnings;
    }

    private boolean acts(PlannedHandler one, List<PlannedHandler> due) {
        HandlerRef handler = one.handler();
        return !handler.equals(UnitFiles.RELOAD)
                && !handlers.isIdle(handler)
                && due.stream()
                        .map(other -> other.handler().name())
                        .noneMatch(other ->
                                !other.equals(handler.name()) && BuiltInHandlers.covers(other, handler.name()));
    }

    private static boolean isChanged(Notifier notifier, PlannedHandler handler) {
        return handler.notifiedBy().contains(notifier.item().id())
                && notifier.list().contains(handler.handler());
    }

    /** Empty if only ready modules notify them, whose lists users cannot edit, or modules with a key that 0.5.0 lacked. */
    private Optional<Problem> warning(PlannedHandler first, PlannedHandler second, Predicate<Desired> isReady) {
        return Stream.of(second, first)
                .flatMap(handler -> notifiers.stream().filter(one -> isChanged(one, handler)))
                .filter(one -> !isReady.test(one.module())
                        && one.module().timing().equals(HandlerTiming.USUAL)
                        && !Removing.is(one.item()))
                .findFirst()
                .map(one -> Problem.of(
                                ProblemCode.MODULE_UPGRADE,
                                one.item().declared().place(),
                                Messages.text(
                                        "FormerOrder.differs",
                                        written(one, first.handler()),
                                        written(one, second.handler())))
                        .withHint(Messages.text(
                                "FormerOrder.hint",
                                list(one, second.handler(), first.handler()),
                                list(one, first.handler(), second.handler()))));
    }

    /** The item's list, with both handlers in the place of the one that it has. */
    private static String list(Notifier notifier, HandlerRef earlier, HandlerRef later) {
        return notifier.list().stream()
                .flatMap(one -> one.equals(earlier) || one.equals(later) ? Stream.of(earlier, later) : Stream.of(one))
                .distinct()
                .map(one -> written(notifier, one))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static String written(Notifier notifier, HandlerRef handler) {
        return handler.module().equals(notifier.module().module()) ? handler.name() : handler.toString();
    }
}
