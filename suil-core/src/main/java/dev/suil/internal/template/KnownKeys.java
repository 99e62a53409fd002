package dev.suil.internal.template;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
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

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        return present.entrySet();
    }
}
