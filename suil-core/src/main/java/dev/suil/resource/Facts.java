package dev.suil.resource;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The known facts about a node. During planning, they include the effects of the operations planned so far. Immutable.
 */
public final class Facts {

    private final Map<Fact<?, ?>, Object> known;
    /** The fallback for facts that are not in {@link #known}; null for none. */
    private final @Nullable Facts below;

    /** The facts in {@link #known} by the text of their keys, for each source that {@link #from} was asked about. */
    private final Map<FactSource<?, ?>, NavigableMap<String, List<Fact<?, ?>>>> sorted = new ConcurrentHashMap<>();

    private Facts(Map<Fact<?, ?>, Object> known, @Nullable Facts below) {
        this.known = known;
        this.below = below;
    }

    /** Returns an empty set of facts. */
    public static Facts none() {
        return new Facts(Map.of(), null);
    }

    public static Facts of(Map<? extends Fact<?, ?>, ?> known) {
        return new Facts(Map.copyOf(known), null);
    }

    /**
     * Returns the answer for a fact.
     *
     * @throws RuntimeException if the fact was not read, which is a bug in the resource: {@link Resource#reads} must
     *     contain it
     */
    @SuppressWarnings("unchecked") // a fact's value comes from its own source
    public <K, V> V get(Fact<K, V> fact) {
        @Nullable Object value = find(fact);
        if (value == null) {
            throw new FactException(
                    Messages.text("Facts.factNotRead", fact.source().name(), fact.key()));
        }
        return (V) value;
    }

    public boolean has(Fact<?, ?> fact) {
        return find(fact) != null;
    }

    private @Nullable Object find(Fact<?, ?> fact) {
        @Nullable Object value = null;
        for (Facts at = this; value == null && at != null; at = at.below) {
            value = at.known.get(fact);
        }
        return value;
    }

    /** Applies {@code change} to each fact in {@code asked} that is known. Use the result as a plan's predictions. */
    public <V> Map<Fact<?, ?>, Object> known(List<? extends Fact<?, V>> asked, UnaryOperator<V> change) {
        Map<Fact<?, ?>, Object> changed = new HashMap<>();
        for (Fact<?, V> fact : asked) {
            if (has(fact)) {
                changed.put(fact, change.apply(get(fact)));
            }
        }
        return changed;
    }

    public Set<Fact<?, ?>> all() {
        Set<Fact<?, ?>> all = new HashSet<>();
        for (Facts at = this; at != null; at = at.below) {
            all.addAll(at.known.keySet());
        }
        return all;
    }

    /**
     * The facts of one source whose keys, as text, start with {@code prefix}. Unlike {@link #all}, it is cheap enough to
     * call for each of thousands of resources.
     */
    @SuppressWarnings("unchecked") // a fact has the types of its source
    public <K, V> Set<Fact<K, V>> from(FactSource<K, V> source, String prefix) {
        Set<Fact<K, V>> found = new HashSet<>();
        for (Facts at = this; at != null; at = at.below) {
            for (Map.Entry<String, List<Fact<?, ?>>> same :
                    at.sorted.computeIfAbsent(source, at::sort).tailMap(prefix).entrySet()) {
                if (!same.getKey().startsWith(prefix)) {
                    break;
                }
                same.getValue().forEach(fact -> found.add((Fact<K, V>) fact));
            }
        }
        return found;
    }

    private NavigableMap<String, List<Fact<?, ?>>> sort(FactSource<?, ?> source) {
        return known.keySet().stream()
                .filter(fact -> fact.source().equals(source))
                .collect(Collectors.groupingBy(fact -> fact.key().toString(), TreeMap::new, Collectors.toList()));
    }

    /**
     * Returns a copy with the given facts changed. Planning calls this for every resource, so it copies only maps that
     * are not larger than the change. After n changes, each entry has been copied at most log n times, and a lookup
     * searches at most log n maps.
     */
    public Facts with(Map<? extends Fact<?, ?>, ?> changed) {
        if (changed.isEmpty()) {
            return this;
        }
        Map<Fact<?, ?>, Object> all = Map.copyOf(changed);
        Facts under = this;
        while (under.below != null && under.known.size() <= all.size()) {
            Map<Fact<?, ?>, Object> both = new HashMap<>(under.known);
            both.putAll(all);
            all = both;
            under = under.below;
        }
        return new Facts(all, under);
    }
}
