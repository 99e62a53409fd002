package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.internal.support.problem.Suggest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Suggests keys for the missing references into one mapping. Its keys differ a little from node to node, so this
 * remembers those of all nodes, and compares each word with each key only once. Thread-safe.
 */
public final class NearKeys {

    private final Set<String> seen = new HashSet<>();
    private final List<String> keys = new ArrayList<>();
    private final Map<String, Candidates> words = new HashMap<>();

    private static final class Candidates {
        final Map<Integer, List<String>> byRank = new TreeMap<>();
        int compared;
    }

    synchronized void add(Entries<?> mapping) {
        mapping.keys().stream().filter(seen::add).forEach(keys::add);
    }

    /** The same as {@link Suggest#nearest} for the keys of {@code mapping}, which must have been added. */
    synchronized Optional<String> nearest(String word, Entries<?> mapping) {
        Candidates near = words.computeIfAbsent(word, any -> new Candidates());
        for (String key : keys.subList(near.compared, keys.size())) {
            int rank = Suggest.rank(word, key);
            if (rank >= 0) {
                near.byRank.computeIfAbsent(rank, any -> new ArrayList<>()).add(key);
            }
        }
        near.compared = keys.size();
        for (List<String> equal : near.byRank.values()) {
            if (equal.size() > mapping.size()) { // most are keys of other nodes
                return Suggest.nearest(word, mapping.keys());
            }
            Optional<String> first = equal.stream().filter(mapping::has).min(Comparator.comparingInt(mapping::indexOf));
            if (first.isPresent()) {
                return first;
            }
        }
        return Optional.empty();
    }
}
