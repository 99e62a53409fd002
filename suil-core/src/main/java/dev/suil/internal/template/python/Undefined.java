package dev.suil.internal.template.python;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a name that has no value. It can be passed on and tested, but any other use is an error.
 *
 * @param error creates that error; null if the value may be missing, so that it counts as empty
 */
public record Undefined(@Nullable Supplier<RuntimeException> error) {

    /** A key that the schema knows, a fact that the host lacks, or an {@code if} without {@code else}. */
    public static final Undefined EMPTY = new Undefined(null);

    /** Returns {@code value}, or null for {@link #EMPTY}. Fails for any other undefined value. */
    public static @Nullable Object used(@Nullable Object value) {
        if (!(value instanceof Undefined undefined)) {
            return value;
        } else if (undefined.error != null) {
            throw undefined.error.get();
        }
        return null;
    }

    static Undefined because(String message) {
        return new Undefined(() -> new IllegalArgumentException(message));
    }
}
