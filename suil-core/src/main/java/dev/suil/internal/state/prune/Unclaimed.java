package dev.suil.internal.state.prune;

import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Fact;
import dev.suil.resource.FactException;
import dev.suil.resource.Facts;
import dev.suil.resource.PlanException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A thing that the host remembers and no resource claims.
 *
 * @param revoked whether it goes even without pruning
 */
record Unclaimed(LedgerEntry holding, Removable thing, Claims.Cover cover, Inquiry inquiry, boolean revoked) {

    String key() {
        return holding.key();
    }

    Set<Fact<?, ?>> reads() {
        return inquiry.reads(thing);
    }

    /** The path of a folder, which goes after everything in it; null for other things. */
    @Nullable
    String folder() {
        return holding.removal().kind().equals("directory") ? thing.wholePath().orElse(null) : null;
    }

    /** A folder that suil found and changed is listed even while it is needed, because its owner or mode stays. */
    boolean isHidden() {
        return cover == Claims.Cover.HIDDEN
                && (folder() == null || holding.beginning() != LedgerEntry.Beginning.CHANGED);
    }

    /** A group goes after the files and folders that have it. */
    boolean isGroup() {
        return holding.removal().kind().equals("group");
    }

    /** True also if the facts do not tell. */
    boolean mayExist(Facts facts) {
        try {
            return !reads().stream().allMatch(facts::has) || thing.note(facts).isPresent() && thing.exists(facts);
        } catch (PlanException e) {
            return true;
        }
    }

    boolean givesAccess(Facts facts) {
        try {
            return holding.removal().access() || thing.givesAccess(facts);
        } catch (PlanException e) {
            return false; // a server that does not answer lets no user in
        } catch (FactException e) {
            return thing.givesAccess();
        }
    }
}
