package dev.suil.internal.workspace;

import dev.suil.internal.files.FileEntry;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The modules that come with suil. A workspace uses one with {@code builtin: true} in {@code modules.yaml}. They are
 * resources, and a class loader cannot list those, so {@code ready-modules.txt} does.
 */
public final class ReadyModules implements FileTree {

    /** Begins the place of their files, as in {@code builtin:nginx/module.yaml}. */
    public static final String PLACE = "builtin:";

    private static final String PACKAGE = "/dev/suil/modules/";
    private static final ReadyModules ALL = new ReadyModules();

    private final Set<String> files = new HashSet<>();
    private final Map<String, SortedSet<String>> folders = new HashMap<>();
    private final Map<String, Bytes> contents = new ConcurrentHashMap<>();

    private ReadyModules() {
        for (String file :
                Bundled.text(ReadyModules.class, "/dev/suil/ready-modules.txt").split("\n", 0)) {
            files.add(file);
            for (String path = file; !path.isEmpty(); path = FileTree.parent(path)) {
                folders.computeIfAbsent(FileTree.parent(path), folder -> new TreeSet<>())
                        .add(path.substring(path.lastIndexOf('/') + 1));
            }
        }
    }

    /** The folder of a module; empty if there is no such module. */
    public static Optional<FileTree> folder(String name) {
        return Names.isModule(name) && ALL.isFolder(name) ? Optional.of(ALL.below(name)) : Optional.empty();
    }

    /** All files of a module by their path in it, sorted; none if there is no such module. */
    public static Map<String, Bytes> files(String name) {
        Map<String, Bytes> files = new TreeMap<>();
        for (String file : ALL.files) {
            if (Names.isModule(name) && file.startsWith(name + "/")) {
                files.put(
                        file.substring(name.length() + 1), ALL.content(file, 0).orElseThrow());
            }
        }
        return files;
    }

    /** The file at a place that begins with {@link #PLACE}; empty for any other. */
    public static Optional<Bytes> at(String place) {
        return place.startsWith(PLACE) ? ALL.content(place.substring(PLACE.length()), 0) : Optional.empty();
    }

    /** The names of the modules, sorted. */
    public static List<String> names() {
        return ALL.names("");
    }

    /** A hint on how to use the built-in module {@code name}; empty if there is no such module. */
    public static Optional<String> hint(String name) {
        return folder(name).map(found -> Messages.text("ReadyModules.builtinHint", name));
    }

    /** The other built-in modules that {@code name} requires. */
    static Set<String> required(String name) {
        return ALL.content(name + "/requires.yaml", 0)
                .map(bytes -> Requires.of(YamlReader.readPlain(bytes.toArray(), name), new Problems())
                        .anywhere()
                        .keySet())
                .orElse(Set.of());
    }

    @Override
    public FileEntry entry(String path) {
        return FileEntry.of(
                files.contains(path)
                        ? FileEntry.Kind.FILE
                        : folders.containsKey(path) ? FileEntry.Kind.FOLDER : FileEntry.Kind.NONE);
    }

    @Override
    public List<String> names(String folder) {
        return List.copyOf(folders.getOrDefault(folder, Collections.emptySortedSet()));
    }

    @Override
    public Optional<Bytes> content(String path, long limit) {
        return files.contains(path)
                ? Optional.of(contents.computeIfAbsent(
                        path, file -> Bytes.of(Bundled.bytes(ReadyModules.class, PACKAGE + file))))
                : Optional.empty();
    }

    @Override
    public Optional<Path> location(String path) {
        return Optional.empty();
    }

    @Override
    public Path target(String path) throws IOException {
        throw new NoSuchFileException(PLACE + path);
    }
}
