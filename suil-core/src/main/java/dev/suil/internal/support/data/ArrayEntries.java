package dev.suil.internal.support.data;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link Entries}. It uses arrays, because a large
 * workspace has millions of small mappings. Large mappings also have a hash index.
 *
 * @param <T> the type of the values
 */
public final class ArrayEntries<T extends Written> implements Entries<T> {

    private static final int INDEXED_FROM = 12;

    private final String[] keys;
    private final Origin[] keyOrigins;
    private final Written[] values;
    /** A hash table with open addressing: position + 1, or 0 for an empty slot. Null if the mapping is small. */
    private final int @Nullable [] index;

    private ArrayEntries(String[] keys, Origin[] keyOrigins, Written[] values, int @Nullable [] index) {
        this.keys = keys;
        this.keyOrigins = keyOrigins;
        this.values = values;
        this.index = index;
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public boolean isEmpty() {
        return keys.length == 0;
    }

    @Override
    public String key(int position) {
        return keys[position];
    }

    @Override
    public Origin keyOrigin(int position) {
        return keyOrigins[position];
    }

    @Override
    @SuppressWarnings("unchecked") // only Builder fills the array, with T
    public T value(int position) {
        return (T) values[position];
    }

    @Override
    public @Nullable T get(String key) {
        int position = indexOf(key);
        return position < 0 ? null : value(position);
    }

    @Override
    public boolean has(String key) {
        return indexOf(key) >= 0;
    }

    @Override
    public int indexOf(String key) {
        if (index == null) {
            for (int i = 0; i < keys.length; i++) {
                if (keys[i].equals(key)) {
                    return i;
                }
            }
            return -1;
        }
        int mask = index.length - 1;
        int slot = spread(key) & mask;
        while (index[slot] != 0) {
            int position = index[slot] - 1;
            if (keys[position].equals(key)) {
                return position;
            }
            slot = (slot + 1) & mask;
        }
        return -1;
    }

    @Override
    public List<String> keys() {
        return List.of(keys);
    }

    /** Compares keys and values in order, but not their source locations. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ArrayEntries<?> that
                && Arrays.equals(keys, that.keys)
                && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(keys) + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        for (int i = 0; i < keys.length; i++) {
            text.append(i == 0 ? "" : ", ").append(keys[i]).append(": ").append(values[i]);
        }
        return text.append('}').toString();
    }

    private static int spread(String key) {
        int hash = key.hashCode();
        return hash ^ (hash >>> 16);
    }

    private static int @Nullable [] index(String[] keys) {
        if (keys.length < INDEXED_FROM) {
            return null;
        }
        int[] index = new int[Integer.highestOneBit(keys.length * 4 - 1)];
        int mask = index.length - 1;
        for (int i = 0; i < keys.length; i++) {
            int slot = spread(keys[i]) & mask;
            while (index[slot] != 0) {
                slot = (slot + 1) & mask;
            }
            index[slot] = i + 1;
        }
        return index;
    }

    /** Builds entries. Add each key only once, and build only once. */
    public static final class Builder<T extends Written> {

        /**
         * The entries that {@code keys} and {@code origins} belong to, so that the result can share them and the index.
         * Null once an entry is added.
         */
        private @Nullable ArrayEntries<?> base;

        private String[] keys;
        private Origin[] origins;
        /** Contains null for a removed entry. */
        private @Nullable Written[] values;

        private int size;
        private boolean removed;

        public Builder() {
            this(8);
        }

        public Builder(int expected) {
            keys = new String[expected];
            origins = new Origin[expected];
            values = new Written[expected];
        }

        private Builder(ArrayEntries<?> base, int more) {
            this.base = base;
            keys = base.keys;
            origins = base.keyOrigins;
            size = base.size();
            values = Arrays.copyOf(base.values, size + more);
        }

        /**
         * A builder that starts with the entries of {@code base}, at the same positions.
         *
         * @param more the expected maximum number of additional entries
         */
        public static <T extends Written> Builder<T> startingWith(Entries<? extends T> base, int more) {
            return new Builder<>((ArrayEntries<?>) base, more);
        }

        public Builder<T> add(String key, Origin origin, T value) {
            if (size == keys.length || base != null) {
                int room = Math.max(values.length, size + (size >> 1) + 1);
                keys = Arrays.copyOf(keys, room);
                origins = Arrays.copyOf(origins, room);
                values = values.length < room ? Arrays.copyOf(values, room) : values;
                base = null;
            }
            keys[size] = key;
            origins[size] = origin;
            values[size++] = value;
            return this;
        }

        /** Replaces the value at {@code position}. */
        public Builder<T> set(int position, T value) {
            values[position] = value;
            return this;
        }

        /** Removes the entry at {@code position}. The other entries keep their positions until {@link #build}. */
        public Builder<T> remove(int position) {
            values[position] = null;
            removed = true;
            return this;
        }

        /** Returns the entries in order. The builder cannot be used afterwards. */
        public Entries<T> build() {
            if (removed) {
                compact();
            }
            Written[] built = values.length == size ? values : Arrays.copyOf(values, size);
            if (base != null) {
                return new ArrayEntries<>(keys, origins, built, base.index);
            }
            String[] names = keys.length == size ? keys : Arrays.copyOf(keys, size);
            return new ArrayEntries<>(
                    names, origins.length == size ? origins : Arrays.copyOf(origins, size), built, index(names));
        }

        private void compact() {
            String[] keptKeys = new String[size];
            Origin[] keptOrigins = new Origin[size];
            int kept = 0;
            for (int i = 0; i < size; i++) {
                if (values[i] != null) {
                    keptKeys[kept] = keys[i];
                    keptOrigins[kept] = origins[i];
                    values[kept++] = values[i];
                }
            }
            keys = keptKeys;
            origins = keptOrigins;
            size = kept;
            base = null;
        }
    }

    @JsonValue
    Map<String, T> json() {
        Map<String, T> map = new LinkedHashMap<>();
        for (int i = 0; i < size(); i++) {
            map.put(key(i), value(i));
        }
        return map;
    }
}
