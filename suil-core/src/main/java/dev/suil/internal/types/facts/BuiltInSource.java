package dev.suil.internal.types.facts;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.resource.FactSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A source of suil itself. Its answers are shown as they are, unless it overrides {@link #shown}. */
public abstract class BuiltInSource<K, V> implements FactSource<K, V> {
    public static final int BYTES_FOR_A_KEY = 512;

    private final String name;

    protected BuiltInSource(String name) {
        this.name = name;
    }

    @Override
    public final String name() {
        return name;
    }

    /** The result of {@link #parse}. It asks for the answers in the order of the keys. */
    protected final Map<K, V> byKey(List<K> keys, Function<K, V> answer) {
        Map<K, V> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, answer.apply(key)));
        return values;
    }

    /** The answer for a path that a step has {@link Replaced}; empty if a plan keeps the last one. */
    public Optional<V> unknown(V last) {
        return Optional.empty();
    }

    /** How many bytes of the answer do not count towards its size limit. So that is no limit on the number of resources. */
    public int allowance(List<K> keys) {
        return keys.size() * BYTES_FOR_A_KEY;
    }

    /** The access that begins, ends or changes when an answer becomes another. */
    public List<AccessChange> access(K key, V before, V after) {
        return List.of();
    }

    @Override
    public @Nullable Object shown(V value) {
        return value;
    }
}
