package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.ResolvedPaths;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An object that the host remembers and no resource claims.
 *
 * @param revoked whether it goes even without pruning
 */
record Unclaimed(LedgerEntry entry, Removable removable, Claims.Cover cover, Inquiry inquiry, boolean revoked) {

    String key() {
        return entry.key();
    }

    /** As if suil had given this access to a host that had none of it. */
    Unclaimed adopted() {
        return as(LedgerEntry.Provenance.CHANGED);
    }

    Unclaimed as(LedgerEntry.Provenance provenance) {
        return new Unclaimed(entry.withProvenance(provenance, ""), removable, cover, inquiry, revoked);
    }

    /** Whether its removal ends access. False if the facts do not tell. */
    boolean endsAccess(Facts facts) {
        try {
            return entry.removal().access() || removable.pinned(facts).endsAccess(facts);
        } catch (PlanException | FactException e) {
            return removable.givesAccess();
        }
    }

    Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = inquiry.reads(removable);
        if (inquiry.deep()) {
            reads.addAll(Removing.readsOfResolved(entry));
        }
        return reads;
    }

    /** The object with the past of the file to which its path leads, if suil has changed that one before. */
    Unclaimed located(Facts facts, NodeContext host, SharedFiles shared) {
        String now = ResolvedPaths.now(entry.removal(), removable, facts);
        if (!entry.resolved().had(now)) {
            return this;
        }
        LedgerEntry switched = ResolvedPaths.switched(entry, now);
        return new Unclaimed(switched, shared.adapted(switched.asLeftover(host)), cover, inquiry, revoked);
    }

    /** The path of a folder, which goes after everything in it; null for other objects. */
    @Nullable
    String folder() {
        return entry.removal().kind().equals("directory")
                ? removable.wholePath().orElse(null)
                : null;
    }

    /** A folder that suil found and changed is listed even while it is needed, because its owner or mode stays. */
    boolean isHidden() {
        return cover == Claims.Cover.HIDDEN
                && (folder() == null || entry.provenance() != LedgerEntry.Provenance.CHANGED);
    }

    /** A group goes after the files and folders that have it. */
    boolean isGroup() {
        return entry.removal().kind().equals("group");
    }

    /** True also if the facts do not tell. */
    boolean mayExist(Facts facts) {
        try {
            return !reads().stream().allMatch(facts::has)
                    || removable.note(facts).isPresent() && removable.exists(facts);
        } catch (PlanException e) {
            return true;
        }
    }

    boolean givesAccess(Facts facts) {
        try {
            return entry.removal().access() || removable.givesAccess(facts);
        } catch (PlanException e) {
            return false; // a server that does not answer lets no user in
        } catch (FactException e) {
            return removable.givesAccess();
        }
    }
}
