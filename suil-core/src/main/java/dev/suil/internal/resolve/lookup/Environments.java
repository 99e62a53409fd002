package dev.suil.internal.resolve.lookup;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The environments that a node is in.
 *
 * @param names sorted; empty if the workspace is not divided, or the node's label cannot be read
 */
public record Environments(List<String> names) {

    public static final Environments ANY = new Environments(List.of());

    /** Whether the two nodes may see each other. */
    public boolean overlap(Environments other) {
        return names.isEmpty() || other.names.isEmpty() || !Collections.disjoint(names, other.names);
    }

    public boolean isShared() {
        return names.size() > 1;
    }

    // Written out, because Java would generate them in every run.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Environments that && names.equals(that.names);
    }

    @Override
    public int hashCode() {
        return names.hashCode();
    }

    @Override
    public String toString() {
        return String.join(", ", names);
    }
}
