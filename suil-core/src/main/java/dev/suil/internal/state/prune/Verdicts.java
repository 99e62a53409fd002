package dev.suil.internal.state.prune;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.ScriptedThing;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Facts;
import dev.suil.resource.PlanException;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.Map;
import java.util.Optional;

/**
 * Decides what becomes of one leftover.
 *
 * @param needed the things that declared resources need, each with such a resource
 */
record Verdicts(Circumstances run, Doubts doubts, Map<String, ResourceId> needed) {

    /** Whether nothing outside the thing itself speaks against its removal. */
    boolean mayGo(Unclaimed candidate, Facts facts) {
        return doubts.obstacle(candidate, facts)
                .or(() -> need(candidate, facts))
                .or(() -> doubts.of(candidate))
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
        LedgerEntry holding = candidate.holding();
        Removable thing = candidate.thing();
        boolean access = candidate.givesAccess(facts);
        if (holding.removal().equals(Removal.IMPOSSIBLE)) {
            String impossible = Messages.text("Removables.impossible");
            return holding.beginning() == LedgerEntry.Beginning.FOUND
                            || holding.doubt().equals(LedgerEntry.UNFINISHED)
                    ? Optional.empty()
                    : Optional.of(new Leftover(holding, thing, Verdict.DONE, false, run.isWhole(), impossible));
        } else if (!candidate.reads().stream().allMatch(facts::has)) {
            return kept(candidate, access, Messages.text("Leftovers.unreadable"), false);
        } else if (!candidate.mayExist(facts)) {
            String along = Messages.text("Leftovers.along");
            return Optional.of(new Leftover(holding, thing, Verdict.DONE, access, pruned, along));
        }
        String note;
        try {
            note = thing.note(facts).orElse("");
        } catch (PlanException e) {
            return kept(candidate, access, String.valueOf(e.getMessage()), false);
        }
        Optional<String> obstacle = doubts.obstacle(candidate, facts);
        Optional<String> doubt = obstacle.or(() -> doubts.of(candidate));
        if (holding.beginning() == LedgerEntry.Beginning.FOUND
                || holding.beginning() == LedgerEntry.Beginning.CHANGED && note.equals(past.found())) {
            String found = thing instanceof ScriptedThing && holding.beginning() == LedgerEntry.Beginning.CHANGED
                    ? Messages.text("Leftovers.changeStays")
                    : Messages.text("Leftovers.asFound");
            if (doubt.isPresent() || thing.staysListed() || holding.removal().access()) {
                return kept(candidate, access, doubt.orElse(found), false);
            }
            // A resource claims a file or folder beside its own thing if it would create a missing one.
            return thing.wholePath().isPresent() && !holding.name().equals(holding.resource())
                    ? Optional.empty()
                    : Optional.of(new Leftover(holding, thing, Verdict.DONE, access, pruned, found));
        }
        Optional<String> reason = obstacle.or(() -> need(candidate, facts));
        if (reason.isPresent()) {
            return kept(candidate, access, reason.get(), false);
        } else if (!candidate.inquiry().deep()) {
            Verdict verdict = doubt.or(() -> thing.obstacle(past, facts))
                    .map(Verdict::keep)
                    .orElse(Verdict.DONE);
            return Optional.of(new Leftover(doubted(holding), thing, verdict, access, false, ""));
        }
        Optional<Verdict> verdict = new Removing(holding, thing, past).verdict(facts);
        if (doubt.isPresent()) {
            boolean changes = verdict.filter(Verdict::changes).isPresent();
            // The doubt is no reason for what stays anyway, such as a closed account.
            String why = verdict.filter(any -> !changes).map(Verdict::stays).orElse(doubt.get());
            return kept(candidate, access, why, pruned && changes);
        }
        return verdict.map(
                decided -> new Leftover(holding, thing, decided, access, pruned, Messages.text("Leftovers.nothing")));
    }

    private Optional<Leftover> kept(Unclaimed candidate, boolean access, String why, boolean waits) {
        return Optional.of(new Leftover(
                doubted(candidate.holding()), candidate.thing(), Verdict.keep(why), access, false, "", waits));
    }

    /** The next run cannot see any more that a lookup has lost nodes. */
    private LedgerEntry doubted(LedgerEntry holding) {
        return holding.doubt().isEmpty() && run.isNarrowed(holding.applied().module())
                ? holding.doubted(LedgerEntry.LOOKUP)
                : holding;
    }
}
