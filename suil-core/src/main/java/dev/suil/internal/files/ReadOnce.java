package dev.suil.internal.files;

import dev.suil.internal.support.text.YamlFiles;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads each file and folder when it is first needed, and keeps it. With a {@link Baseline}, it refuses what was changed
 * after that. Each check follows the read that it is about, so it also notices a write during the read. Thread-safe.
 */
final class ReadOnce implements FileTree {

    private final DiskFolder disk;
    private final Map<String, FileEntry> entries = new ConcurrentHashMap<>();
    private final Map<String, List<String>> listings = new ConcurrentHashMap<>();
    private final Map<String, Content> contents = new ConcurrentHashMap<>();
    private final Map<String, Path> targets = new ConcurrentHashMap<>();
    private final Set<String> stamped = ConcurrentHashMap.newKeySet();

    final Set<String> needed = ConcurrentHashMap.newKeySet();

    /** Null to accept everything. */
    private volatile @Nullable LaterWrites later;

    ReadOnce(DiskFolder disk) {
        this.disk = disk;
    }

    /** From now on, refuses what was written after {@code baseline}. All that was read must be as it was then. */
    LaterWrites refuseAfter(Baseline baseline) {
        LaterWrites writes = new LaterWrites(baseline, disk, path -> isSame(path, disk));
        later = writes;
        return writes;
    }

    @Override
    public FileEntry entry(String path) {
        FileEntry known = entries.get(path);
        if (known != null) {
            return known;
        }
        return isBelowNothing(path) ? FileEntry.NONE : keep(path, disk.entry(path));
    }

    private boolean isBelowNothing(String path) {
        FileEntry.Kind above = path.isEmpty()
                ? FileEntry.Kind.FOLDER
                : entry(FileTree.parent(path)).kind();
        return above == FileEntry.Kind.NONE || above == FileEntry.Kind.FILE;
    }

    private FileEntry keep(String path, FileEntry now) {
        FileEntry known = entries.get(path);
        boolean asKnown = known != null && known.key() != null && known.isSameFile(now) && !isNew(path, now);
        if (!asKnown && (!isAsAtBaseline(path, now) || known != null && !known.isLike(now))) {
            throw Revision.changed(now.exists() || known != null ? path : FileTree.parent(path));
        }
        return Objects.requireNonNullElse(entries.putIfAbsent(path, now), now);
    }

    /** A file that was deleted or moved leaves no time of its own, but changes its folder. */
    private boolean isAsAtBaseline(String path, FileEntry now) {
        if (later == null || path.isEmpty()) {
            return true;
        }
        String parent = FileTree.parent(path);
        FileEntry folder = disk.entry(parent);
        if (!folder.isSameFile(entry(parent))) {
            return false;
        } else if (now.kind() == FileEntry.Kind.FOLDER) {
            return parent.isEmpty() || !isNew(path, now) || !isNew(parent, folder);
        } else if (now.exists() || now.link() != null) {
            return !isNew(path, now);
        }
        // The top folder is read at once, and suil's own records change it.
        return parent.isEmpty() || (!wasThere(path) && (wasNeverThere(path) || !isNew(parent, folder)));
    }

    /** A name that Java cannot decode is listed, but never found. */
    private boolean wasThere(String path) {
        return path.indexOf('\uFFFD') < 0
                && isIn(namesAtBaseline(FileTree.parent(path)).orElse(List.of()), path);
    }

    private static boolean isIn(List<String> names, String path) {
        return Collections.binarySearch(names, path.substring(path.lastIndexOf('/') + 1)) >= 0;
    }

    private Optional<List<String>> namesAtBaseline(String folder) {
        LaterWrites writes = later;
        return writes == null ? Optional.empty() : writes.namesAtBaseline(folder);
    }

    private boolean wasNeverThere(String path) {
        List<String> listed = listings.get(FileTree.parent(path));
        if (listed != null) {
            return !isIn(listed, path);
        }
        // A layer that exists twice is an error, so the other spellings of a YAML file were not there.
        // The YAML file beside a generated node has no role, so without that node it is an error too.
        boolean other = path.endsWith(".json") || path.endsWith(YamlFiles.YML);
        return other && isFile(path.substring(0, path.lastIndexOf('.')) + YamlFiles.YAML);
    }

    private boolean isNew(String path, FileEntry entry) {
        LaterWrites writes = later;
        return writes != null && writes.include(path, entry);
    }

    private void noteRead(String path, long began) {
        LaterWrites writes = later;
        if (writes != null) {
            writes.noteRead(path, began);
        }
    }

    @Override
    public List<String> names(String folder) throws IOException {
        List<String> known = listings.get(folder);
        if (known != null || !isFolder(folder)) {
            return known == null ? List.of() : known;
        }
        long began = Baseline.now();
        List<String> names = disk.names(folder);
        FileEntry now = disk.entry(folder);
        boolean sameNames = namesAtBaseline(folder).map(names::equals).orElse(true);
        if (later != null && (!sameNames || isNew(folder, now) || !now.isSameFile(entry(folder)))) {
            throw Revision.changed(folder);
        }
        List<String> first = listings.putIfAbsent(folder, names);
        noteRead(folder, began);
        return first == null ? names : first;
    }

    @Override
    public Optional<Bytes> content(String path, long limit) throws IOException {
        FileEntry known = entries.get(path);
        if (known == null ? isBelowNothing(path) : !known.exists()) {
            return Optional.empty();
        }
        return contents.computeIfAbsent(path, Content::new).get(limit);
    }

    @Override
    public Optional<Path> location(String path) {
        return disk.location(path);
    }

    @Override
    public Path target(String path) throws IOException {
        Path known = targets.get(path);
        if (known == null) {
            known = disk.target(path);
            targets.put(path, known);
        }
        return known;
    }

    @Override
    public String stamp(String path) {
        stamped.add(path);
        return entry(path).toString();
    }

    @Override
    public void need(String path) {
        needed.add(path);
    }

    /** Everything that was read or looked for. */
    Set<String> paths() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    @Override
    public Optional<Bytes> known(String path) {
        Content content = contents.get(path);
        return Optional.ofNullable(content == null ? null : content.bytes);
    }

    /** The names in a folder, if it was listed. */
    Optional<List<String>> listed(String folder) {
        return Optional.ofNullable(listings.get(folder));
    }

    /** Whether all that was read of {@code path} is the same in {@code other}. */
    boolean isSame(String path, FileTree other) {
        FileEntry before = entry(path);
        FileEntry now = other.entry(path);
        List<String> listed = listings.get(path);
        Content content = contents.get(path);
        try {
            return before.isLike(now)
                    && (!stamped.contains(path) || before.changed() == now.changed())
                    && (listed == null || listed.equals(other.names(path)))
                    && (content == null || content.isSame(before, now, other));
        } catch (IOException e) {
            return false;
        }
    }

    /** One file. Threads that need it at the same time wait for the first, so it is digested once. */
    private final class Content {

        private final String path;
        private volatile long began;
        private volatile @Nullable Bytes bytes;

        Content(String path) {
            this.path = path;
        }

        synchronized Optional<Bytes> get(long limit) throws IOException {
            if (bytes != null) {
                return Optional.of(bytes);
            }
            began = Baseline.now();
            Optional<Bytes> read;
            try {
                read = disk.content(path, limit);
            } catch (IOException e) {
                keep(path, disk.entry(path));
                throw e;
            }
            if (keep(path, disk.entry(path)).exists() != read.isPresent()) {
                throw Revision.changed(path);
            }
            bytes = read.orElse(null);
            noteRead(path, began);
            return read;
        }

        boolean isSame(FileEntry before, FileEntry now, FileTree other) throws IOException {
            Bytes read = bytes;
            boolean untouched = disk.showsEveryChange()
                    && before.isSameFile(now)
                    && before.changed() == now.changed()
                    && began - before.changed() > Baseline.TICK;
            return read == null
                    || untouched
                    || now.size() == read.length()
                            && other.content(path, read.isInMemory() ? read.length() : 0)
                                    .equals(Optional.of(read));
        }
    }
}
