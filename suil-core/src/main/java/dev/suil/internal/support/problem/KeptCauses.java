package dev.suil.internal.support.problem;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The exception behind a problem or a failure. Their records have no component for it, so this table stands in
 * for one: an entry belongs to one instance, and is dropped after it. Thread-safe.
 */
public final class KeptCauses {

    private static final Map<Owner, Throwable> CAUSES = new ConcurrentHashMap<>();
    private static final ReferenceQueue<Object> GONE = new ReferenceQueue<>();

    private KeptCauses() {}

    /** Returns {@code owner}, which must be new. */
    public static <T> T keep(T owner, @Nullable Throwable cause) {
        for (Object gone = GONE.poll(); gone != null; gone = GONE.poll()) {
            CAUSES.remove(gone);
        }
        if (cause != null) {
            CAUSES.put(new Owner(owner), cause);
        }
        return owner;
    }

    public static @Nullable Throwable of(Object owner) {
        return CAUSES.isEmpty() ? null : CAUSES.get(new Owner(owner));
    }

    public static @Nullable Throwable first(Collection<?> owners) {
        return owners.stream()
                .map(KeptCauses::of)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static final class Owner extends WeakReference<Object> {
        private final int hash;

        Owner(Object owner) {
            super(owner, GONE);
            hash = System.identityHashCode(owner);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Owner that && refersTo(that.get());
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
