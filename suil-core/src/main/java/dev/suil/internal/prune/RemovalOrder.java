package dev.suil.internal.prune;

import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts the removals of a run among the declared resources, at their {@link RemovalPlaces}, with their handlers. */
public final class RemovalOrder {

    /** The name under which the removals before the first module are planned. No module can have it. */
    public static final String FIRST = "(leftovers)";

    /** The name for the removals that wait until everything declared has passed its checks. */
    public static final String LAST = "(cleanup)";

    private final Ledger ledger;
    private final Collection<Removing> removals;
    private final Set<String> inTheWay;
    private final Set<ResourceId> changing;
    private final Facts facts;

    /** The modules that lose a service or a package. Their own handlers could start it again, or need it. */
    private final Set<String> dismantled = new HashSet<>();

    /** The services that pruning stops, by the names in handlers. */
    private final Set<String> stopped = new HashSet<>();

    /**
     * @param inTheWay the keys of the leftovers whose path a declared resource needs or edits
     * @param changing the declared resources that the apply may change
     */
    RemovalOrder(
            Ledger ledger, Collection<Removing> removals, Set<String> inTheWay, Set<ResourceId> changing, Facts facts) {
        this.ledger = ledger;
        this.removals = removals;
        this.inTheWay = inTheWay;
        this.changing = changing;
        this.facts = facts;
        for (Removing removal : removals) {
            LedgerEntry entry = removal.entry();
            if (removal.removable().serves()) {
                dismantled.add(entry.applied().module());
                Optional<String> unit = removal.removable() instanceof FileRemoval file
                        ? file.stoppedUnit(removal.past(), facts)
                        : Optional.of(entry.key().replaceFirst("^\\S+ ", ""))
                                .filter(any -> removal.past().created());
                unit.ifPresent(name -> stopped.add(name.replaceFirst("\\.service$", "")));
            }
        }
    }

    /** Whether {@code module} only holds removals. */
    public static boolean isOwn(String module) {
        return module.equals(FIRST) || module.equals(LAST);
    }

    /** @param done the resources that the apply has changed so far */
    List<Desired> merged(List<Desired> desired, Set<ResourceId> done) {
        RemovalPlaces places = new RemovalPlaces(
                desired.stream().filter(Desired::touched).toList(),
                changing,
                ledger.entries().stream().map(LedgerEntry::key).collect(Collectors.toSet()),
                facts);
        Map<Integer, List<Removing>> steps = steps(places, done);
        Map<String, Part> parts = new LinkedHashMap<>();
        Part first = new Part(new Desired(FIRST, List.of(), Map.of(), true, false));
        Part last = new Part(new Desired(LAST, List.of(), Map.of(), true, false));
        parts.put(FIRST, first);
        desired.forEach(module -> parts.put(module.module(), new Part(module)));
        parts.put(LAST, last);
        steps.getOrDefault(RemovalPlaces.FIRST, List.of()).forEach(removal -> add(removal, true, first, parts));
        for (int at = 0; at < places.slots().size(); at++) {
            RemovalPlaces.Slot slot = places.slots().get(at);
            Part part = Objects.requireNonNull(parts.get(slot.module().module()));
            steps.getOrDefault(at, List.of()).forEach(removal -> add(removal, true, part, parts));
            Optional.ofNullable(slot.item()).ifPresent(part.items::add);
        }
        steps.getOrDefault(RemovalPlaces.LAST, List.of())
                .forEach(removal -> add(removal, !places.isReplaced(removal.entry()), last, parts));
        return parts.values().stream()
                .map(part -> part.module.touched() ? part.desired() : part.module)
                .filter(module -> !isOwn(module.module()) || !module.resources().isEmpty())
                .toList();
    }

    /** The steps by place. One that has made room is not checked again: it would find its successor there. */
    private Map<Integer, List<Removing>> steps(RemovalPlaces places, Set<ResourceId> done) {
        Map<Integer, List<Removing>> steps = new HashMap<>();
        BiConsumer<Integer, Removing> add = (at, step) ->
                steps.computeIfAbsent(at, any -> new ArrayList<>()).add(step);
        Map<String, Integer> at = placed(places);
        int stop = places.beforeServicesStart();
        List<Removing> resuming = new ArrayList<>();
        for (Removing removal : removals) {
            String key = removal.entry().key();
            if (!inTheWay.contains(key) || !done.contains(removal.id())) {
                add.accept(at.getOrDefault(key, RemovalPlaces.LAST), removal);
            }
            Optional<PackageServices> services = PackageServices.of(removal, facts);
            if (services.isPresent() && done.contains(services.get().step().id())) {
                resuming.add(services.get().resuming().step());
            } else if (services.isPresent() && stop != RemovalPlaces.LAST) {
                add.accept(stop, services.get().step());
            }
        }
        resuming.forEach(step -> add.accept(RemovalPlaces.LAST, step));
        return steps;
    }

    /** A removal waits for those that must go before it. If it cannot wait, they come forward. */
    private Map<String, Integer> placed(RemovalPlaces places) {
        List<Removing> all = List.copyOf(removals);
        Set<String> urgent = new HashSet<>(inTheWay);
        int[] at = all.stream()
                .mapToInt(removal -> places.of(
                        removal,
                        inTheWay.contains(removal.entry().key()),
                        dismantled.contains(removal.entry().applied().module())))
                .toArray();
        for (boolean moved = true; moved; ) {
            moved = false;
            for (int later = 0; later < at.length; later++) {
                boolean mayWait = at[later] != RemovalPlaces.LAST
                        && all.get(later).removable().goesAfterOthers();
                for (int earlier = 0; mayWait && earlier < at.length; earlier++) {
                    if (at[later] < at[earlier]
                            && all.get(later)
                                    .removable()
                                    .goesAfter(all.get(earlier).removable(), facts)) {
                        moved = true;
                        if (urgent.contains(all.get(later).entry().key())) {
                            at[earlier] = at[later];
                            urgent.add(all.get(earlier).entry().key());
                        } else {
                            at[later] = at[earlier];
                        }
                    }
                }
            }
        }
        return IntStream.range(0, at.length)
                .boxed()
                .collect(Collectors.toMap(i -> all.get(i).entry().key(), i -> at[i]));
    }

    private void add(Removing removal, boolean notifying, Part part, Map<String, Part> parts) {
        LedgerEntry entry = removal.entry();
        List<String> notifies = new ArrayList<>();
        for (String notify : notifying ? entry.notifies() : List.<String>of()) {
            handler(entry.applied().module(), notify, part, parts).ifPresent(notifies::add);
        }
        part.items.add(new Desired.Item(ItemFields.declare(removal, notifies, null), removal));
    }

    /** Returns the name under which {@code part} notifies a handler; empty if it cannot or must not run. */
    private Optional<String> handler(String module, String notify, Part part, Map<String, Part> parts) {
        Part owner = parts.get(module);
        boolean ofService = BuiltInHandlers.find(notify).isPresent()
                && !ledger.handlers().containsKey(module + "/" + notify)
                && (owner == null || !owner.module.handlers().containsKey(notify));
        if (ofService && part.knows(notify)) {
            return Optional.of(notify);
        } else if (owner != null && owner.knows(notify)) {
            return Optional.of(owner.equals(part) ? notify : module + "/" + notify);
        }
        String stored = ledger.handlers().get(module + "/" + notify);
        if (stored != null) {
            return dismantled.contains(module) || part.knows(notify)
                    ? Optional.empty()
                    : Optional.of(part.define(notify, Operation.of(notify, stored)));
        } else if (notify.equals(BuiltInHandlers.REBOOT)) {
            return Optional.of(notify);
        }
        Optional<Operation> builtIn = BuiltInHandlers.findIfRunning(notify);
        if (builtIn.isPresent()) {
            return stopped.contains(HandlerRef.service(notify))
                    ? Optional.empty()
                    : Optional.of(part.define(notify, builtIn.get()));
        }
        return HandlerRef.parse(notify).flatMap(other -> handler(other.module(), other.name(), part, parts));
    }

    /** A module with the removals that it has got so far. */
    private static final class Part {
        private final Desired module;
        private final List<Desired.Item> items = new ArrayList<>();
        private final Map<String, Desired.Handler> handlers;
        private final Set<String> notified = new HashSet<>();

        Part(Desired module) {
            this.module = module;
            this.handlers = new LinkedHashMap<>(module.handlers());
            module.resources().forEach(item -> notified.addAll(item.declared().notifies()));
        }

        boolean knows(String handler) {
            return module.handlers().containsKey(handler) || notified.contains(handler);
        }

        String define(String name, Operation operation) {
            handlers.putIfAbsent(
                    name, new Desired.Handler(operation, operation, BuiltInHandlers.rollsBack(name), null));
            return name;
        }

        Desired desired() {
            return module.with(items, handlers);
        }
    }
}
