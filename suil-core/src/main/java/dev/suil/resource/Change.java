package dev.suil.resource;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A difference between a node's current and desired state, as shown to users. */
public sealed interface Change permits Change.Attribute, Change.Content {

    /** The name of the property that differs, such as {@code mode}, {@code content} or {@code running}. */
    String what();

    /**
     * A difference in a single value.
     *
     * @param from the current value; null for none
     * @param to the desired value; null for none
     */
    record Attribute(
            String what, @Nullable String from, @Nullable String to) implements Change {}

    /**
     * A difference in a file's content, shown as a diff.
     *
     * @param from the current bytes; null if there is no file or its content was not read
     * @param to the desired bytes
     * @param toBytes the desired bytes if they are given as {@link Bytes}; null otherwise
     */
    record Content(
            String what,
            byte @Nullable [] from,
            byte[] to,
            @Nullable Bytes toBytes) implements Change {

        public Content(String what, byte @Nullable [] from, byte[] to) {
            this(what, from, to, null);
        }

        /** A change to content of any size. */
        public static Content of(String what, byte @Nullable [] from, Bytes to) {
            return new Content(what, from, new byte[0], to);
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
}
