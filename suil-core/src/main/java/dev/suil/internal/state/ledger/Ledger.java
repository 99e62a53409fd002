package dev.suil.internal.state.ledger;

import dev.suil.internal.types.file.FileRemoval;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that suil applied to a host and still tracks.
 *
 * @param entries in the order in which they were declared
 * @param handlers the scripts of the modules' own handlers that they notify, by {@code module/handler}
 * @param latest the revision that each workspace applied last
 * @param access by workspace
 */
public record Ledger(
        List<LedgerEntry> entries,
        Map<String, String> handlers,
        Map<String, String> latest,
        Map<String, AccessRecord> access) {

    public static final Ledger EMPTY = new Ledger(List.of(), Map.of());

    public Ledger(List<LedgerEntry> entries, Map<String, String> handlers) {
        this(entries, handlers, Map.of(), Map.of());
    }

    public Ledger withAccess(Map<String, AccessRecord> now) {
        return new Ledger(entries, handlers, latest, now);
    }

    /**
     * The ledger after an apply that did not succeed.
     *
     * @param done the changes that took effect and were not taken back, in order
     * @param unknown those whose end the host did not see. Their objects are only listed
     */
    public Ledger after(List<LedgerChange> done, List<LedgerChange> unknown) {
        Map<String, LedgerEntry> all = new LinkedHashMap<>();
        entries.forEach(entry -> all.put(entry.key(), entry));
        Map<String, String> scripts = new HashMap<>(handlers);
        Map<String, LedgerEntry> first = new HashMap<>();
        for (LedgerChange change : done) {
            all.keySet().removeAll(change.ended());
            scripts.putAll(change.added().handlers);
            for (LedgerEntry entry : change.added().entries) {
                // Only the first change of an object has seen what was there before suil.
                LedgerEntry earliest = first.computeIfAbsent(
                        entry.key() + " " + entry.resolved().last(), key -> entry);
                all.put(entry.key(), entry.withProvenance(earliest.provenance(), earliest.found()));
            }
        }
        for (LedgerChange change : unknown) {
            for (LedgerEntry entry : change.added().entries) {
                all.put(
                        entry.key(),
                        all.getOrDefault(entry.key(), entry.withProvenance(LedgerEntry.Provenance.UNKNOWN, ""))
                                .held(LedgerEntry.UNFINISHED));
            }
        }
        return new Ledger(List.copyOf(all.values()), scripts, latest, access);
    }

    /** The paths that this ledger tracks and {@code now} does not. A later file there is someone else's. */
    public List<String> released(Ledger now, NodeContext host) {
        Set<String> keys = now.entries.stream().map(LedgerEntry::key).collect(Collectors.toSet());
        return entries.stream()
                .filter(entry -> !keys.contains(entry.key()))
                .flatMap(entry -> Removables.of(entry.removal(), host).wholePath().stream()
                        .filter(path -> !keys.contains("file " + path))
                        .flatMap(path -> Stream.of(path, entry.resolved().last())))
                .filter(path -> !path.isEmpty() && !keys.contains("file " + path))
                .toList();
    }

    /** For two ledgers that are {@link #isSame the same} otherwise. */
    public boolean hasRevisionsOf(Ledger other) {
        return latest.equals(other.latest) && revisions().equals(other.revisions());
    }

    private List<List<Object>> revisions() {
        return entries.stream()
                .map(entry -> List.<Object>of(
                        entry.applied().revisions(), entry.applied().records()))
                .toList();
    }

    /** Whether {@code other} differs at most in its revisions. */
    public boolean isSame(Ledger other) {
        if (entries.size() != other.entries.size() || !handlers.equals(other.handlers)) {
            return false;
        }
        for (int i = 0; i < entries.size(); i++) {
            if (!entries.get(i).isSame(other.entries.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** The start of the digest of each file whose content suil is known to have written, by path. */
    public Map<String, String> writtenFiles() {
        return writtenFiles(any -> true);
    }

    /** Those of the {@link #writtenFiles} whose content came from the workspace, and not from a download or a copy. */
    public Map<String, String> declaredFiles() {
        return writtenFiles(
                removal -> !FileRemoval.of(removal.arguments()).written().isEmpty());
    }

    /** The start of the digest of each declared content in its public rendering, by path. */
    public Map<String, String> publicFiles() {
        Map<String, String> digests = new HashMap<>();
        for (LedgerEntry entry : entries) {
            List<String> arguments = entry.removal().arguments();
            if (entry.removal().kind().equals("file") && arguments.size() > 2) {
                digests.put(arguments.get(0), arguments.get(2));
            }
        }
        return digests;
    }

    private Map<String, String> writtenFiles(Predicate<Removal> which) {
        Map<String, String> digests = new HashMap<>();
        for (LedgerEntry entry : entries) {
            if (entry.removal().kind().equals("file") && !entry.written().isEmpty() && which.test(entry.removal())) {
                digests.put(entry.removal().arguments().get(0), entry.written());
            }
        }
        return digests;
    }

    /** The revisions that declared any of the objects. */
    public Set<String> knownRevisions() {
        return entries.stream()
                .flatMap(entry -> entry.applied().revisions().stream())
                .collect(Collectors.toSet());
    }
}
