package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.service.UnitRemoval;
import dev.suil.resource.Claim;
import dev.suil.resource.Removal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the declared resources of a node claim, and what that means for an object that the host remembers. */
final class Claims {

    /** A claim that the host is to remember, with the item that makes it. */
    record Tracked(String key, String name, Removal removal, Desired module, Desired.Item item) {}

    /** How the declared resources concern an object that none of them claims as its own. */
    enum Cover {
        NONE,
        /** A resource removes it or decides it. */
        CLEARED,
        /** Its module removes it later, or a resource needs it as a folder. */
        HIDDEN,
        /** A resource needs it, but does not decide it. */
        USED,
        /** A resource needs its name for something else, or edits the same file. */
        IN_THE_WAY
    }

    private final Map<String, Tracked> tracked = new LinkedHashMap<>();
    private final Map<String, List<Claim>> byObject = new HashMap<>();
    private final Set<String> resources = new HashSet<>();

    /** The objects that are only used or removed. */
    private final Set<String> untracked = new HashSet<>();

    private final List<SyncedFolder> synced = new ArrayList<>();

    /** The claimed paths that no resource removes. */
    private final Lazy<NavigableSet<String>> staying = new Lazy<>(() ->
            paths().filter(claim -> !clears(claim)).map(Claim::name).collect(Collectors.toCollection(TreeSet::new)));

    private final Lazy<Map<String, List<String>>> byLastPart =
            new Lazy<>(() -> paths().map(Claim::name).collect(Collectors.groupingBy(Claims::lastPart)));

    private final Lazy<Set<String>> withMode;

    Claims(List<Desired> desired) {
        withMode = new Lazy<>(() -> Desired.resources(desired)
                .flatMap(resource -> PathAttributes.of(resource).stream())
                .filter(set -> set.attributes().mode() != null)
                .map(PathAttributes::path)
                .collect(Collectors.toSet()));
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (!Removing.is(item)) {
                    add(module, item);
                }
            }
        }
    }

    private void add(Desired module, Desired.Item item) {
        resources.add(item.id().toString());
        SyncedFolder.of(item.declared().resource()).ifPresent(synced::add);
        List<Claim> own = new ArrayList<>();
        for (Claim claim : item.declared().resource().footprint().claims()) {
            byObject.computeIfAbsent(claim.toString(), any -> new ArrayList<>()).add(claim);
            if (isTracked(claim.removal())) {
                own.add(claim);
            } else if (!claim.kind().equals(Claim.PATH)) {
                untracked.add(claim.toString());
            }
        }
        for (Claim claim : own) {
            Removal removal = claim.removal();
            boolean typed = claim.kind().equals(Claim.PATH) && LedgerEntry.OF_ONE_TYPE.contains(removal.kind());
            String key = typed ? removal.kind() + " " + claim.name() : claim.toString();
            if (removal.equals(Removal.IMPOSSIBLE)) {
                key = item.id().toString();
            }
            Tracked first = tracked.get(key);
            if (first != null && removal.kind().equals("unit")) {
                tracked.put(
                        key,
                        new Tracked(
                                key, first.name, UnitRemoval.both(first.removal, removal), first.module, first.item));
            } else if (first == null || saysMore(removal, first.removal)) {
                String name = own.size() == 1 ? item.id().toString() : key;
                tracked.put(key, new Tracked(key, name, removal, module, item));
            }
        }
    }

    /** Of several claims to one file, one that keeps it says most, and then the one that decides its content. */
    private static boolean saysMore(Removal removal, Removal other) {
        return FileRemoval.keeps(removal) != FileRemoval.keeps(other)
                ? FileRemoval.keeps(removal)
                : removal.arguments().size() > other.arguments().size();
    }

    private static boolean isTracked(Removal removal) {
        return !removal.equals(Removal.NONE) && !removal.equals(Removal.CLEARED) && !removal.equals(Removal.ROTATED);
    }

    /** By key, in the order of their declarations. */
    Map<String, Tracked> tracked() {
        return tracked;
    }

    /** The keys of all objects that are claimed or used. */
    Set<String> keys() {
        Set<String> keys = new HashSet<>(tracked.keySet());
        keys.addAll(untracked);
        return keys;
    }

    /** Whether the object is declared, and no declaration of a path states its mode. */
    boolean leavesFieldOf(Claim object) {
        return on(object.toString()).stream().anyMatch(claim -> isTracked(claim.removal()))
                && !withMode.get().contains(object.name());
    }

    boolean clearsAnything() {
        return byObject.values().stream().flatMap(List::stream).anyMatch(Claims::clears);
    }

    boolean hasPath(String path) {
        return has(Claim.PATH, path) || has(Claim.ENTRIES, path) || isSynced(path);
    }

    boolean has(String kind, String name) {
        return byObject.containsKey(kind + " " + name);
    }

    List<SyncedFolder> synced() {
        return synced;
    }

    /** Whether a synced folder has the path in its source. */
    private boolean isSynced(String path) {
        for (SyncedFolder folder : synced) {
            if (folder.at(path) != null) {
                return true;
            }
        }
        return false;
    }

    boolean declares(String resource) {
        return resources.contains(resource);
    }

    Cover cover(LedgerEntry entry, Removable removable) {
        for (Claim above : removable.inside()) {
            for (Claim claim : on(above.toString())) {
                if (clears(claim) || claim.kind().equals(Claim.PATH) && claim.isWhole()) {
                    return Cover.CLEARED;
                }
            }
        }
        if (removable.inside().stream()
                .anyMatch(above -> above.kind().equals(Claim.PATH)
                        && above.name().startsWith("/")
                        && coverOfPath(above.name(), Removal.NONE) == Cover.CLEARED)) {
            return Cover.CLEARED;
        }
        boolean beside = removable.inside().stream()
                .anyMatch(above ->
                        above.kind().equals(Claim.PATH) && !on(above.toString()).isEmpty());
        if (removable.wholePath().isPresent()) {
            return coverOfPath(removable.wholePath().get(), entry.removal());
        }
        List<Claim> same = on(entry.key());
        if (same.isEmpty()) {
            return beside ? Cover.IN_THE_WAY : Cover.NONE;
        }
        return same.stream().anyMatch(Claims::clears) ? Cover.CLEARED : Cover.HIDDEN;
    }

    private Cover coverOfPath(String path, Removal removal) {
        List<Claim> same = on(Claim.PATH + " " + path);
        if (same.stream().anyMatch(Claims::clears)
                || isSynced(path)
                || removal.kind().equals("tree")
                        && on(Claim.ENTRIES + " " + path).stream()
                                .anyMatch(claim ->
                                        clears(claim) || claim.removal().equals(Removal.NONE))) {
            return Cover.CLEARED;
        }
        boolean content = removal.kind().equals("tree");
        if (!content && same.stream().anyMatch(claim -> isTracked(claim.removal()))) {
            boolean otherType = LedgerEntry.OF_ONE_TYPE.contains(removal.kind())
                    && same.stream()
                            .anyMatch(claim -> LedgerEntry.OF_ONE_TYPE.contains(
                                    claim.removal().kind()));
            return otherType ? Cover.IN_THE_WAY : Cover.HIDDEN;
        }
        boolean below = !staying.get().subSet(path + "/", path + "0").isEmpty()
                || (!content && staying.get().contains(path));
        if (below) {
            boolean folder =
                    removal.kind().equals("directory") || removal.kind().equals(Claim.PATH);
            return folder ? Cover.HIDDEN : Cover.USED;
        }
        // 'purge' leaves everything below a declared folder alone.
        boolean spared = false;
        for (String above = Check.parent(path); !above.equals("/"); above = Check.parent(above)) {
            for (String kind : List.of(Claim.PATH, Claim.ENTRIES, "rotation")) {
                for (Claim claim : on(kind + " " + above)) {
                    if (claim.removal().equals(Removal.ROTATED)) {
                        return Cover.HIDDEN;
                    } else if (clears(claim) && !(spared && kind.equals(Claim.ENTRIES))) {
                        return Cover.CLEARED;
                    }
                }
            }
            spared |= !on(Claim.PATH + " " + above).isEmpty();
        }
        return Cover.NONE;
    }

    /** The declared paths that can be other names of {@code path}, through a link above them. */
    List<String> namesakes(String path) {
        return byLastPart.get().getOrDefault(lastPart(path), List.of()).stream()
                .filter(name -> !name.equals(path))
                .distinct()
                .sorted()
                .toList();
    }

    private static String lastPart(String path) {
        return path.substring(Math.max(0, path.lastIndexOf('/')));
    }

    private Stream<Claim> paths() {
        return byObject.values().stream()
                .flatMap(List::stream)
                .filter(claim -> claim.kind().equals(Claim.PATH) || claim.kind().equals(Claim.ENTRIES));
    }

    private List<Claim> on(String key) {
        return byObject.getOrDefault(key, List.of());
    }

    private static boolean clears(Claim claim) {
        return claim.removal().equals(Removal.CLEARED);
    }
}
