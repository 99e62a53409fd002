package dev.suil.resource;

import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * One piece of information about a node, such as the state of a file. Its value is the answer that {@code source} gives
 * for {@code key}. Facts with the same source and key are the same fact, and are read only once.
 *
 * @param <K> the type of the key
 * @param <V> the type of the answer
 */
public record Fact<K, V>(FactSource<K, V> source, K key) {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Fact<?, ?> that && source.equals(that.source) && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        // Similar paths have consecutive hash codes, which would crowd in the tables of Map.copyOf.
        return Integer.rotateLeft((31 * source.hashCode() + key.hashCode()) * 0x9E3779B9, 16);
    }

    /** A key may hold a secret, so Jackson gets only the name of the source. */
    @JsonValue
    String json() {
        return source.name();
    }
}
