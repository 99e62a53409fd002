package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import java.util.Set;

/**
 * An object that is no longer declared and still exists.
 *
 * @param givesAccess whether it lets a user log in or gives a right
 * @param pruned whether this run carries out the verdict
 * @param note why nothing is removed, if the verdict changes nothing and gives no reason; empty if the run has not asked
 * @param waits whether only a guard keeps this run from removing it
 */
public record Leftover(
        LedgerEntry entry,
        Removable removable,
        Verdict verdict,
        boolean givesAccess,
        boolean pruned,
        String note,
        boolean waits) {

    /** The note of a folder that a purge deletes. */
    static final String PURGED = "purged";

    /** The kinds of objects that are text in a file. */
    private static final Set<String> CONTENT = Set.of("file", "path", "line", "section line", "block", "replace");

    Leftover(
            LedgerEntry entry, Removable removable, Verdict verdict, boolean givesAccess, boolean pruned, String note) {
        this(entry, removable, verdict, givesAccess, pruned, note, false);
    }

    /** A copy with the provenance of {@code stored}. */
    Leftover begunAs(LedgerEntry stored) {
        LedgerEntry own = entry.withProvenance(stored.provenance(), stored.found());
        return new Leftover(own, removable, verdict, givesAccess, pruned, note, waits);
    }

    /** A copy with another reason for what stays. */
    Leftover staying(String why, boolean waiting) {
        return new Leftover(entry, removable, new Verdict(verdict.plan(), why), givesAccess, pruned, note, waiting);
    }

    /** Whether the object itself has decided its fate. One that a guard or another resource keeps has no note. */
    boolean isSettled() {
        return !note.isEmpty();
    }

    boolean mayHoldSecret(Set<String> secrets) {
        return secrets.contains(entry.resource())
                && CONTENT.contains(entry.removal().kind());
    }

    /** Whether the host stops tracking it after this run. */
    public boolean ends() {
        return pruned && verdict.stays() == null;
    }

    /**
     * As a plan shows it.
     *
     * @param secrets the resources that may have left a secret on the host
     */
    public PlannedLeftover shown(Set<String> secrets) {
        String stays = verdict.stays();
        if (stays != null && mayHoldSecret(secrets)) {
            stays = Messages.text("Leftovers.secret", stays);
        }
        boolean removable = verdict.changes() || stays == null && (note.isEmpty() || note.equals(PURGED));
        String fate = removable ? pruned ? "pruned" : "prunable" : ends() ? "forgotten" : "kept";
        return new PlannedLeftover(
                entry.applied().module(),
                entry.name(),
                givesAccess,
                fate,
                removable || stays != null ? stays : note,
                waits);
    }
}
