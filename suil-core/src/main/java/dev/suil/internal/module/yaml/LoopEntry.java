package dev.suil.internal.module.yaml;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.template.Variables;
import dev.suil.problem.Problem;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the entry of a loop in the data, so that a problem of its round can point there. */
record LoopEntry(Mapping configuration, YamlItem.Each each, Rounds.Round round) {
    /** Returns {@code problem} with the entry as its related place, unless it has one. */
    Problem named(Problem problem) {
        return problem.other() != null
                ? problem
                : problem.withOther(byKey().or(this::byContent).orElse(null));
    }

    private Optional<Origin> byKey() {
        Value all = each.path()
                .flatMap(path -> ResolvedNode.at(configuration, path))
                .orElse(null);
        Object key = round.key();
        if (all instanceof Mapping mapping && mapping.entries().has(String.valueOf(key))) {
            return Optional.of(mapping.entries().keyOrigin(mapping.entries().indexOf(String.valueOf(key))));
        }
        return all instanceof Sequence list
                        && key instanceof Long at
                        && at < list.items().size()
                ? Optional.of(list.items().get(at.intValue()).origin())
                : Optional.empty();
    }

    /** For a list that filters have made: the one value that has most in common with the entry. */
    private Optional<Origin> byContent() {
        Object item =
                round.entry().getOrDefault("item", Variables.Found.of(null)).open();
        Object wanted = item instanceof Map<?, ?> pair && pair.keySet().equals(Set.of("key", "value"))
                ? pair.get("value")
                : item;
        return values(configuration)
                .collect(Collectors.groupingBy(value -> likeness(value, wanted)))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByKey())
                .filter(best -> best.getKey() > 0 && best.getValue().size() == 1)
                .map(best -> best.getValue().get(0).origin());
    }

    private static long likeness(@Nullable Value value, @Nullable Object item) {
        if (value instanceof Mapping mapping && item instanceof Map<?, ?> fields) {
            return fields.keySet().containsAll(mapping.entries().keys())
                    ? mapping.entries().keys().stream()
                            .mapToLong(key -> likeness(mapping.entries().get(key), fields.get(key)))
                            .sum()
                    : 0;
        }
        return value instanceof Scalar scalar && scalar.text().equals(String.valueOf(item)) ? 1 : 0;
    }

    private static Stream<Value> values(Value value) {
        Stream<Value> inner = value instanceof Mapping mapping
                ? IntStream.range(0, mapping.entries().size()).mapToObj(mapping.entries()::value)
                : value instanceof Sequence list ? list.items().stream() : Stream.empty();
        return Stream.concat(Stream.of(value), inner.flatMap(LoopEntry::values));
    }
}
