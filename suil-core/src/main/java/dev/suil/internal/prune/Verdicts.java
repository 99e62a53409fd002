package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.Map;
import java.util.Optional;

/**
 * Decides what becomes of one leftover.
 *
 * @param needed the objects that declared resources need, each with such a resource
 */
record Verdicts(Circumstances run, PruneGuards guards, Map<String, ResourceId> needed) {

    /** Whether nothing outside the object itself speaks against its removal. */
    boolean mayGo(Unclaimed candidate, Facts facts) {
        return guards.obstacle(candidate, facts)
                .or(() -> need(candidate, facts))
                .or(() -> guards.of(candidate))
                .isEmpty();
    }

    private Optional<String> need(Unclaimed candidate, Facts facts) {
        return Needed.by(needed, candidate, facts).map(resource -> Messages.text("Leftovers.needed", resource));
    }

    /**
     * Empty if it is not worth tracking.
     *
     * @param pruned whether the run carries out the verdict
     */
    Optional<Leftover> of(Unclaimed candidate, Past past, boolean pruned, Facts facts) {
        LedgerEntry entry = candidate.entry();
        Removable removable = candidate.removable();
        boolean access = candidate.givesAccess(facts);
        if (entry.removal().equals(Removal.IMPOSSIBLE)) {
            String impossible = Messages.text("Removables.impossible");
            return entry.provenance() == LedgerEntry.Provenance.FOUND
                            || entry.holdReason().equals(LedgerEntry.UNFINISHED)
                    ? Optional.empty()
                    : Optional.of(new Leftover(
                            entry,
                            removable,
                            Verdict.DONE,
                            false,
                            run.covers(entry.applied().module()),
                            impossible));
        } else if (!candidate.reads().stream().allMatch(facts::has)) {
            return kept(candidate, access, Verdict.unproven(Messages.text("Leftovers.unreadable")), false);
        } else if (!candidate.mayExist(facts)) {
            String along = Messages.text("Leftovers.along");
            return Optional.of(new Leftover(entry, removable, Verdict.DONE, access, pruned, along));
        }
        String note;
        try {
            note = removable.note(facts).orElse("");
        } catch (PlanException e) {
            return kept(candidate, access, Verdict.unproven(String.valueOf(e.getMessage())), false);
        }
        Optional<String> obstacle = guards.obstacle(candidate, facts);
        Optional<String> holdReason = obstacle.or(() -> guards.of(candidate));
        if (entry.provenance() == LedgerEntry.Provenance.FOUND
                || entry.provenance() == LedgerEntry.Provenance.CHANGED && note.equals(past.found())) {
            String found = removable.hasUnseenChanges(note) && entry.provenance() == LedgerEntry.Provenance.CHANGED
                    ? Messages.text("Leftovers.changeStays")
                    : Messages.text("Leftovers.asFound");
            if (holdReason.isPresent()
                    || removable.staysListed() && (access || !(removable instanceof FileRemoval))
                    || entry.removal().access()) {
                return kept(candidate, access, holdReason.orElse(found), false);
            }
            // A resource claims a file or folder beside its own object if it would create a missing one.
            return removable.wholePath().isPresent() && !entry.name().equals(entry.resource())
                    ? Optional.empty()
                    : Optional.of(new Leftover(entry, removable, Verdict.DONE, access, pruned, found));
        }
        Optional<String> reason = obstacle.or(() -> need(candidate, facts));
        if (reason.isPresent()) {
            return kept(candidate, access, reason.get(), false);
        } else if (!candidate.inquiry().deep()) {
            Verdict verdict = holdReason
                    .or(() -> removable.obstacle(past, facts))
                    .map(Verdict::keep)
                    .orElse(Verdict.DONE);
            return Optional.of(new Leftover(held(entry), removable, verdict, access, false, ""));
        }
        Optional<Verdict> verdict = new Removing(entry, removable, past).verdict(facts);
        if (holdReason.isPresent()) {
            boolean changes = verdict.filter(Verdict::changes).isPresent();
            // The guard is no reason for what stays anyway, such as a closed account.
            String why = verdict.filter(any -> !changes).map(Verdict::stays).orElse(holdReason.get());
            return kept(candidate, access, why, pruned && changes);
        }
        return verdict.map(
                decided -> new Leftover(entry, removable, decided, access, pruned, Messages.text("Leftovers.nothing")));
    }

    Optional<Leftover> kept(Unclaimed candidate, boolean access, String why, boolean waits) {
        return kept(candidate, access, Verdict.keep(why), waits);
    }

    private Optional<Leftover> kept(Unclaimed candidate, boolean access, Verdict verdict, boolean waits) {
        return Optional.of(
                new Leftover(held(candidate.entry()), candidate.removable(), verdict, access, false, "", waits));
    }

    /** The next run cannot see any more that a lookup has lost nodes. */
    private LedgerEntry held(LedgerEntry entry) {
        return entry.holdReason().isEmpty() && run.isNarrowed(entry.applied().module())
                ? entry.held(LedgerEntry.LOOKUP)
                : entry;
    }
}
