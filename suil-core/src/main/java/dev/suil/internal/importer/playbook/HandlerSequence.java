package dev.suil.internal.importer.playbook;

import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.step.HandlerRef;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Ansible runs the handlers of a play in the order of their definition, and suil mostly as the changes notify them. This
 * gives a {@code handler_order} to each module with a handler for which that can differ.
 */
final class HandlerSequence {

    /**
     * @param position that of its definition in the play
     * @param items the numbers of the items that notify it
     */
    private record Notified(int position, boolean builtIn, Set<DraftModule> modules, TreeSet<Integer> items) {}

    private final Map<String, Notified> handlers = new LinkedHashMap<>();
    private final Map<DraftItem, Integer> numbers = new HashMap<>();

    /** Call it in the order of the items. */
    void add(DraftModule module, DraftItem item, int position, List<PlayHandlers.Action> actions) {
        numbers.putIfAbsent(item, numbers.size());
        for (PlayHandlers.Action action : actions) {
            if (action.name().equals(BuiltInHandlers.REBOOT)) {
                continue; // it comes last in any case
            }
            for (String name : Samples.texts(action.name(), action.definition().scope)) {
                Notified known = handlers.computeIfAbsent(
                        name, any -> new Notified(position, action.builtIn(), new LinkedHashSet<>(), new TreeSet<>()));
                known.modules().add(module);
                known.items().add(numbers.size() - 1);
            }
        }
    }

    void state() {
        List<Map.Entry<String, Notified>> all = handlers.entrySet().stream()
                .sorted(Comparator.comparingInt(one -> one.getValue().position()))
                .toList();
        Map<DraftModule, Set<String>> stated = new HashMap<>();
        for (int first = 0; first < all.size(); first++) {
            for (Map.Entry<String, Notified> later : all.subList(first + 1, all.size())) {
                Map.Entry<String, Notified> earlier = all.get(first);
                String service = HandlerRef.service(earlier.getKey());
                if (!isKept(earlier.getValue(), later.getValue())
                        && (service == null || !service.equals(HandlerRef.service(later.getKey())))) {
                    Plain.concat(earlier.getValue().modules(), later.getValue().modules())
                            .forEach(module -> stated.computeIfAbsent(module, any -> new HashSet<>())
                                    .addAll(List.of(earlier.getKey(), later.getKey())));
                }
            }
        }
        stated.forEach((module, names) ->
                all.stream().map(Map.Entry::getKey).filter(names::contains).forEach(module.handlerOrder::add));
    }

    private static boolean isKept(Notified earlier, Notified later) {
        return earlier.items().last() <= later.items().first()
                || (!earlier.builtIn()
                        && !later.builtIn()
                        && earlier.modules().size() == 1
                        && earlier.modules().equals(later.modules()));
    }
}
