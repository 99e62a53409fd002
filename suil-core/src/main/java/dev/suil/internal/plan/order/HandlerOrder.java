package dev.suil.internal.plan.order;

import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.support.data.ListOrder;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Handlers keep the order of each {@code notify} list. The own handlers of a module keep that of their definition, and
 * a reboot and its check come last. A {@code handler_order} outranks the lists and the definitions.
 */
public final class HandlerOrder {

    private final List<Desired> modules;
    private final Handlers handlers;
    private final Map<HandlerRef, Integer> definitions = new HashMap<>();

    /** What {@code handler_order} says. */
    private final ListOrder<String> stated = new ListOrder<>();

    public HandlerOrder(List<Desired> modules) {
        this.modules = modules;
        this.handlers = new Handlers(modules);
        for (Desired module : modules) {
            module.handlers()
                    .keySet()
                    .forEach(name -> definitions.put(new HandlerRef(module.module(), name), definitions.size()));
            stated.add(module.timing().order());
        }
    }

    /** The handlers that an item of {@code module} notifies, as it lists them. */
    List<HandlerRef> listed(Desired module, DeclaredResource item) {
        return item.notifies().stream()
                .flatMap(notify -> handlers.find(module.module(), notify).stream())
                .toList();
    }

    /**
     * @param due in the order in which the changes name them
     * @param changed the lists of the items that change
     * @param all the lists of all items. They decide only what nothing else does, as for pending handlers
     */
    List<PlannedHandler> sorted(
            List<PlannedHandler> due, Collection<List<HandlerRef>> changed, Collection<List<HandlerRef>> all) {
        if (due.size() < 2) {
            return due;
        }
        List<PlannedHandler> listed = decided(due, changed, all).sorted(defined(due), one -> name(one.handler()));
        return staged(stated.sorted(listed, one -> one.handler().name()));
    }

    /** What the lists and the definitions say about the order of these handlers. */
    private ListOrder<Object> decided(
            List<PlannedHandler> due, Collection<List<HandlerRef>> changed, Collection<List<HandlerRef>> all) {
        ListOrder<Object> order = new ListOrder<>();
        changed.forEach(list -> order.add(names(byDefinition(list))));
        order.add(names(defined(due).stream()
                .map(PlannedHandler::handler)
                .filter(definitions::containsKey)
                .toList()));
        all.forEach(list -> order.add(names(byDefinition(list))));
        return order;
    }

    /** Gives the own handlers of modules the order of their definition. */
    private List<PlannedHandler> defined(List<PlannedHandler> due) {
        return inTheirPlaces(due, one -> definitions.containsKey(one.handler()), one -> definition(one.handler()));
    }

    /** Puts a reboot and its check last. */
    private List<PlannedHandler> staged(List<PlannedHandler> due) {
        return due.stream()
                .sorted(Comparator.comparingInt(one -> stage(one.handler())))
                .toList();
    }

    /** A warning for each list whose order cannot be kept. */
    public List<Problem> warnings() {
        List<Problem> warnings = new ArrayList<>();
        ListOrder<Object> order = new ListOrder<>();
        Set<List<HandlerRef>> seen = new HashSet<>();
        for (Desired module : modules) {
            for (Desired.Item item : module.touched() ? module.resources() : List.<Desired.Item>of()) {
                DeclaredResource declared = item.declared();
                if (declared.notifies().size() > 1 && seen.add(listed(module, declared))) {
                    disorder(module, listed(module, declared), order)
                            .ifPresent(text -> warnings.add(Problem.of(
                                    ProblemCode.MODULE_RESOURCE, declared.place(), item.id() + ": " + text)));
                }
            }
        }
        return warnings;
    }

    private Optional<String> disorder(Desired module, List<HandlerRef> list, ListOrder<Object> order) {
        List<HandlerRef> defined = byDefinition(list);
        List<String> lost = order.add(names(defined)).stream()
                .map(name -> defined.get(names(defined).indexOf(name)).name())
                .toList();
        for (int at = 0; at < list.size(); at++) {
            HandlerRef first = list.get(at);
            if (!first.equals(defined.get(at))) {
                return Optional.of(
                        Messages.text("HandlerOrder.definition", defined.get(at).name(), first.name()));
            } else if (at + 1 < list.size() && turn(module, first) > turn(module, list.get(at + 1))) {
                return Optional.of(
                        Messages.text("HandlerOrder.later", list.get(at + 1).name(), first.name(), first.module()));
            }
        }
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.text("HandlerOrder.disagree", lost.get(0), lost.get(1)));
    }

    /** Grows with the time at which a handler runs, whatever the lists say. */
    private int turn(Desired notifying, HandlerRef handler) {
        List<String> names = modules.stream().map(Desired::module).toList();
        int own = Desired.isDeferred(modules, handler) ? names.size() : names.indexOf(handler.module());
        return 3 * Math.max(names.indexOf(notifying.module()), own) + stage(handler);
    }

    private int stage(HandlerRef handler) {
        return Desired.isCheck(modules, handler) ? 2 : handler.name().equals(BuiltInHandlers.REBOOT) ? 1 : 0;
    }

    private List<HandlerRef> byDefinition(List<HandlerRef> list) {
        List<HandlerRef> sorted = list;
        for (HandlerRef own : list.size() < 2 ? List.<HandlerRef>of() : list) {
            sorted = inTheirPlaces(
                    sorted,
                    other -> definitions.containsKey(other) && other.module().equals(own.module()),
                    this::definition);
        }
        return sorted;
    }

    private int definition(HandlerRef handler) {
        return definitions.getOrDefault(handler, -1);
    }

    /** Sorts the {@code chosen} items, and leaves the others where they are. */
    public static <T> List<T> inTheirPlaces(List<T> items, Predicate<T> chosen, ToIntFunction<T> rank) {
        Iterator<T> next = items.stream()
                .filter(chosen)
                .sorted(Comparator.comparingInt(rank))
                .iterator();
        List<T> sorted = new ArrayList<>();
        items.forEach(item -> sorted.add(chosen.test(item) ? next.next() : item));
        return sorted;
    }

    private static List<Object> names(List<HandlerRef> list) {
        return list.stream().map(HandlerOrder::name).toList();
    }

    /** A restart replaces the reload of its service, so it takes the place of that too. */
    private static Object name(HandlerRef handler) {
        return Objects.requireNonNullElse(HandlerRef.service(handler.name()), handler);
    }
}
