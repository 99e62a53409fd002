package dev.suil.internal.template.value;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A data mapping that also lets templates read known keys that the data does not set. A loop over the mapping sees only
 * the keys that are set.
 */
public final class KnownKeys extends AbstractMap<String, @Nullable Object> {

    private final Map<String, @Nullable Object> present;
    private final Map<String, @Nullable Object> all;

    private KnownKeys(Map<String, @Nullable Object> present, Map<String, @Nullable Object> all) {
        this.present = present;
        this.all = all;
    }

    /** @param defaults the values of the keys that {@code present} may lack */
    public static Map<String, @Nullable Object> in(
            Map<String, @Nullable Object> present, Map<String, @Nullable Object> defaults) {
        if (present.keySet().containsAll(defaults.keySet())) {
            return present;
        }
        Map<String, @Nullable Object> all = new LinkedHashMap<>(defaults);
        all.putAll(present);
        return new KnownKeys(present, all);
    }

    /** Returns {@code map} including its known but unset keys. */
    public static Map<?, ?> all(Map<?, ?> map) {
        return map instanceof KnownKeys known ? known.all : map;
    }

    /** Whether {@code key} is known, but has neither a value nor a default. */
    public boolean isUnset(String key) {
        return all.containsKey(key) && all.get(key) == null && !present.containsKey(key);
    }

    /** The default of {@code key}, or {@link Undefined#EMPTY} if it has none; {@code otherwise} for an unknown key. */
    public @Nullable Object absent(String key, @Nullable Object otherwise) {
        return isUnset(key) ? Undefined.EMPTY : all.getOrDefault(key, otherwise);
    }

    /** A deep copy that a template may change, with {@code leaf} applied to each value that is no list or mapping. */
    public static @Nullable Object copy(@Nullable Object value, UnaryOperator<@Nullable Object> leaf) {
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, item) -> copy.put(String.valueOf(key), copy(item, leaf)));
            if (!(map instanceof KnownKeys known)) {
                return copy;
            }
            Map<String, @Nullable Object> all = new LinkedHashMap<>();
            known.all.forEach((key, item) -> all.put(key, copy.containsKey(key) ? copy.get(key) : copy(item, leaf)));
            return new KnownKeys(copy, all);
        } else if (value instanceof List<?> list && !(value instanceof Tuple)) {
            List<@Nullable Object> copy = new ArrayList<>(list);
            copy.replaceAll(item -> copy(item, leaf));
            return copy;
        }
        return leaf.apply(value);
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        return present.get(key);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return present.containsKey(key);
    }

    @Override
    public @Nullable Object put(String key, @Nullable Object value) {
        Object old = present.put(key, value);
        all.put(key, value);
        return old;
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        return present.entrySet();
    }
}
