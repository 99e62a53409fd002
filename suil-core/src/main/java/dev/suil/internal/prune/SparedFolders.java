package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.state.ledger.ResolvedPaths;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.paths.RealPaths;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.source.TreeRemoval;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The formerly declared folders with files of others that a purge reaches. That needs consent, and the purge leaves those
 * that may have left the data by accident.
 */
final class SparedFolders {

    private final Ledger ledger;
    private final Claims claims;
    private final Circumstances run;

    /** The folders that this run purges. */
    private final List<String> purged;

    /** The undeclared folders, each with the guard that holds it back. */
    private final Map<Unclaimed, Optional<String>> doubted = new LinkedHashMap<>();

    private final Map<String, LedgerEntry> spared = new LinkedHashMap<>();

    /** Claims a folder, as its declaration did, and never changes it. */
    private record Placeholder(String path) implements Removable {

        @Override
        public Set<Fact<?, ?>> reads() {
            return Set.of();
        }

        @Override
        public Optional<String> note(Facts facts) {
            return Optional.empty();
        }

        @Override
        public Verdict prune(Past past, Facts facts) {
            return Verdict.DONE;
        }

        @Override
        public Footprint footprint() {
            return Footprint.of(Claim.path(path));
        }
    }

    SparedFolders(Ledger ledger, List<Desired> desired, Claims claims, PruneGuards guards) {
        this.ledger = ledger;
        this.claims = claims;
        this.run = guards.run();
        this.purged = desired.stream()
                .filter(Desired::touched)
                .flatMap(module -> module.resources().stream())
                .flatMap(item -> DirectoryPurge.folderOf(item.declared().resource()).stream())
                .toList();
        for (LedgerEntry entry : purged.isEmpty() ? List.<LedgerEntry>of() : ledger.entries()) {
            if (!claims.tracked().containsKey(entry.key()) && isOwnFolder(entry)) {
                Removable removable = entry.asLeftover(run.host());
                Inquiry inquiry = new Inquiry(
                        entry.removal(), false, removable.wholePath().stream().toList());
                Unclaimed folder = new Unclaimed(entry, removable, Claims.Cover.NONE, inquiry, false);
                if (removable.wholePath().isPresent()) {
                    doubted.put(folder, guards.ofPurged(folder));
                }
            }
        }
    }

    /** A state that has only ids does not tell under which circumstances they were applied. */
    private boolean isOwnFolder(LedgerEntry entry) {
        Applied applied = entry.applied();
        return Set.of("directory", "tree").contains(entry.removal().kind())
                && !applied.node().isEmpty()
                && (applied.workspace().isEmpty() || applied.workspace().equals(run.workspace()));
    }

    Stream<Inquiry> inquiries() {
        return doubted.keySet().stream().map(Unclaimed::inquiry);
    }

    Stream<Set<Fact<?, ?>>> reads() {
        return doubted.keySet().stream().map(folder -> {
            Set<Fact<?, ?>> reads = new LinkedHashSet<>(folder.reads());
            purged.forEach(top -> reads.addAll(List.of(RealPaths.of(top), DirectoryPurge.all(top))));
            return reads;
        });
    }

    /** Returns the folders that wait, and those that go. */
    List<Leftover> judge(Facts facts, Verdicts verdicts) {
        spared.clear();
        List<Leftover> listed = new ArrayList<>();
        doubted.forEach((folder, doubt) -> purged.stream()
                .filter(top -> wouldLoseData(folder, top, facts))
                .findFirst()
                .ifPresent(top -> {
                    if (doubt.isPresent()) {
                        String why = Messages.text("SparedFolders.spared", doubt.get(), top);
                        verdicts.kept(folder, false, why, true).ifPresent(listed::add);
                        spared.put(folder.removable().wholePath().orElseThrow(), folder.entry());
                    } else {
                        listed.add(new Leftover(
                                folder.entry(), folder.removable(), Verdict.DONE, false, true, Leftover.PURGED));
                    }
                }));
        return listed;
    }

    private boolean wouldLoseData(Unclaimed folder, String top, Facts facts) {
        String path = folder.removable().wholePath().orElseThrow();
        if (!facts.has(DirectoryPurge.all(top))) {
            return false;
        }
        String realTop = real(top, facts);
        String realPath = real(path, facts);
        if (!realPath.startsWith(realTop + "/")) {
            return false;
        }
        String inTop = top + realPath.substring(realTop.length());
        List<String> lost = facts.get(DirectoryPurge.all(top)).paths().stream()
                .filter(entry -> entry.startsWith(inTop + "/") && !isClaimed(entry, top))
                .map(entry -> path + entry.substring(inTop.length()))
                .toList();
        if (lost.isEmpty() || !folder.reads().stream().allMatch(facts::has)) {
            return !lost.isEmpty();
        }
        return folder.removable() instanceof TreeRemoval tree
                ? tree.obstacle(new Past(null, "", Set.of(), Set.of()), facts).isPresent()
                : !written().containsAll(lost);
    }

    private static String real(String path, Facts facts) {
        return facts.has(RealPaths.of(path)) ? facts.get(RealPaths.of(path)).real() : path;
    }

    /** Whether the purge of {@code top} leaves {@code path} anyway. */
    private boolean isClaimed(String path, String top) {
        return Stream.iterate(path, at -> !at.equals(top), Check::parent).anyMatch(claims::hasPath);
    }

    private Set<String> written() {
        return ledger.entries().stream()
                .filter(entry -> isWritten(entry, run))
                .flatMap(entry -> Removables.of(entry.removal(), run.host()).wholePath().stream())
                .collect(Collectors.toSet());
    }

    /** Whether it is a folder, or a link or file whose content the data has decided. */
    static boolean isWritten(LedgerEntry entry, Circumstances run) {
        return LedgerEntry.OF_ONE_TYPE.contains(entry.removal().kind())
                && (!(Removables.of(entry.removal(), run.host()) instanceof FileRemoval file)
                        || file.part() == FileRemoval.Part.CONTENT);
    }

    /** The keys of the objects in the spared folders, which the purge does not reach either. */
    Set<String> keys() {
        return spared.isEmpty()
                ? Set.of()
                : ledger.entries().stream()
                        .filter(entry -> ResolvedPaths.pathOf(entry.removal())
                                .filter(path -> spared.keySet().stream()
                                        .anyMatch(folder -> (path + "/").startsWith(folder + "/")))
                                .isPresent())
                        .map(LedgerEntry::key)
                        .collect(Collectors.toSet());
    }

    /** Returns {@code declared} with an item that claims each spared folder. */
    List<Desired> into(List<Desired> declared) {
        if (spared.isEmpty()) {
            return declared;
        }
        List<Desired> all = new ArrayList<>(declared);
        List<Desired.Item> items = new ArrayList<>(all.get(0).resources());
        spared.forEach((path, entry) -> {
            Removing claim = new Removing(entry, new Placeholder(path), new Past(null, "", Set.of(), Set.of()));
            items.add(new Desired.Item(ItemFields.declare(claim, List.of(), null), claim));
        });
        all.set(0, all.get(0).with(items, all.get(0).handlers()));
        return all;
    }
}
