package dev.suil.internal.module;

import dev.suil.data.Origin;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.MissingSubmodules;
import dev.suil.internal.files.Placeholder;
import dev.suil.internal.files.Revision;
import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.Names;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A module's folder. Nothing outside it is read, even through {@code ..} or a link. Thread-safe. */
public final class ModuleFolder {

    /** The code of a module that is written in YAML. */
    public static final String YAML = "module.yaml";

    private static final String SCHEMA = "schema.yaml";
    private static final String FILES = "files";

    /** How many bytes of the module's {@code files} are kept in memory. */
    private static final long LARGE_FOLDER = 16 << 20;

    /** Fewer files are read no faster by several threads. */
    private static final int MANY = 5000;

    private final ModuleHomes.Home home;
    private final boolean job;
    private final FileTree files;
    private final Map<String, List<String>> names = new ConcurrentHashMap<>();
    private final Map<String, List<String>> folders = new ConcurrentHashMap<>();
    private volatile @Nullable List<String> code;
    private final MissingSubmodules submodules;
    private final Map<String, Optional<Problem>> gaps = new ConcurrentHashMap<>();
    private volatile @Nullable Boolean incomplete;
    private volatile long limit = -1;

    private ModuleFolder(ModuleHomes.Home home, boolean job) {
        this.home = home;
        this.job = job;
        this.files = home.files();
        this.submodules = new MissingSubmodules(files, home.shown());
    }

    public static ModuleFolder of(ModuleHomes.Home home) {
        return of(home, false);
    }

    public static ModuleFolder of(ModuleHomes.Home home, boolean job) {
        return new ModuleFolder(home, job);
    }

    /** Whether the module is loaded for a job, in which a command needs no condition. */
    boolean isJob() {
        return job;
    }

    public String name() {
        return home.name();
    }

    /** The folder as shown in messages: relative to the workspace if it is inside it. */
    public String shown() {
        return home.shown();
    }

    /** Whether the module comes with suil, so that users cannot edit it. */
    public boolean ready() {
        return home.ready();
    }

    public FileTree files() {
        return files;
    }

    /** The location that refers to the module file {@code path} as a whole. */
    public Origin place(String path) {
        return Origin.file(shown() + "/" + stored(path));
    }

    /** The name of {@code module.yaml} or {@code schema.yaml} in this folder. Other paths stay as they are. */
    public String stored(String path) {
        return path.equals(YAML) || path.equals(SCHEMA) ? files.stored(path) : path;
    }

    /** The bytes of {@code folder/name}; empty if there is no such file inside the module. */
    public Optional<byte[]> read(String folder, String name) throws IOException {
        try {
            return content(folder, name).map(Bytes::toArray);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Like {@link #read}, but a large file stays on the disk. */
    public Optional<Bytes> content(String folder, String name) throws IOException {
        if (!Names.isPathOnDisk(name)) {
            return Optional.empty();
        }
        String path = folder.isEmpty() || folder.equals(".") ? stored(name) : folder + "/" + name;
        return files.leadsOut(path) ? Optional.empty() : content(path);
    }

    Optional<Bytes> content(String path) throws IOException {
        return files.isFile(path)
                ? files.content(path, path.startsWith(FILES + "/") ? limit() : Revision.LARGE)
                : Optional.empty();
    }

    /** Reads and digests many files on several threads. Whoever needs one of them later reports its error. */
    public void readAhead(List<String> paths, Workers workers) throws IOException {
        if (paths.size() >= MANY) {
            limit();
            workers.map(paths, path -> {
                try {
                    return content(path).map(Bytes::sha256);
                } catch (IOException e) {
                    return Optional.empty();
                }
            });
        }
    }

    /** Notes that {@code path} is needed. Returns a problem if it is a {@link Placeholder}, or in an empty submodule. */
    public Optional<Problem> notFetched(String path) {
        files.need(path);
        return gaps.computeIfAbsent(path, this::gap);
    }

    private Optional<Problem> gap(String path) {
        if (ready()) {
            return Optional.empty();
        } else if (!files.isFile(path)) {
            return submodules.at(path);
        }
        return Placeholder.at(files, path).map(found -> found.problem(place(path)));
    }

    /** Whether any of the module's files or templates is {@link #notFetched} or in a submodule, even an unused one. */
    public boolean isIncomplete() {
        Boolean known = incomplete;
        if (known == null) {
            known = !ready() && (isIncomplete(FILES) || isIncomplete("templates"));
            incomplete = known;
        }
        return known;
    }

    private boolean isIncomplete(String folder) {
        try {
            for (String name : Stream.of(List.of(""), names(folder), folders(folder))
                    .flatMap(List::stream)
                    .toList()) {
                String path = FileTree.join(folder, name);
                if (gaps.computeIfAbsent(path, this::gap).isPresent()
                        || files.names(path).contains(".git")) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false; // loading the module reports it
        }
    }

    /** The size up to which the module's {@code files} fit into memory together, smallest first. */
    private long limit() throws IOException {
        if (limit < 0) {
            long total = 0;
            long largest = Revision.LARGE;
            for (long size : names(FILES).stream()
                    .mapToLong(name -> files.entry(FILES + "/" + name).size())
                    .sorted()
                    .toArray()) {
                total += size;
                if (total > LARGE_FOLDER) {
                    largest = Math.min(largest, Math.max(0, size - 1));
                }
            }
            limit = largest;
        }
        return limit;
    }

    /** The files under {@code folder}, relative to it and sorted, without temporary files. */
    public List<String> names(String folder) throws IOException {
        List<String> known = names.get(folder);
        if (known == null) {
            known = list(files.below(folder), path -> true, false);
            names.put(folder, known);
        }
        return known;
    }

    /** The folders under {@code folder}, relative to it and sorted. */
    List<String> folders(String folder) throws IOException {
        List<String> known = folders.get(folder);
        if (known == null) {
            known = list(files.below(folder), path -> true, true);
            folders.put(folder, known);
        }
        return known;
    }

    /** The files that are the module's code, sorted: all except data, tests, Markdown and version control. */
    public List<String> code() throws IOException {
        List<String> known = code;
        if (known == null) {
            known = list(
                    files,
                    path -> isCode(files.isFolder(path) && files.entry(path).link() == null ? path + "/" : path)
                            && !FileTrees.isNixTree(files, path),
                    false);
            code = known;
        }
        return known;
    }

    /** Returns the {@code paths} that are broken links or that point outside the module. */
    public List<String> leadingOut(List<String> paths) throws IOException {
        List<String> out = new ArrayList<>();
        for (String path : paths) {
            String link = files.entry(path).link();
            if (link != null && (!(files.isFile(path) || files.isFolder(path)) || files.leadsOut(path))) {
                // The checkout may lack the target.
                files.need(FileTree.join(FileTree.parent(path), link.replaceFirst("/+$", "")));
                out.add(path);
            }
        }
        return out;
    }

    private static boolean isCode(String path) {
        if (path.startsWith("data/") || path.startsWith("tests/")) {
            return false;
        }
        for (String segment : path.split("/")) {
            if (segment.startsWith(".git") || segment.equals(".hg") || segment.equals(".svn")) {
                return false;
            }
        }
        return !path.toLowerCase(Locale.ROOT).endsWith(".md");
    }

    /** Lists either the folders or all the rest, without {@code .git}. A link to a folder counts as a file. */
    private static List<String> list(FileTree tree, Predicate<String> filter, boolean folders) throws IOException {
        List<String> paths = new ArrayList<>();
        Deque<String> ahead = new ArrayDeque<>(List.of(""));
        while (!ahead.isEmpty()) {
            String folder = ahead.remove();
            for (String name : tree.names(folder)) {
                String path = FileTree.join(folder, name);
                if (!name.equals(".git") && filter.test(path)) {
                    boolean isFolder = tree.isFolder(path) && tree.entry(path).link() == null;
                    if (isFolder) {
                        ahead.add(path);
                    }
                    if (isFolder == folders) {
                        paths.add(path);
                    }
                }
            }
        }
        Collections.sort(paths);
        return List.copyOf(paths);
    }
}
