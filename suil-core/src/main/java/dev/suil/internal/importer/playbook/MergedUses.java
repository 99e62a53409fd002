package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.data.ListOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes one module of the uses of a role in several plays. Mostly they are equal. An item that is not, such as one that runs
 * as another user, gets the condition that the node is in its play. A node in none of the plays gets the items of the first.
 */
final class MergedUses {

    /** @param plays those that have the item */
    private record Entry(DraftItem item, List<Object> meaning, Set<String> plays) {}

    private MergedUses() {}

    static DraftModule of(List<DraftModule> uses) {
        DraftModule merged = uses.get(0).blank();
        List<Entry> entries = new ArrayList<>();
        ListOrder<String> order = new ListOrder<>();
        for (DraftModule use : uses) {
            align(use, entries);
            order.add(List.copyOf(use.handlers.keySet()));
            order.add(use.handlerOrder);
            merged.files.putAll(use.files);
            merged.tasks.addAll(use.tasks);
            merged.spare.addAll(use.spare);
            merged.dependsOnSystem |= use.dependsOnSystem;
        }
        List<String> plays = uses.stream().map(use -> use.use.play()).distinct().toList();
        for (Entry entry : entries) {
            DraftItem item = entry.item();
            only(item.implied ? plays : entry.plays(), plays)
                    .ifPresent(clause ->
                            item.scope = item.scope.withClauses(Plain.concat(List.of(clause), item.scope.clauses())));
            merged.items.add(item);
        }
        for (String name : order.sorted(
                uses.stream()
                        .flatMap(use -> use.handlers.keySet().stream())
                        .distinct()
                        .toList(),
                one -> one)) {
            List<DraftModule> having =
                    uses.stream().filter(use -> use.handlers.containsKey(name)).toList();
            DraftItem handler = Objects.requireNonNull(having.get(0).handlers.get(name));
            // On the other nodes, its variables may be missing.
            only(having.stream().map(use -> use.use.play()).toList(), plays).ifPresent(clause -> {
                handler.fields.merge(
                        "when",
                        clause.value(),
                        (own, play) -> Expressions.all(List.of(play.toString(), own.toString())));
                handler.reads.addAll(clause.reads());
            });
            merged.handlers.put(name, handler);
        }
        merged.handlerOrder.addAll(order.sorted(
                uses.stream()
                        .flatMap(use -> use.handlerOrder.stream())
                        .distinct()
                        .toList(),
                one -> one));
        return merged;
    }

    private static void align(DraftModule use, List<Entry> entries) {
        int next = 0;
        for (DraftItem item : use.items) {
            List<Object> meaning = meaning(item);
            int found = entries.stream().skip(next).map(Entry::meaning).toList().indexOf(meaning);
            if (found < 0) {
                entries.add(next, new Entry(item, meaning, new HashSet<>()));
            }
            next += Math.max(0, found);
            Entry entry = entries.get(next++);
            entry.plays().add(use.use.play());
            entry.item().blocking |= item.blocking;
        }
    }

    /** What a module writes for an item. */
    static List<Object> meaning(DraftItem item) {
        return List.of(
                item.fields,
                item.scope.clauses().stream().map(Clause::value).toList(),
                item.allReads().stream()
                        .filter(one -> !one.isData() && one.kind() != DraftVariable.Kind.ENTRY)
                        .map(one -> List.of(one.name(), one.value()))
                        .collect(Collectors.toSet()));
    }

    /** The condition for {@code some} of the plays; empty for all. */
    private static Optional<Clause> only(Collection<String> some, List<String> plays) {
        boolean usual = some.contains(plays.get(0));
        List<String> named =
                plays.stream().filter(play -> some.contains(play) != usual).toList();
        return named.isEmpty() ? Optional.empty() : Optional.of(ModuleUse.in(named, !usual));
    }
}
