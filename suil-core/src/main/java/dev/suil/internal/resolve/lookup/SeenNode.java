package dev.suil.internal.resolve.lookup;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Written;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node that lookups search. Its data is merged, but its own lookups are not expanded. */
public interface SeenNode {

    String name();

    /** The role; empty if it cannot be read. */
    String role();

    /** Whether it has this role, or may have it because its own cannot be read. */
    default boolean mayHaveRole(String role) {
        return role.equals(role()) || role().isEmpty();
    }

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

    default Environments environments() {
        return Environments.ANY;
    }

    /** Whether it has these values of labels, or may have them because its files cannot be read. */
    default boolean mayHave(Map<String, String> labels) {
        return labels.isEmpty();
    }

    /** What was saved of a fact; empty if the node cannot have it, because it lacks the module or a host. */
    default Optional<SuppliedFact> fact(KeyPath path) {
        return Optional.empty();
    }
}
