package dev.suil.internal.state.ledger;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one change means for the ledger if it takes effect. The host's journal stores the first two components.
 *
 * @param added the objects as the host is then to remember them
 * @param ended the keys of the objects that it then stops tracking
 * @param before what the host had just before the change, by key
 * @param after the facts as the change leaves them, as far as they are known
 * @param downloads the {@link LedgerEntry#download} of each file that it fetches, by key
 */
public record LedgerChange(
        Ledger added,
        Set<String> ended,
        Map<String, Before> before,
        Map<Fact<?, ?>, Object> after,
        Map<String, String> downloads) {
    public static final LedgerChange NONE = new LedgerChange(Ledger.EMPTY, Set.of(), Map.of(), Map.of(), Map.of());

    /**
     * @param note the object's {@link Removable#note}, or its {@link Removable#absence}
     * @param real where its path led; empty if it has none
     * @param switched whether the ledger describes another file under that path
     */
    public record Before(LedgerEntry.Provenance how, String note, String real, boolean switched) {
        public static Before of(Removable removable, Facts facts, String real, boolean switched) {
            try {
                return removable
                        .note(facts)
                        .map(note -> new Before(LedgerEntry.Provenance.CHANGED, note, real, switched))
                        .orElseGet(() ->
                                new Before(LedgerEntry.Provenance.CREATED, removable.absence(facts), real, switched));
            } catch (PlanException | FactException e) {
                return new Before(LedgerEntry.Provenance.UNKNOWN, "", real, switched);
            }
        }
    }

    /** Whether nothing was at {@code path} before the change. */
    public boolean creates(String path) {
        return Stream.concat(LedgerEntry.OF_ONE_TYPE.stream(), Stream.of(Claim.PATH, Claim.ENTRIES))
                .flatMap(kind -> Stream.ofNullable(before.get(kind + " " + path)))
                .anyMatch(was -> was.how() == LedgerEntry.Provenance.CREATED);
    }
}
