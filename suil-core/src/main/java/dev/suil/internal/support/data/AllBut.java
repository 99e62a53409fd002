package dev.suil.internal.support.data;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * A view of a list without a range of its items. Immutable. If every node looks up the values of all others, copies
 * would need memory quadratic in the number of nodes.
 */
public final class AllBut<T> extends AbstractList<T> implements RandomAccess {

    private final List<T> all;
    private final int from;
    private final int count;

    /**
     * @param from the position of the first item that is left out
     * @param to the position after the last item that is left out
     */
    public AllBut(List<T> all, int from, int to) {
        this.all = List.copyOf(all);
        this.from = from;
        this.count = to - from;
    }

    @Override
    public T get(int index) {
        return all.get(index < from ? index : index + count);
    }

    @Override
    public int size() {
        return all.size() - count;
    }
}
