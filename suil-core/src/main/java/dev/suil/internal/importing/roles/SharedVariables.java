package dev.suil.internal.importing.roles;

import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleScope;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which plain values of roles and plays move into the data. All modules of a node read one mapping,
 * {@code vars}. So a value can go there only if no task on that node sees another one. The rest stays in its module.
 */
final class SharedVariables {

    /** @param hosts the hosts that get it */
    private record Offer(Assignment assignment, Set<String> hosts) {
        boolean isDefault() {
            return assignment.level() == Assignment.Level.DEFAULT;
        }
    }

    /** @param place where the value that a task sees is written; null for the inventory */
    private record Read(@Nullable Origin place, Set<String> hosts) {}

    private final Map<String, Map<Origin, Offer>> offers = new LinkedHashMap<>();
    private final Map<String, Set<Read>> reads = new HashMap<>();
    private Set<List<Object>> shared = Set.of();

    /** Notes the defaults of a role, the variables of a play, or the parameters of a role. */
    List<Assignment> offer(List<Assignment> assignments, Set<String> hosts) {
        for (Assignment one : assignments) {
            offers.computeIfAbsent(one.name(), name -> new LinkedHashMap<>())
                    .computeIfAbsent(place(one), place -> new Offer(one, new HashSet<>()))
                    .hosts()
                    .addAll(hosts);
        }
        return assignments;
    }

    void read(String name, @Nullable Assignment seen, Set<String> hosts) {
        reads.computeIfAbsent(name, any -> new HashSet<>()).add(new Read(seen == null ? null : place(seen), hosts));
    }

    Set<String> namesRead() {
        return reads.keySet();
    }

    private static Origin place(Assignment assignment) {
        Value written = assignment.written();
        return written == null ? Origin.file("") : written.origin();
    }

    boolean isShared(Assignment assignment) {
        return assignment.written() != null && shared.contains(List.of(assignment.name(), place(assignment)));
    }

    /** Decides again with all reads so far. Returns whether that changed anything. */
    boolean update() {
        Set<List<Object>> before = shared;
        shared = new HashSet<>();
        offers.forEach((name, all) -> all.forEach((place, offer) -> {
            if (canShare(offer, all)) {
                shared.add(List.of(name, place));
            }
        }));
        return !shared.equals(before);
    }

    private boolean canShare(Offer offer, Map<Origin, Offer> all) {
        Assignment own = offer.assignment();
        if (Expressions.isComputed(own.value())
                || Assignment.isLocked(own.value())
                || ModuleScope.RESERVED.contains(own.name())
                || all.values().stream()
                        .anyMatch(other -> other.isDefault() == offer.isDefault()
                                && !other.assignment().value().equals(own.value())
                                && (offer.isDefault() || !Collections.disjoint(other.hosts(), offer.hosts())))) {
            return false;
        }
        List<Read> near = reads.getOrDefault(own.name(), Set.of()).stream()
                .filter(read -> !Collections.disjoint(read.hosts(), offer.hosts()))
                .toList();
        List<Offer> seen = near.stream()
                .flatMap(read -> Stream.ofNullable(all.get(read.place())))
                .toList();
        return near.stream().noneMatch(read -> read.place() == null)
                && (near.isEmpty() || !seen.isEmpty())
                && (offer.isDefault() || seen.stream().noneMatch(Offer::isDefault));
    }

    /** The shared values among {@code assignments}. */
    Map<String, Value> values(List<Assignment> assignments) {
        Map<String, Value> values = new LinkedHashMap<>();
        assignments.stream()
                .filter(this::isShared)
                .forEach(one -> values.put(one.name(), Objects.requireNonNull(one.written())));
        return values;
    }

    /** The shared values that outrank a host's inventory. */
    Map<String, Value> overrides(String host) {
        return values(offers.values().stream()
                .flatMap(all -> all.values().stream())
                .filter(offer -> !offer.isDefault() && offer.hosts().contains(host))
                .map(Offer::assignment)
                .toList());
    }
}
