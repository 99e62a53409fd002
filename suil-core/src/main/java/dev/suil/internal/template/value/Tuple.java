package dev.suil.internal.template.value;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list that is printed in round brackets, and that is never equal to an ordinary list. */
public final class Tuple extends AbstractList<@Nullable Object> {

    private final List<@Nullable Object> items;
    private final List<String> names;

    /** @param names the names under which the first items can also be read */
    public Tuple(Collection<?> items, String... names) {
        this.items = new ArrayList<>(items);
        this.names = List.of(names);
    }

    public static Tuple pair(@Nullable Object first, @Nullable Object second, String... names) {
        return new Tuple(Arrays.asList(first, second), names);
    }

    public List<String> names() {
        return names;
    }

    @Override
    public @Nullable Object get(int index) {
        return items.get(index);
    }

    @Override
    public int size() {
        return items.size();
    }
}
