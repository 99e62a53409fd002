package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which undeclared objects are gone once a resource is done. */
final class EndedEntries {

    private record Cleared(LedgerEntry entry, Removable removable) {}

    private final Set<String> pruned;
    private final List<Cleared> cleared;

    /** Those of {@link #cleared} that are part of another object, such as a line. Writing its file ends it too. */
    private final List<Cleared> parts;

    /**
     * @param pruned the keys of the leftovers that end with their removal
     * @param cleared the objects that a declared resource deals with
     */
    EndedEntries(Set<String> pruned, List<LedgerEntry> cleared, NodeContext host) {
        this.pruned = pruned;
        this.cleared = cleared.stream()
                .map(entry -> new Cleared(entry, Removables.of(entry.removal(), host)))
                .toList();
        this.parts = this.cleared.stream()
                .filter(one -> !one.removable().inside().isEmpty())
                .toList();
    }

    /** The keys of the objects that end with {@code resource}, which makes the claims {@code own}. */
    Set<String> by(Resource resource, Claims own) {
        if (resource instanceof Removing removal) {
            return pruned.contains(removal.entry().key())
                    ? Set.of(removal.entry().key())
                    : Set.of();
        }
        return (own.clearsAnything() ? cleared : parts)
                .stream()
                        .filter(one -> own.cover(one.entry(), one.removable()) == Claims.Cover.CLEARED)
                        .map(one -> one.entry().key())
                        .collect(Collectors.toSet());
    }
}
