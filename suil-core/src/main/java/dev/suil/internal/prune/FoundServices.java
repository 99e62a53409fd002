package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.ServiceFiles;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.service.AnsibleEntry;
import dev.suil.internal.types.service.UnitRemoval;
import dev.suil.resource.Facts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the units, cron jobs and sites that another tool has installed, and that count as suil's: the data declared their
 * whole content, the host already had exactly that, and no package owns them.
 */
record FoundServices(Circumstances run) {

    /** Whether a run must read how to remove the object, although suil may never have changed it. */
    boolean concerns(Removable removable) {
        return run.adoptsAccess()
                && (removable instanceof UnitRemoval
                        || removable instanceof AnsibleEntry
                        || removable.wholePath().filter(ServiceFiles::has).isPresent());
    }

    /** The keys of those candidates. A unit and the links of a site follow their file. */
    Set<String> among(List<Unclaimed> candidates, Facts facts) {
        List<Unclaimed> found = candidates.stream()
                .filter(one -> concerns(one.removable())
                        && one.entry().provenance() != LedgerEntry.Provenance.CREATED
                        && one.entry().provenance() != LedgerEntry.Provenance.UNKNOWN
                        && one.inquiry().deep()
                        && one.reads().stream().allMatch(facts::has))
                .toList();
        Set<String> keys = new HashSet<>();
        for (Unclaimed one : found) {
            LedgerEntry entry = one.entry();
            if (one.removable() instanceof AnsibleEntry) {
                keys.add(one.key());
            } else if (one.removable() instanceof FileRemoval file
                    && file.canRetire(
                            entry.provenance() == LedgerEntry.Provenance.FOUND ? null : entry.found(), facts)) {
                keys.add(one.key());
            }
        }
        Set<String> following = new HashSet<>();
        for (Unclaimed one : candidates) {
            boolean goes = keys.contains(one.key()) || one.entry().provenance() == LedgerEntry.Provenance.CREATED;
            if (goes
                    && one.removable() instanceof FileRemoval file
                    && one.inquiry().deep()
                    && one.reads().stream().allMatch(facts::has)) {
                // The removal of a unit's file that suil has created stops the unit, and needs no consent.
                file.followers(one.entry().left(), facts).stream()
                        .filter(name -> keys.contains(one.key()) || !name.startsWith("unit "))
                        .forEach(following::add);
            }
        }
        for (Unclaimed one : found) {
            String name = one.removable() instanceof UnitRemoval unit ? "unit " + unit.unit() : one.key();
            if (following.contains(name)
                    && (one.removable() instanceof UnitRemoval
                            || one.entry().provenance() == LedgerEntry.Provenance.FOUND)) {
                keys.add(one.key());
            }
        }
        return keys;
    }
}
