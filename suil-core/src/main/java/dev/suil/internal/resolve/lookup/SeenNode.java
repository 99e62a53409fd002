package dev.suil.internal.resolve.lookup;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Written;
import dev.suil.problem.Problem;
import java.util.List;

/** A node that lookups search. Its data is merged, but its own lookups are not expanded. */
public interface SeenNode {

    String name();

    /** The role; empty if it cannot be read. */
    String role();

    /** The merged data. */
    Entries<Written> data();

    /** Whether its OS is unknown, so that its data lacks the OS layers. */
    boolean provisional();

    /** Whether a reference at {@code field} needs a value that the node may have once its OS is known. */
    default boolean waitsForOs(KeyPath field) {
        return false;
    }

    /** The problems that may affect the value at {@code field}. */
    List<Problem> problems(KeyPath field);
}
