package dev.suil.internal.state.ledger;

import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files that suil has changed under one path. A link above it, such as {@code current}, can lead to another file
 * each time, and each of them has its own past.
 *
 * @param last the path without links of the file that the entry describes; empty if no link was in the way, or if the
 *     suil that changed it did not record that
 * @param earlier the files before that one, the newest first
 */
public record ResolvedPaths(String last, List<Earlier> earlier) {

    public static final ResolvedPaths NONE = new ResolvedPaths("", List.of());

    /** How many releases a host can go back and still find their records. */
    static final int MOST = 5;

    /** The kinds of removal whose first argument is a path. */
    private static final Set<String> KINDS =
            Set.of("file", "link", "directory", "path", "tree", "line", "section line", "block", "replace");

    /** The components are those of {@link LedgerEntry}. */
    public record Earlier(String path, LedgerEntry.Provenance provenance, String found, String left) {}

    public static Optional<String> pathOf(Removal removal) {
        return KINDS.contains(removal.kind()) ? removal.arguments().stream().findFirst() : Optional.empty();
    }

    /** Where the path of an object leads; empty if the facts do not tell. Access must end wherever that is. */
    public static String now(Removal removal, Removable removable, Facts facts) {
        String path = pathOf(removal).orElse("");
        for (Fact<?, ?> fact : path.isEmpty() ? Set.<Fact<?, ?>>of() : removable.reads()) {
            if (fact.source() == FilesSource.INSTANCE
                    && fact.key() instanceof FileKey key
                    && key.path().equals(path)
                    && facts.has(fact)
                    && facts.get(fact) instanceof FileState is
                    && is.type() != FileState.Type.UNKNOWN
                    && !removal.access()
                    && !removable.givesAccess()) {
                return is.realOr(path);
            }
        }
        return "";
    }

    /** The fact that tells whether the last file has moved with its folder, and a link leads to it from its old place. */
    public Set<Fact<?, ?>> reads() {
        return last.isEmpty() ? Set.of() : Set.of(FilesSource.attributes(last));
    }

    /** Whether {@code now} is known to be another file than the last one. */
    public boolean isOther(String now, Facts facts) {
        Fact<FileKey, FileState> old = FilesSource.attributes(last);
        return !last.isEmpty()
                && !now.isEmpty()
                && !last.equals(now)
                && !(facts.has(old) && facts.get(old).realOr(last).equals(now));
    }

    public Stream<String> all() {
        return Stream.concat(Stream.of(last), earlier.stream().map(Earlier::path))
                .filter(path -> !path.isEmpty());
    }

    public boolean had(String path) {
        return earlier.stream().anyMatch(one -> one.path().equals(path));
    }

    /** Returns {@code entry} as that of another file. Unless suil has changed that one before, it has only found it. */
    public static LedgerEntry switched(LedgerEntry entry, String to) {
        List<Earlier> all = new ArrayList<>(entry.resolved().earlier());
        Earlier next = all.stream()
                .filter(one -> one.path().equals(to))
                .findFirst()
                .orElse(new Earlier(to, LedgerEntry.Provenance.FOUND, "", ""));
        all.remove(next);
        all.add(0, new Earlier(entry.resolved().last(), entry.provenance(), entry.found(), entry.left()));
        ResolvedPaths paths = new ResolvedPaths(to, all.stream().limit(MOST).toList());
        return entry.withPast(next.provenance(), next.found(), next.left(), paths);
    }

    /** Returns {@code entry} with {@code now} as its file, if it names none and a link is in the way. */
    public static LedgerEntry pinned(LedgerEntry entry, String now) {
        return entry.resolved().last().isEmpty()
                        && entry.provenance() != LedgerEntry.Provenance.FOUND
                        && !now.isEmpty()
                        && !pathOf(entry.removal()).equals(Optional.of(now))
                ? entry.withPast(entry.provenance(), entry.found(), entry.left(), new ResolvedPaths(now, List.of()))
                : entry;
    }

    /** Takes the entries that name no file for those of the files to which their paths lead before the apply. */
    public static Ledger pinned(Ledger ledger, Facts facts, NodeContext host) {
        Set<String> linked = FilesSource.linked(facts);
        if (linked.isEmpty()) {
            return ledger;
        }
        List<LedgerEntry> entries = ledger.entries().stream()
                .map(entry -> pathOf(entry.removal()).filter(linked::contains).isEmpty()
                        ? entry
                        : pinned(entry, now(entry.removal(), Removables.of(entry.removal(), host), facts)))
                .toList();
        return new Ledger(entries, ledger.handlers(), ledger.latest(), ledger.access());
    }
}
