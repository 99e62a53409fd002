package dev.suil.internal.importer.playbook;

import dev.suil.data.Origin;
import dev.suil.data.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which plain variables of plays go into {@code vars}, which all modules of a node read. A value can go there only
 * if no task on that node sees another one. The rest becomes data of each module that reads it.
 */
final class SharedVariables {

    /** @param hosts the hosts that get it */
    private record Offer(Assignment assignment, String play, Set<String> hosts) {}

    private final Map<String, Map<Origin, Offer>> offers = new LinkedHashMap<>();

    /** For each variable that tasks read, the hosts on which they read the inventory or a default. */
    private final Map<String, Set<String>> withoutPlay = new HashMap<>();

    private final Set<Origin> ofAll = new HashSet<>();
    private final PlaybookDraft.Workspace workspace;
    private Set<List<Object>> shared = Set.of();

    SharedVariables(PlaybookDraft.Workspace workspace) {
        this.workspace = workspace;
    }

    /** Notes variables of a play. Returns them as its tasks see them. */
    List<Assignment> offer(List<Assignment> assignments, String play, Set<String> hosts, boolean forAll) {
        for (Assignment one : assignments) {
            offers.computeIfAbsent(one.name(), name -> new LinkedHashMap<>())
                    .computeIfAbsent(one.place(), place -> new Offer(one, play, new HashSet<>()))
                    .hosts()
                    .addAll(hosts);
            ofAll.addAll(forAll ? List.of(one.place()) : List.of());
        }
        return assignments.stream()
                .map(one -> one.givenBy(Assignment.Giver.PLAY))
                .toList();
    }

    void read(String name, @Nullable Assignment seen, Set<String> hosts) {
        withoutPlay
                .computeIfAbsent(name, any -> new HashSet<>())
                .addAll(seen == null || seen.level() == Assignment.Level.DEFAULT ? hosts : Set.of());
    }

    Set<String> namesRead() {
        return withoutPlay.keySet();
    }

    /** The places of the values that a play for the group {@code all} has. */
    Set<Origin> ofAll() {
        return ofAll;
    }

    boolean isShared(Assignment assignment) {
        return assignment.written() != null && shared.contains(List.of(assignment.name(), assignment.place()));
    }

    /** Decides again with all reads so far. Returns whether that changed anything. */
    boolean update() {
        Set<List<Object>> before = shared;
        shared = new HashSet<>();
        offers.forEach((name, all) -> all.forEach((place, offer) -> {
            if (canShare(offer, all.values())) {
                shared.add(List.of(name, place));
            }
        }));
        return !shared.equals(before);
    }

    private boolean canShare(Offer offer, Collection<Offer> all) {
        Assignment own = offer.assignment();
        return own.isPlain()
                && Collections.disjoint(withoutPlay.getOrDefault(own.name(), Set.of()), offer.hosts())
                && all.stream()
                        .allMatch(other -> other.assignment().value().equals(own.value())
                                || Collections.disjoint(other.hosts(), offer.hosts()))
                && offer.hosts().stream()
                        .allMatch(host -> workspace.allows(
                                host, offer.play(), own.name(), Objects.requireNonNull(own.written())));
    }

    /** The shared values that outrank a host's inventory. */
    Map<String, Value> overrides(String host) {
        Map<String, Value> values = new LinkedHashMap<>();
        offers.values().stream()
                .flatMap(all -> all.values().stream())
                .filter(offer -> offer.hosts().contains(host) && isShared(offer.assignment()))
                .map(Offer::assignment)
                .forEach(one -> values.put(one.name(), Objects.requireNonNull(one.written())));
        return values;
    }
}
