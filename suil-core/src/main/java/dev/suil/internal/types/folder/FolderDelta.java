package dev.suil.internal.types.folder;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.folder.FolderListings.Found;
import dev.suil.internal.types.folder.FolderListings.Listing;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.MountedBelow;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** How a synced folder differs from its source. All names are relative to the folder. */
final class FolderDelta {

    /** The paths to send, with the attributes to set. Each folder precedes its entries. */
    final Map<String, Attributes> placed = new LinkedHashMap<>();

    /** Those of {@link #placed} that take the place of something. */
    final Set<String> replacing = new TreeSet<>();

    /** The paths that only get other attributes. */
    final Map<String, Attributes> adjusted = new LinkedHashMap<>();

    /** What goes, each with whether it is a folder. */
    final NavigableMap<String, Boolean> removed = new TreeMap<>();

    /** Those of {@link #removed} that suil did not copy, or that the host has changed. */
    final Set<String> others = new TreeSet<>();

    /** The files that have left the source, and stay because the host has changed them. */
    final List<String> kept = new ArrayList<>();

    /** The kinds to put into the host's list for paths that are not sent; {@code gone} takes a path off it. */
    final Map<String, String> relisted = new TreeMap<>();

    final Listing host;

    /** Why nothing is removed, although something would go; null if nothing waits. */
    @Nullable
    String doubt;

    private final SyncedFolder folder;
    private final Map<String, SourceTree.Entry> source;
    private final SyncPolicy policy;
    private final Set<String> mounts = new HashSet<>();
    private final NavigableSet<String> spared = new TreeSet<>();

    /** Whether each path is a folder that is reached without a link. */
    private final Map<String, Boolean> folders = new HashMap<>(Map.of("", true));

    FolderDelta(SyncedFolder folder, Listing host, Facts facts) {
        this.folder = folder;
        this.host = host;
        this.source = folder.source().entries();
        this.policy = folder.policy();
        int start = folder.path().length() + 1;
        MountedBelow.points(folder.path(), facts).stream()
                .filter(point -> point.length() > start)
                .forEach(point -> mounts.add(point.substring(start)));
        folder.spared().forEach(path -> spared.add(path.substring(start)));
        spared.addAll(mounts);
        CopiedAttributes attributes = new CopiedAttributes(folder, facts);
        for (Map.Entry<String, SourceTree.Entry> named : source.entrySet()) {
            compare(named.getKey(), named.getValue(), attributes);
        }
        findOld();
        boolean whole = !folder.purge() || findOthers();
        doubt = removed.isEmpty() ? null : findDoubt().orElse(null);
        if (doubt != null) {
            whole &= others.isEmpty();
            relisted.keySet().removeAll(removed.keySet());
            removed.clear();
            others.clear();
        }
        boolean purged = folder.purge() && (whole || wasPurged());
        if (purged != isListedAsPurged()) {
            relisted.put(FolderListings.PURGED, purged ? "purged" : "gone");
        }
        replacing.forEach(this::requireRoom);
        if (!mounts.isEmpty()) {
            placed.keySet().forEach(this::requireSameFileSystem);
        }
    }

    private Optional<String> findDoubt() {
        return policy.doubt()
                .or(() -> others.stream()
                        .flatMap(name -> policy.doubt(name).stream())
                        .findFirst());
    }

    private boolean isListedAsPurged() {
        return "purged".equals(host.listed().get(FolderListings.PURGED));
    }

    /** Whether the user has agreed to a purge of this folder before. */
    boolean wasPurged() {
        return policy.wasSynced() && isListedAsPurged();
    }

    /** Null also for a path behind a link. */
    @Nullable
    Found found(String name) {
        Found is = host.found().get(name);
        return is != null && isFolder(SourceTree.parent(name)) ? is : null;
    }

    boolean isFolder(String name) {
        Boolean known = folders.get(name);
        if (known == null) {
            Found is = found(name);
            known = is != null ? is.type() == Type.DIRECTORY : host.entries().getOrDefault(name, false);
            folders.put(name, known);
        }
        return known;
    }

    /** Whether the path is as suil copied it. */
    boolean isOwn(String name, Found is) {
        return is.kind().equals(host.listed().get(name));
    }

    private void compare(String name, SourceTree.Entry wanted, CopiedAttributes attributes) {
        Found is = found(name);
        if (is == null || is.type() != wanted.type()) {
            String above = SourceTree.parent(name);
            while (!isFolder(above)) {
                above = SourceTree.parent(above);
            }
            placed.put(name, attributes.fresh(name, wanted, host.found().get(above)));
            if (is != null) {
                replacing.add(name);
            }
            return;
        } else if (is.kind().isEmpty()) {
            throw new PlanException(Messages.text("FolderDelta.unreadable", folder.path(), name));
        }
        Attributes missing = attributes.missing(name, wanted, is);
        if (wanted.type() == Type.LINK && !wanted.target().equals(is.target())) {
            placed.put(name, attributes.fresh(name, wanted, null));
            replacing.add(name);
        } else if (wanted.type() == Type.FILE && !wanted.content().sha256().equals(is.kind())) {
            placed.put(name, new Attributes(missing.owner(), missing.group(), missing.mode()));
            replacing.add(name);
        } else {
            if (missing.owner() != null || missing.group() != null || missing.mode() != null) {
                adjusted.put(name, missing);
            }
            // A link that was made again, as by a restore, has another time.
            String listed = host.listed().getOrDefault(name, "");
            if (wanted.type() == Type.LINK ? !listed.startsWith("link-") : !listed.equals(is.kind())) {
                relisted.put(name, is.kind());
            }
        }
    }

    /** Finds what suil has copied, and the source no longer has. */
    private void findOld() {
        for (String name : host.listed().keySet()) {
            if (source.containsKey(name) || name.equals(FolderListings.PURGED)) {
                continue;
            }
            relisted.put(name, "gone");
            Found is = found(name);
            if (is == null || !policy.wasSynced() || isDeclared(name) || isInOtherFolder(name)) {
                continue;
            }
            if (isOwn(name, is)) {
                removed.put(name, is.type() == Type.DIRECTORY);
            } else if (!folder.purge() || isInDeclared(name)) {
                kept.add(name);
            }
        }
        kept.sort(null);
    }

    /** Returns false if some entries of others have to stay for want of consent. */
    private boolean findOthers() {
        boolean all = true;
        boolean agreed = wasPurged();
        for (Map.Entry<String, Boolean> entry : host.entries().entrySet()) {
            String name = entry.getKey();
            if (source.containsKey(name) || removed.containsKey(name) || isDeclared(name) || isInDeclared(name)) {
                continue;
            }
            if (agreed && !wasSpared(name) || policy.isAgreed(name)) {
                removed.put(name, entry.getValue());
                others.add(name);
            } else {
                all = false;
            }
        }
        return all;
    }

    /** Whether it is a file of others that a declaration has kept from the purge so far. */
    boolean wasSpared(String name) {
        return !host.entries().getOrDefault(name, false) && policy.wasSpared(name);
    }

    /** Whether another item declares the path, or one below it. */
    private boolean isDeclared(String name) {
        return spared.contains(name) || !spared.subSet(name + "/", name + "0").isEmpty();
    }

    private boolean isInDeclared(String name) {
        return above(name, spared).isPresent();
    }

    /** Whether it is in a declared folder that the source lacks, or that another item fills. */
    private boolean isInOtherFolder(String name) {
        for (String at = SourceTree.parent(name); !at.isEmpty(); at = SourceTree.parent(at)) {
            if (spared.contains(at) && (!source.containsKey(at) || policy.isFilledByOther(folder.path() + "/" + at))) {
                return true;
            }
        }
        return false;
    }

    private static Optional<String> above(String name, Set<String> folders) {
        for (String at = name; !at.isEmpty(); at = SourceTree.parent(at)) {
            if (folders.contains(at)) {
                return Optional.of(at);
            }
        }
        return Optional.empty();
    }

    /** A folder gives way to a file only if all that is in it goes. */
    private void requireRoom(String name) {
        if (!isFolder(name)) {
            return;
        }
        for (String entry : host.entries().keySet()) {
            if (entry.startsWith(name + "/") && !removed.containsKey(entry)) {
                throw new PlanException(
                        doubt == null
                                ? Messages.text("FolderDelta.inTheWay", folder.path(), name, RawNames.shown(entry))
                                : Messages.text("FolderDelta.waitsInTheWay", folder.path(), name, doubt));
            }
        }
    }

    /** A file cannot be moved to another file system in one step. */
    private void requireSameFileSystem(String name) {
        above(name, mounts).ifPresent(point -> {
            throw new PlanException(Messages.text("FolderDelta.mounted", folder.path(), point));
        });
    }

    /** Whether it replaces something that suil did not copy, or that the host has changed. */
    boolean replacesOthers() {
        return replacing.stream().anyMatch(name -> {
            Found is = found(name);
            return is != null && is.type() != Type.DIRECTORY && !isOwn(name, is);
        });
    }

    /** The links of others that give way to a folder. What they lead to is then no longer reached. */
    List<String> lostLinks() {
        return replacing.stream()
                .filter(name -> Objects.requireNonNull(source.get(name)).isFolder())
                .filter(name -> {
                    Found is = found(name);
                    return is != null && is.type() == Type.LINK && !isOwn(name, is);
                })
                .toList();
    }

    boolean isEmpty() {
        return placed.isEmpty() && adjusted.isEmpty() && removed.isEmpty() && relisted.isEmpty();
    }

    /** The folder after its step. */
    Listing result(Facts facts) {
        Map<String, String> listed = new HashMap<>(host.listed());
        Map<String, Found> found = new HashMap<>(host.found());
        Map<String, Boolean> entries = new TreeMap<>(host.entries());
        CopiedAttributes attributes = new CopiedAttributes(folder, facts);
        relisted.forEach((name, kind) -> listed.compute(name, (same, old) -> kind.equals("gone") ? null : kind));
        found.keySet().removeAll(removed.keySet());
        entries.keySet().removeAll(removed.keySet());
        for (Map<String, Attributes> changed : List.of(placed, adjusted)) {
            changed.forEach((name, set) -> {
                SourceTree.Entry wanted = Objects.requireNonNull(source.get(name));
                Found then = attributes.after(wanted, found(name), set);
                found.put(name, then);
                listed.put(name, then.kind());
            });
        }
        return new Listing("", listed, found, entries, Map.of(), false);
    }
}
