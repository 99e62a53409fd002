package dev.suil.resource;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Objects;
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
        return Objects.hash(source, key);
    }

    /** A key may hold a secret, so Jackson gets only the name of the source. */
    @JsonValue
    String json() {
        return source.name();
    }
}
