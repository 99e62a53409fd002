package dev.suil.internal.support.data;

import java.util.Optional;

/** A tag that sets how a value merges with the value from lower layers. */
public enum Tag {
    /** Replaces the value from lower layers. */
    REPLACE,
    /** Appends to the list from lower layers. This is the default for lists. */
    APPEND,
    /** Merges a list of mappings with the list from lower layers, item by item, matched by {@code name}. */
    MERGE,
    /** Removes the value from lower layers. */
    DELETE;

    /** The tag as written in YAML: {@code !replace}. */
    @Override
    public String toString() {
        return "!" + name().toLowerCase(java.util.Locale.ROOT);
    }

    /** Finds the tag for {@code !replace} and so on. */
    public static Optional<Tag> of(String text) {
        for (Tag tag : values()) {
            if (tag.toString().equals(text)) {
                return Optional.of(tag);
            }
        }
        return Optional.empty();
    }
}
