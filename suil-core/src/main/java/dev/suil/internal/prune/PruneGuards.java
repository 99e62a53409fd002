package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.paths.RealPaths;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the reasons why a leftover is only listed, whatever it is.
 *
 * @param modules the node's modules that have code
 */
record PruneGuards(Circumstances run, Set<String> modules) {

    /** Why the object cannot be pruned, whatever the run asks for. */
    Optional<String> obstacle(Unclaimed candidate, Facts facts) {
        LedgerEntry entry = candidate.entry();
        if (candidate.cover() == Claims.Cover.HIDDEN
                || candidate.cover() == Claims.Cover.USED
                || isAlias(candidate, facts)) {
            return Optional.of(Messages.text("Leftovers.used"));
        } else if (entry.provenance() == LedgerEntry.Provenance.UNKNOWN) {
            return Optional.of(Messages.text("Leftovers.unknown"));
        } else if (isOfAnotherNode(entry, candidate.removable())) {
            return Optional.of(
                    Messages.text("Leftovers.otherNode", entry.applied().node()));
        } else if (run.overrules(entry.name())) {
            return Optional.empty();
        } else if (!entry.others().isEmpty()) {
            return Optional.of(Messages.text("Leftovers.shared", String.join(", ", entry.others())));
        }
        return entry.holdReason().equals(LedgerEntry.ONCE)
                ? Optional.of(Messages.text("Leftovers.once"))
                : Optional.empty();
    }

    /** Of a node that has left the workspace, as by a new name, this one inherits what gives access and what the run names. */
    boolean isOfAnotherNode(LedgerEntry entry, Removable removable) {
        String node = entry.applied().node();
        boolean inheritable = entry.removal().access() || removable.givesAccess() || run.overrules(entry.name());
        return !node.equals(run.host().name()) && (!inheritable || run.hasNode(node));
    }

    /** Why the object may have left the data by accident, so that its removal waits. */
    Optional<String> of(Unclaimed candidate) {
        return of(candidate, run.isOverridden());
    }

    /** The same for a purge, which follows {@code --set} like any other data. */
    Optional<String> ofPurged(Unclaimed candidate) {
        return of(candidate, false);
    }

    private Optional<String> of(Unclaimed candidate, boolean overridden) {
        LedgerEntry entry = candidate.entry();
        Applied applied = entry.applied();
        if (run.overrules(entry.name())) {
            return Optional.empty();
        } else if (!applied.node().equals(run.host().name())) {
            return Optional.of(Messages.text("Leftovers.otherNode", applied.node()));
        } else if (!applied.workspace().equals(run.workspace())
                && !candidate.revoked()
                && new Ownership(run).isOfOther(entry)) {
            return Optional.of(Messages.text("Leftovers.unnamed"));
        } else if (entry.holdReason().equals(LedgerEntry.UNFINISHED)) {
            return Optional.of(Messages.text("Leftovers.unfinished"));
        } else if (!entry.holdReason().isEmpty() || run.isNarrowed(applied.module())) {
            return Optional.of(Messages.text("Leftovers.lookup"));
        } else if (overridden) {
            return Optional.of(Messages.text("Leftovers.overridden"));
        }
        return of(applied)
                .or(() -> Optional.of(Messages.text("Leftovers.waitedInPlan"))
                        .filter(why -> run.waitedInPlan(entry.name())));
    }

    private Optional<String> of(Applied applied) {
        List<String> nullFacts = new ArrayList<>(run.nullFacts(applied.module()));
        nullFacts.removeAll(applied.nullFacts());
        // A module without code also loses the modules that it required.
        List<String> dataOnly = new ArrayList<>(run.dataOnly());
        dataOnly.removeAll(applied.dataOnly());
        if (!nullFacts.isEmpty()) {
            return Optional.of(Messages.text("Leftovers.nullFact", nullFacts.get(0)));
        } else if (!dataOnly.isEmpty() && (!modules.contains(applied.module()) || !run.isWhole())) {
            return Optional.of(Messages.text("Leftovers.dataOnly", dataOnly.get(0)));
        }
        return run.mistake(applied.module(), applied.commit())
                .or(() -> run.checkout().whyUnseen(applied.revisions()));
    }

    private static boolean isAlias(Unclaimed candidate, Facts facts) {
        List<String> real = candidate.inquiry().folders().stream()
                .map(RealPaths::of)
                .filter(facts::has)
                .map(fact -> facts.get(fact).real())
                .toList();
        return !real.isEmpty() && real.lastIndexOf(real.get(0)) > 0;
    }
}
