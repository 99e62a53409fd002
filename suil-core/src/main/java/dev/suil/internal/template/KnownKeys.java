package dev.suil.internal.template;

import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Tuple;
import dev.suil.internal.template.python.Undefined;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A data mapping that also lets templates read known keys that the data does not set. A loop over the mapping sees only
 * the keys that are set.
 */
public final class KnownKeys extends AbstractMap<String, @Nullable Object> implements Python.WithDefaults {

    /** The variable that holds the whole configuration, if it lacks known keys. No template can write this name. */
    static final String CONFIGURATION = "configuration with unset keys";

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

    /** Adds the keys of {@code configuration} to {@code variables}, including the known but unset ones. */
    public static void addTo(Map<String, @Nullable Object> variables, Map<String, @Nullable Object> configuration) {
        if (configuration instanceof KnownKeys known) {
            variables.putAll(known.all);
            variables.put(CONFIGURATION, known);
        } else {
            variables.putAll(configuration);
        }
    }

    /** Whether {@code key} is known, but has neither a value nor a default. */
    boolean isUnset(String key) {
        return all.containsKey(key) && all.get(key) == null && !present.containsKey(key);
    }

    @Override
    public @Nullable Object absent(String key, @Nullable Object otherwise) {
        return isUnset(key) ? Undefined.EMPTY : all.getOrDefault(key, otherwise);
    }

    /** A deep copy that a template may change. */
    static @Nullable Object changeable(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, item) -> copy.put(String.valueOf(key), changeable(item)));
            if (!(map instanceof KnownKeys known)) {
                return copy;
            }
            Map<String, @Nullable Object> all = new LinkedHashMap<>();
            known.all.forEach((key, item) -> all.put(key, copy.containsKey(key) ? copy.get(key) : changeable(item)));
            return new KnownKeys(copy, all);
        } else if (value instanceof List<?> list && !(value instanceof Tuple)) {
            List<@Nullable Object> copy = new ArrayList<>(list);
            copy.replaceAll(KnownKeys::changeable);
            return copy;
        }
        return value;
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
