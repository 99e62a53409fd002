package dev.suil.internal.files;

import dev.suil.internal.support.text.YamlFiles;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Tells whether a file or folder was written after a {@link Baseline}. Its time decides, unless that is too close: a
 * program can write a workspace, open it and write again within one tick of the clock. Thread-safe.
 */
final class LaterWrites {

    private static final int MOST_FOLDERS = 100;

    /** @param folders the key of the folder itself and of each folder in it, by path */
    private record Shape(List<String> names, Map<String, Optional<Object>> folders) {}

    private final Baseline baseline;
    private final DiskFolder disk;
    private final Predicate<String> isAsRead;
    /** What was written just before the baseline, as it was then. */
    private final Map<String, Optional<Bytes>> fresh = new ConcurrentHashMap<>();
    /** What the upper folders held at the baseline. A temporary file changes the time of its folder, but not this. */
    private final Map<String, Shape> shapes = new ConcurrentHashMap<>();
    /** What was read just after the baseline. */
    private final Set<String> early = ConcurrentHashMap.newKeySet();
    /** Whether it is certain that none of that was written just after it was read. */
    private volatile boolean calm;

    /** @param isAsRead whether a path that was read is still the same on the disk */
    LaterWrites(Baseline baseline, DiskFolder disk, Predicate<String> isAsRead) {
        this.baseline = baseline;
        this.disk = disk;
        this.isAsRead = isAsRead;
    }

    /** Notes what has just been written under {@code folder}, without folders of more than {@code most} entries. */
    void noteFresh(String folder, int most) throws IOException {
        for (String name : disk.hasMore(folder, most) ? List.<String>of() : disk.names(folder)) {
            String path = folder + "/" + name;
            FileEntry entry = disk.entry(path);
            if (baseline.isCloseTo(entry.changed()) && entry.kind() != FileEntry.Kind.OTHER) {
                fresh.put(path, now(path));
            }
            if (entry.kind() == FileEntry.Kind.FOLDER && entry.link() == null) {
                noteFresh(path, most);
            }
        }
    }

    /**
     * Notes the names in the first folders under {@code tops}, without folders of more than {@code most} entries. The
     * folders that modules copy have that limit together.
     */
    void noteShapes(List<String> tops, int most) {
        Deque<String> next = new ArrayDeque<>(tops);
        int copied = 0;
        while (!next.isEmpty() && shapes.size() < MOST_FOLDERS) {
            String folder = next.remove();
            boolean isSource = folder.startsWith("modules/") && folder.contains("/files/");
            if (isSource && copied > most) {
                continue;
            }
            Optional<Shape> shape = disk.hasMore(folder, most) ? Optional.empty() : shape(folder);
            if (shape.isPresent() && !baseline.isBefore(disk.entry(folder))) {
                shapes.put(folder, shape.get());
                next.addAll(shape.get().folders().keySet());
                next.remove(folder);
                copied += isSource ? shape.get().names().size() : 0;
            }
        }
        if (baseline.hasGitWorkedSince()) {
            shapes.clear();
        }
    }

    /**
     * The sorted names in {@code folder} at the baseline, if they were noted. Compare a read with these: a file that it
     * has missed can be back by the time that {@link #include} looks at the folder.
     */
    Optional<List<String>> namesAtBaseline(String folder) {
        return Optional.ofNullable(shapes.get(folder)).map(Shape::names);
    }

    private Optional<Shape> shape(String folder) {
        try {
            List<String> names = disk.names(folder);
            Map<String, Optional<Object>> folders = new TreeMap<>();
            folders.put(folder, Optional.ofNullable(disk.entry(folder).key()));
            for (String name : names) {
                FileEntry entry = YamlFiles.isYaml(name) ? FileEntry.NONE : disk.entry(folder + "/" + name);
                if (entry.kind() == FileEntry.Kind.FOLDER) {
                    folders.put(folder + "/" + name, Optional.ofNullable(entry.key()));
                }
            }
            return Optional.of(new Shape(names, folders));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Only a file system that gives a moved file a new time shows that one has taken the place of another. */
    private boolean hasItsShape(String path, FileEntry entry) {
        Shape noted = shapes.get(path);
        return noted != null
                && entry.kind() == FileEntry.Kind.FOLDER
                && disk.showsEveryChange()
                && shape(path).equals(Optional.of(noted));
    }

    private Optional<Bytes> now(String path) throws IOException {
        return disk.isFolder(path)
                ? Optional.of(Bytes.of(String.join("/", disk.names(path))))
                : disk.content(path, Revision.LARGE);
    }

    void noteRead(String path, long began) {
        if (baseline.isCloseTo(began)) {
            early.add(path);
        }
    }

    boolean include(String path, FileEntry entry) {
        if (baseline.isBefore(entry) || !baseline.isCloseTo(entry.changed())) {
            return baseline.isBefore(entry) && !hasItsShape(path, entry);
        }
        try {
            return (!calm && baseline.hasGitWorkedSince())
                    || (fresh.containsKey(path) ? !now(path).equals(fresh.get(path)) : !wasCalm());
        } catch (IOException e) {
            return true;
        }
    }

    /** If all that was read is still the same, then it belongs together with a file that was written a moment later. */
    private boolean wasCalm() {
        if (calm) {
            return true;
        }
        boolean past = baseline.isPast();
        boolean quiet = early.stream()
                .allMatch(path -> !baseline.isCloseTo(disk.entry(path).changed()) || isAsRead.test(path));
        calm = quiet && past;
        return quiet;
    }
}
