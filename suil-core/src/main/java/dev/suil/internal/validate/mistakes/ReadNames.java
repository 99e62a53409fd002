package dev.suil.internal.validate.mistakes;

import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.support.problem.NameTypos;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the name that is read in place of a misspelt key. It compares each key only once, because many nodes have the same. */
final class ReadNames {

    private final Map<ReadKeys, Map<String, List<String>>> known = new IdentityHashMap<>();

    /**
     * The name in {@code reads} that {@code key} is one slip from. A smaller sign, such as another last letter, counts if
     * one of its {@code children} is read below that name.
     */
    Optional<String> meant(String key, Collection<String> children, ReadKeys reads) {
        List<String> near = known.computeIfAbsent(reads, any -> new HashMap<>())
                .computeIfAbsent(
                        key,
                        any -> reads.names().stream()
                                .filter(name -> NameTypos.isSlip(key, name) || NameTypos.isOneEdit(key, name))
                                .toList());
        return near.isEmpty()
                ? Optional.empty()
                : near.stream()
                        .filter(name -> NameTypos.isSlip(key, name)
                                || !Collections.disjoint(
                                        children, reads.at(name).names()))
                        .findFirst();
    }
}
