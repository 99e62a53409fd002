package dev.suil.internal.support.data;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** One order that keeps the order of several lists. Where two of them disagree, the one that was added first wins. */
public final class ListOrder<T> {

    private final Map<T, Set<T>> after = new HashMap<>();

    /** Returns the first two neighbours whose order cannot be kept; empty if there are none. */
    public List<T> add(List<T> list) {
        List<T> lost = List.of();
        for (int later = 1; later < list.size(); later++) {
            T first = list.get(later - 1);
            T second = list.get(later);
            if (!before(first).contains(second)) {
                after.computeIfAbsent(second, any -> new HashSet<>()).add(first);
            } else if (lost.isEmpty() && !first.equals(second)) {
                lost = List.of(first, second);
            }
        }
        return lost;
    }

    /** Moves an item forward only as far as the lists ask. */
    public <E> List<E> sorted(List<E> items, Function<E, T> name) {
        Set<E> sorted = new LinkedHashSet<>();
        items.forEach(item -> place(item, items, name, sorted));
        return List.copyOf(sorted);
    }

    private <E> void place(E item, List<E> items, Function<E, T> name, Set<E> sorted) {
        if (!sorted.contains(item)) {
            Set<T> earlier = before(name.apply(item));
            earlier.remove(name.apply(item));
            items.stream()
                    .filter(other -> earlier.contains(name.apply(other)))
                    .forEach(other -> place(other, items, name, sorted));
            sorted.add(item);
        }
    }

    /** The item, and all that must come before it. */
    private Set<T> before(T item) {
        Set<T> found = new HashSet<>(Set.of(item));
        Deque<T> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            after.getOrDefault(open.remove(), Set.of()).stream()
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }
}
