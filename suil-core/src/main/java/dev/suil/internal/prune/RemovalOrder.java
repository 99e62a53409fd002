package dev.suil.internal.prune;

import dev.suil.internal.plan.BuiltInHandlers;
import dev.suil.internal.plan.Desired;
import dev.suil.plan.HandlerRef;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Places removals among the declared resources. A module that is still there starts with its own, so that its handlers
 * run once, for the old and the new files together. All others come before the first module.
 */
public final class RemovalOrder {

    /** The name under which the removals before the first module are planned. No module can have it. */
    public static final String MODULE = "(leftovers)";

    private final Ledger ledger;
    private final Set<String> first;

    /** The modules that lose a service or a package. Their own handlers could start it again, or need it. */
    private final Set<String> dismantled = new HashSet<>();

    /** The services that pruning stops, by the names in handlers. */
    private final Set<String> stopped = new HashSet<>();

    /** @param first the keys of the leftovers that go before the first module in any case */
    RemovalOrder(Ledger ledger, List<Leftover> leftovers, Set<String> first) {
        this.ledger = ledger;
        this.first = first;
        for (Leftover leftover : leftovers) {
            if (leftover.thing().goesFirst() && leftover.verdict().changes()) {
                dismantled.add(leftover.holding().applied().module());
                if (leftover.holding().beginning() == Holding.Beginning.CREATED
                        && !leftover.holding().key().startsWith("file ")) {
                    stopped.add(
                            leftover.holding().key().replaceFirst("^\\S+ ", "").replaceFirst("\\.service$", ""));
                }
            }
        }
    }

    List<Desired> merged(Collection<Removing> removals, List<Desired> desired) {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put(MODULE, new Part(new Desired(MODULE, List.of(), Map.of(), true, false)));
        desired.forEach(module -> parts.put(module.module(), new Part(module)));
        for (Removing removal : removals) {
            Holding holding = removal.holding();
            String module = holding.applied().module();
            boolean own = parts.containsKey(module) && !first.contains(holding.key());
            Part part = Objects.requireNonNull(parts.get(own ? module : MODULE));
            List<String> notifies = new ArrayList<>();
            for (String notify : holding.notifies()) {
                handler(module, notify, part, parts).ifPresent(notifies::add);
            }
            part.add(new Desired.Item(new DeclaredResource(removal, notifies, null), removal), holding.resource());
        }
        return parts.values().stream()
                .map(Part::desired)
                .filter(module ->
                        !module.module().equals(MODULE) || !module.resources().isEmpty())
                .toList();
    }

    /** Returns the name under which {@code part} notifies a handler; empty if it cannot or must not run. */
    private Optional<String> handler(String module, String notify, Part part, Map<String, Part> parts) {
        Part owner = parts.get(module);
        if (owner != null && owner.knows(notify)) {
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
            return stopped.contains(BuiltInHandlers.service(notify))
                    ? Optional.empty()
                    : Optional.of(part.define(notify, builtIn.get()));
        }
        return HandlerRef.parse(notify).flatMap(other -> handler(other.module(), other.name(), part, parts));
    }

    /** A module with the removals that it has got so far. */
    private static final class Part {
        private final Desired module;
        private final List<Desired.Item> items;
        private final Map<String, Desired.Handler> handlers;
        private int start;

        Part(Desired module) {
            this.module = module;
            this.items = new ArrayList<>(module.resources());
            this.handlers = new LinkedHashMap<>(module.handlers());
        }

        boolean knows(String handler) {
            return module.handlers().containsKey(handler)
                    || module.resources().stream()
                            .anyMatch(item -> item.declared().notifies().contains(handler));
        }

        String define(String name, Operation operation) {
            handlers.putIfAbsent(name, new Desired.Handler(operation, operation, BuiltInHandlers.goesBack(name)));
            return name;
        }

        /** A part of a resource that is still declared goes just before it, when its server runs. */
        void add(Desired.Item removal, String resource) {
            for (int i = start; i < items.size(); i++) {
                if (items.get(i).id().toString().equals(resource)) {
                    items.add(i, removal);
                    return;
                }
            }
            items.add(start++, removal);
        }

        Desired desired() {
            return new Desired(module.module(), items, handlers, module.touched(), module.force());
        }
    }
}
