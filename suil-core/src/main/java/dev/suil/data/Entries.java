package dev.suil.data;

import dev.suil.internal.support.data.ArrayEntries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a mapping in order, with the source location of each key. Immutable. {@code equals} ignores the
 * locations. Only suil implements this interface.
 *
 * @param <T> the type of the values
 */
public interface Entries<T extends Written> {

    /** A mapping without entries. */
    static <T extends Written> Entries<T> empty() {
        return new ArrayEntries.Builder<T>().build();
    }

    int size();

    boolean isEmpty();

    String key(int position);

    /** The source location of the key at {@code position}, in the lowest layer that has it. */
    Origin keyOrigin(int position);

    T value(int position);

    /** The value of {@code key}, or null if it is missing. */
    @Nullable
    T get(String key);

    boolean has(String key);

    /** The position of {@code key}, or -1. */
    int indexOf(String key);

    /** The keys in order. */
    List<String> keys();
}
