package dev.suil.internal.template.python;

import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Undefined;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A set of template values, so that filters such as {@code difference} take linear time. */
public final class ValueSet {

    /** Only values that were made to collide have the same hash so often. */
    private static final int MOST_ALIKE = 1000;

    private final Map<Integer, List<@Nullable Object>> byHash = new HashMap<>();

    private ValueSet() {}

    /** A set with Python's equality. */
    public static ValueSet of(Collection<?> items) {
        ValueSet set = new ValueSet();
        items.forEach(set::add);
        return set;
    }

    /** Adds {@code value}, and returns whether it is new. */
    public boolean add(@Nullable Object value) {
        List<@Nullable Object> alike = byHash.computeIfAbsent(hash(value), hash -> new ArrayList<>(1));
        return !among(alike, value) && alike.add(value);
    }

    public boolean contains(@Nullable Object value) {
        return among(byHash.getOrDefault(hash(value), List.of()), value);
    }

    private static boolean among(List<@Nullable Object> alike, @Nullable Object value) {
        if (alike.size() > MOST_ALIKE) {
            throw Sizes.tooLarge();
        }
        return alike.stream().anyMatch(one -> Python.equal(one, value));
    }

    /** The same for values that can be equal, such as the label {@code 1}, {@code 1.0} and {@code yes}. */
    private static int hash(@Nullable Object given) {
        Object value = MarkedText.unmarked(Undefined.used(given));
        if (value instanceof String text) {
            Boolean word = Truth.ofWord(text);
            return word != null ? hash(word) : ofText(text);
        } else if (value instanceof Boolean is) {
            return hash(is ? 1L : 0L);
        } else if (value instanceof Number number) {
            return Double.hashCode(number.doubleValue() + 0.0);
        } else if (value == null) {
            return 0;
        }

        int hash = 1;
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += Integer.rotateLeft(hash(entry.getKey()) * 31 + hash(entry.getValue()), hash(entry.getKey()));
            }
        } else if (value instanceof Collection<?> items) {
            for (Object item : items) {
                hash = Integer.rotateLeft(hash, 7) * 31 + hash(item);
            }
        }
        return hash;
    }

    private static int ofText(String text) {
        if (text.isEmpty() || text.length() > 100 || "+-.0123456789".indexOf(text.charAt(0)) < 0) {
            return text.hashCode();
        }
        return WrittenNumber.parse(text) instanceof Number number ? hash(number) : text.hashCode();
    }
}
