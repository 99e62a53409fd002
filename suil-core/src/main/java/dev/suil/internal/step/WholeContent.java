package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Both versions of a file's content.
 *
 * @param from the current bytes; null if there is no file or its content was not read
 * @param to the desired bytes
 * @param toBytes the desired bytes if they are given as {@link Bytes}; null otherwise
 */
public record WholeContent(
        String what,
        byte @Nullable [] from,
        byte[] to,
        @Nullable Bytes toBytes) implements Change {

    public WholeContent(String what, byte @Nullable [] from, byte[] to) {
        this(what, from, to, null);
    }

    /** A change to content of any size. */
    public static WholeContent of(String what, byte @Nullable [] from, Bytes to) {
        return new WholeContent(what, from, new byte[0], to);
    }

    /** The desired bytes. This reads {@link #toBytes} as {@link Bytes#toArray} does. */
    @Override
    public byte[] to() {
        return toBytes == null ? to : toBytes.toArray();
    }

    /** Only the plan knows whether the bytes are secret, so Jackson gets none. */
    @JsonValue
    Map<String, String> json() {
        return Map.of("what", what);
    }
}
