package dev.suil.internal.template.value;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a name that has no value. It can be passed on and tested, but any other use is an error.
 *
 * @param error creates that error; null if the value prints as nothing
 * @param empty whether the value may be missing, so that it counts as empty wherever it is not printed
 */
public record Undefined(@Nullable Supplier<RuntimeException> error, boolean empty) {

    /** A key that the schema knows, a fact that the host lacks, or an {@code if} without {@code else}. */
    public static final Undefined EMPTY = new Undefined(null, true);

    public Undefined(Supplier<RuntimeException> error) {
        this(error, false);
    }

    public static boolean isEmpty(@Nullable Object value) {
        return value instanceof Undefined undefined && undefined.empty;
    }

    /** Returns {@code value}, or null if it counts as empty. Fails for any other undefined value. */
    public static @Nullable Object used(@Nullable Object value) {
        if (!(value instanceof Undefined undefined)) {
            return value;
        } else if (!undefined.empty) {
            throw Objects.requireNonNull(undefined.error).get();
        }
        return null;
    }

    /** The text of this value, which is nothing. Fails if it cannot be printed. */
    public String text() {
        if (error != null) {
            throw error.get();
        }
        return "";
    }

    public static Undefined because(String message) {
        return new Undefined(() -> new IllegalArgumentException(message));
    }
}
