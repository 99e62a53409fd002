package dev.suil.internal.files;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data and the modules of a workspace as they were when it was opened. Opening reads next to nothing. What is read
 * later is kept, or refused with a {@link SuilException} if it has changed in the meantime. Thread-safe.
 */
public final class Revision {

    /** A larger file of a module stays on the disk. Only its digest is kept, and reading it fails if it has changed. */
    public static final long LARGE = 1 << 20;

    /** The folders that belong to a revision. Facts and records do not. */
    private static final List<String> FOLDERS = List.of("data", "modules");

    private static final List<String> FILES = List.of("modules.yaml", "modules.yml");

    /** A folder with more entries is only read as far as it is needed. */
    private static final int MANY = 500;

    private final Path root;
    private final Path folder;
    private final DiskFolder disk;
    private final ReadOnce files;
    private final Map<Path, ReadOnce> checkouts = new ConcurrentHashMap<>();
    private volatile Baseline baseline;
    private volatile Predicate<String> ignored = path -> false;

    /** The baseline before the last {@link #continueAs}. */
    private volatile @Nullable Baseline earlier;

    public Revision(Path root) {
        this.root = root;
        this.folder = followed(root);
        this.disk = new DiskFolder(folder);
        this.baseline = new Baseline(folder);
        this.files = new ReadOnce(disk);
        FILES.forEach(files::need);
        if (!root.getFileSystem().isReadOnly()) {
            start(files.refuseAfter(baseline));
        }
    }

    private static Path followed(Path root) {
        try {
            return root.toRealPath();
        } catch (IOException e) {
            return root; // reading the workspace reports it
        }
    }

    private void start(LaterWrites later) {
        FILES.forEach(files::entry);
        // Knowing the upper folders lets an edit in one of them pass without a doubt about the others.
        for (String folder : FOLDERS) {
            for (String name : few(folder)) {
                if (name.indexOf('.') < 0) {
                    files.entry(folder + "/" + name);
                }
            }
        }
        if (files.paths().stream()
                .anyMatch(path -> baseline.isCloseTo(files.entry(path).changed()))) {
            try {
                later.noteFresh("data", MANY);
            } catch (IOException e) {
                // whoever needs the file reports it
            }
        }
        later.noteShapes(FOLDERS, MANY);
    }

    private List<String> few(String folder) {
        try {
            return files.isFolder(folder) && (files.listed(folder).isPresent() || !disk.hasMore(folder, MANY))
                    ? files.names(folder)
                    : List.of();
        } catch (IOException e) {
            return List.of(); // whoever needs the folder reports it
        }
    }

    static SuilException changed(String path) {
        return new SuilException(
                List.of(Problem.of(ProblemCode.WORKSPACE_CHANGED, Origin.file(path), Messages.text("Revision.changed"))
                        .withHint(Messages.text("Revision.changedHint"))));
    }

    /** Whether {@code path} is of the kind that belongs to a revision. */
    public static boolean covers(String path) {
        int slash = path.indexOf('/');
        return FOLDERS.contains(slash < 0 ? path : path.substring(0, slash)) || FILES.contains(path);
    }

    public Path root() {
        return root;
    }

    /** Where {@link #root} led at the start. A link that is swapped later changes nothing. */
    public Path folder() {
        return folder;
    }

    /** The files that this revision {@link #covers}. */
    public FileTree files() {
        return files;
    }

    /** The files of a module in the workspace. */
    public FileTree module(String path) {
        return new Subtree(files, path, below -> ignored.test(below));
    }

    /**
     * For a revision that is only compared with another: a {@code directory} copies nothing from these folders, whether they
     * exist or not.
     */
    public void ignore(Predicate<String> folders) {
        ignored = folders;
    }

    /** A module in the cache. Its folder is named after its version, and nothing edits it. */
    public FileTree checkout(Path folder) {
        return checkouts.computeIfAbsent(folder, unused -> new ReadOnce(new DiskFolder(folder)));
    }

    /** What Git had checked out when the workspace was opened; empty if that is unknown. */
    public Optional<String> commit() {
        return baseline.commit();
    }

    /** Reads the layers under {@code folder} now, so that no later edit can refuse them. Leaves out large folders. */
    public void secure(String folder) {
        for (String name : few(folder)) {
            String path = folder + "/" + name;
            FileEntry entry = files.entry(path);
            if (entry.kind() == FileEntry.Kind.FOLDER && entry.link() == null) {
                secure(path);
            } else if (entry.kind() == FileEntry.Kind.FILE
                    && entry.size() <= LARGE
                    && (YamlFiles.isYaml(name) || name.endsWith(".json"))) {
                try {
                    files.content(path, LARGE);
                } catch (IOException e) {
                    // whoever needs the file reports it
                }
            }
        }
    }

    /** Whether all that was read, except these paths, is still the same in the folder. */
    public boolean isCurrent(Set<String> except) {
        return files.paths().stream().allMatch(path -> except.contains(path) || files.isSame(path, disk));
    }

    /** Refuses if a module is no longer as it was read. For programs that read the folder themselves. */
    public void requireCurrentModules() {
        for (String path : files.paths()) {
            if (path.startsWith("modules/") && !files.isSame(path, disk)) {
                throw changed(path);
            }
        }
    }

    /** Continues as {@code later}, if all that was read is the same there. Returns whether it is. */
    public boolean continueAs(Revision later) {
        for (String path : files.paths()) {
            if (!files.isSame(path, later.files)
                    || files.isFolder(path) && !files.entry(path).isSameFile(later.files.entry(path))) {
                return false;
            }
        }
        for (Map.Entry<Path, ReadOnce> checkout : checkouts.entrySet()) {
            FileTree now = later.checkout(checkout.getKey());
            if (!checkout.getValue().paths().stream()
                    .allMatch(path -> checkout.getValue().isSame(path, now))) {
                return false;
            }
        }
        earlier = baseline;
        baseline = later.baseline;
        if (!root.getFileSystem().isReadOnly()) {
            files.refuseAfter(baseline).noteShapes(FOLDERS, MANY);
        }
        return true;
    }

    /** A file that the last {@link #continueAs} took over in a new state. Looks at every file. */
    public Optional<String> takenOver() {
        Baseline since = earlier;
        return since == null
                ? Optional.empty()
                : FOLDERS.stream().flatMap(name -> writtenAfter(since, name)).findFirst();
    }

    private Stream<String> writtenAfter(Baseline since, String path) {
        FileEntry entry = disk.entry(path);
        try {
            return entry.kind() == FileEntry.Kind.FOLDER && entry.link() == null
                    ? disk.names(path).stream().flatMap(name -> writtenAfter(since, path + "/" + name))
                    : Stream.of(path).filter(file -> entry.exists() && since.isBefore(entry));
        } catch (IOException e) {
            return Stream.of(path);
        }
    }

    /** The paths in the workspace that were read or looked for. */
    public Set<String> paths() {
        return files.paths();
    }

    /**
     * The files and folders that the nodes have needed so far, also those that do not exist. A folder from which nodes
     * were only selected ends in a slash.
     */
    public Set<String> needed() {
        return Collections.unmodifiableSet(files.needed);
    }

    /** The content of a file, if it was read. */
    public Optional<Bytes> known(String path) {
        return files.known(path);
    }

    /** The names in a folder, if it was listed. */
    public Optional<List<String>> listed(String folder) {
        return files.listed(folder);
    }
}
