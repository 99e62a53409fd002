package dev.suil.internal.resolve;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is computed when it is first needed. Thread-safe. */
public final class Lazy<T> implements Supplier<T> {

    private final Supplier<? extends T> compute;
    private volatile @Nullable T value;

    public Lazy(Supplier<? extends T> compute) {
        this.compute = compute;
    }

    @Override
    public T get() {
        T known = value;
        return known == null ? first() : known;
    }

    private synchronized T first() {
        T known = value;
        if (known == null) {
            known = compute.get();
            value = known;
        }
        return known;
    }
}
