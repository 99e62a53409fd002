package dev.suil.internal.module;

import dev.suil.data.Origin;
import dev.suil.internal.text.TemporaryFiles;
import dev.suil.internal.text.YamlFiles;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.ReadOnce;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A module's folder. Nothing outside it is read, even through {@code ..} or a link.
 *
 * @param name the module's name
 * @param root the folder
 * @param shown the folder as shown in messages: relative to the workspace if it is inside it
 * @param files reads the files, and caches them
 * @param ready whether the module comes with suil, so that users cannot edit it
 */
public record ModuleFolder(String name, Path root, String shown, ReadOnce files, boolean ready) {

    /** The code of a module that is written in YAML. */
    public static final String YAML = "module.yaml";

    private static final String SCHEMA = "schema.yaml";

    public static ModuleFolder of(ModuleHomes.Home home) {
        return new ModuleFolder(home.name(), home.folder(), home.shown(), home.files(), home.ready());
    }

    /** The location that refers to the module file {@code path} as a whole. */
    public Origin place(String path) {
        return Origin.file(shown + "/" + stored(path));
    }

    /** The name of {@code module.yaml} or {@code schema.yaml} in this folder. Other paths stay as they are. */
    public String stored(String path) {
        return !ready && (path.equals(YAML) || path.equals(SCHEMA)) ? YamlFiles.stored(root, path) : path;
    }

    /** Whether {@code folder/name} is executable. */
    public boolean isExecutable(String folder, String name) {
        return Files.isExecutable(root.resolve(folder).resolve(name));
    }

    /** The target of {@code folder/name} as written, if that is a link; otherwise empty. */
    public Optional<String> linkTarget(String folder, String name) throws IOException {
        Path file = root.resolve(folder).resolve(name);
        return Files.isSymbolicLink(file)
                ? Optional.of(Files.readSymbolicLink(file).toString())
                : Optional.empty();
    }

    /** The bytes of {@code folder/name}; empty if there is no such file inside the module. */
    public Optional<byte[]> read(String folder, String name) throws IOException {
        return ReadOnce.whole(content(folder, name));
    }

    /** Like {@link #read}, but a large file stays on the disk. */
    public Optional<Bytes> content(String folder, String name) throws IOException {
        if (!Names.isFilePath(name)) {
            return Optional.empty();
        }
        Path file = root.resolve(folder).resolve(folder.isEmpty() || folder.equals(".") ? stored(name) : name);
        return isInside(file) ? content(file) : Optional.empty();
    }

    Optional<Bytes> content(Path file) throws IOException {
        Path payload = root.resolve("files");
        return files.content(file, file.startsWith(payload) ? files.limit(payload, names("files")) : ReadOnce.LARGE);
    }

    private boolean isInside(Path file) throws IOException {
        return Files.isRegularFile(file) && file.toRealPath().startsWith(root.toRealPath());
    }

    /** The files under {@code folder}, relative to it and sorted, without temporary files. */
    public List<String> names(String folder) throws IOException {
        Path below = root.resolve(folder);
        return files.list(below, () -> Files.isDirectory(below) ? list(below, path -> true) : List.of());
    }

    /** The files that are the module's code, sorted: all except data, tests, Markdown and version control. */
    public List<String> code() throws IOException {
        return files.list(root, () -> list(root, path -> isCode(path) && !FileTrees.isNixTree(root, Path.of(path))));
    }

    /** Returns the {@code paths} that are broken links or that point outside the module. */
    public List<String> leadingOut(List<String> paths) throws IOException {
        List<String> out = new ArrayList<>();
        for (String path : paths) {
            Path file = root.resolve(path);
            if (Files.isSymbolicLink(file)
                    && !(Files.exists(file) && file.toRealPath().startsWith(root.toRealPath()))) {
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

    private static boolean isTemporary(Path path) {
        return TemporaryFiles.matches(String.valueOf(path.getFileName()));
    }

    private static List<String> list(Path folder, Predicate<String> filter) throws IOException {
        List<String> paths = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.equals(folder) || !isTemporary(directory) && filter.test(relative(directory) + "/")
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String path = relative(file);
                if (!isTemporary(file) && filter.test(path)) {
                    paths.add(path);
                }
                return FileVisitResult.CONTINUE;
            }

            private String relative(Path path) {
                return folder.relativize(path).toString().replace('\\', '/');
            }
        });
        Collections.sort(paths);
        return paths;
    }
}
