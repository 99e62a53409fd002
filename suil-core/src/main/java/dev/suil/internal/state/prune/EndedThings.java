package dev.suil.internal.state.prune;

import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which undeclared things are gone once a resource is done. */
final class EndedThings {

    private record Cleared(LedgerEntry holding, Removable thing) {}

    private final Set<String> pruned;
    private final List<Cleared> cleared;

    /** Those of {@link #cleared} that are part of another thing, such as a line. Writing its file ends it too. */
    private final List<Cleared> parts;

    /**
     * @param pruned the keys of the leftovers that end with their removal
     * @param cleared the things that a declared resource deals with
     */
    EndedThings(Set<String> pruned, List<LedgerEntry> cleared, NodeContext host) {
        this.pruned = pruned;
        this.cleared = cleared.stream()
                .map(holding -> new Cleared(holding, Removables.of(holding.removal(), host)))
                .toList();
        this.parts = this.cleared.stream()
                .filter(one -> !one.thing().inside().isEmpty())
                .toList();
    }

    /** The keys of the things that end with {@code resource}, which makes the claims {@code own}. */
    Set<String> by(Resource resource, Claims own) {
        if (resource instanceof Removing removal) {
            return pruned.contains(removal.holding().key())
                    ? Set.of(removal.holding().key())
                    : Set.of();
        }
        return (own.clearsAnything() ? cleared : parts)
                .stream()
                        .filter(one -> own.cover(one.holding(), one.thing()) == Claims.Cover.CLEARED)
                        .map(one -> one.holding().key())
                        .collect(Collectors.toSet());
    }
}
