package dev.suil.resource;

import dev.suil.internal.step.WholeContent;
import org.jspecify.annotations.Nullable;

/** A difference between a node's current and desired state, as shown to users. Do not implement it. */
public interface Change {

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
     */
    static Change content(String what, byte @Nullable [] from, Bytes to) {
        return WholeContent.of(what, from, to);
    }
}
