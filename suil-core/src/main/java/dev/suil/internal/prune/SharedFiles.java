package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.removal.Removable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The files that several leftovers or a declared resource read. The digest of a file and its content are one fact, so the
 * removal of such a file must ask for the content too.
 */
final class SharedFiles {

    private final Lazy<Set<String>> paths;

    SharedFiles(Ledger ledger, List<Desired> desired) {
        this.paths = new Lazy<>(() -> paths(ledger, desired));
    }

    private static Set<String> paths(Ledger ledger, List<Desired> desired) {
        Set<String> seen = new HashSet<>();
        Set<String> shared = new HashSet<>();
        for (LedgerEntry entry : ledger.entries()) {
            entry.removal().arguments().stream()
                    .limit(1)
                    .filter(path -> !seen.add(path))
                    .forEach(shared::add);
        }
        desired.forEach(module -> module.reads().forEach(fact -> {
            if (fact.key() instanceof FileKey key && key.digest()) {
                shared.add(key.path());
            }
        }));
        return shared;
    }

    Removable adapted(Removable removable) {
        return removable instanceof FileRemoval file && paths.get().contains(file.path())
                ? file.readingContent()
                : removable;
    }
}
