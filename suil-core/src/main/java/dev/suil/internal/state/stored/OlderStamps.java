package dev.suil.internal.state.stored;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.types.source.Stamps;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the folders whose {@link Stamps stamp} may have an older format. A restored backup can bring one back. */
public final class OlderStamps {

    private static final String ARCHIVE = "archive ";

    private OlderStamps() {}

    /** Empty if there is nothing to convert. It covers the archives that have left the data too. */
    public static Optional<Operation> conversion(Probe probe, List<Desired> desired, Facts facts) {
        Set<String> folders = new TreeSet<>();
        for (LedgerEntry entry : probe.source() == Probe.Source.CURRENT
                ? List.<LedgerEntry>of()
                : probe.ledger().entries()) {
            if (entry.resource().startsWith(ARCHIVE)) {
                // Formats 0 and 1 have only the id.
                folders.add(
                        entry.applied().node().isEmpty()
                                ? entry.resource().substring(ARCHIVE.length())
                                : entry.removal().arguments().get(0));
            }
        }
        Desired.resources(desired)
                .forEach(resource -> Stamps.folderWithOlder(resource, facts).ifPresent(folders::add));
        return folders.isEmpty() ? Optional.empty() : Optional.of(Stamps.conversion(folders));
    }
}
