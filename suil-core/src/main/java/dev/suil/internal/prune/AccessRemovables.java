package dev.suil.internal.prune;

import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Optional;

/** The part of {@link Removables} for accounts, keys and databases. */
final class AccessRemovables {

    private AccessRemovables() {}

    static Optional<Removable> of(String kind, List<String> arguments, NodeContext host) {
        return Optional.empty();
    }
}
