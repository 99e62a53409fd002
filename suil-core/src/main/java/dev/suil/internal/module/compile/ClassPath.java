package dev.suil.internal.module.compile;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The class path for compiling a module's sources: the application's own class path. */
public record ClassPath(List<Path> entries, ClassLoader loader) {

    /**
     * The stamp of each entry of {@code java.class.path}, or an empty string until it is needed. A process keeps the
     * classes that it has loaded from there, so a folder with thousands of them is listed only once.
     */
    private static final Map<Path, String> OF_PROCESS = ofProcess();

    public ClassPath {
        entries = List.copyOf(entries);
    }

    /** The class path of this process, suil itself, and what {@code loader} adds. */
    public static ClassPath of(ClassLoader loader) {
        Set<Path> entries = new LinkedHashSet<>();
        for (String property : List.of("java.class.path", "jdk.module.path")) {
            for (String entry : System.getProperty(property, "").split(File.pathSeparator)) {
                if (!entry.isEmpty()) {
                    entries.addAll(
                            property.equals("jdk.module.path")
                                    ? modules(Path.of(entry).toAbsolutePath())
                                    : List.of(Path.of(entry).toAbsolutePath()));
                }
            }
        }
        CodeSource source = ClassPath.class.getProtectionDomain().getCodeSource();
        if (source != null && source.getLocation() != null) {
            add(source.getLocation(), entries);
        }
        for (ClassLoader one = loader; one != null; one = one.getParent()) {
            if (one instanceof URLClassLoader jars) {
                Stream.of(jars.getURLs()).forEach(url -> add(url, entries));
            }
        }
        return new ClassPath(entries.stream().filter(Files::exists).toList(), loader);
    }

    /** A module path can name a folder of jars. */
    private static List<Path> modules(Path entry) {
        try (Stream<Path> files = Files.list(entry)) {
            return Stream.concat(
                            Stream.of(entry),
                            files.filter(file -> file.toString().endsWith(".jar"))
                                    .sorted())
                    .toList();
        } catch (IOException e) {
            return List.of(entry);
        }
    }

    private static void add(URL url, Set<Path> entries) {
        try {
            if (url.getProtocol().equals("file")) {
                entries.add(Path.of(url.toURI()).toAbsolutePath());
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            // not a file: use only the class path
        }
    }

    /**
     * A fingerprint of the files' names, sizes and timestamps. Reading their contents would take longer than compiling.
     */
    public String stamp() throws IOException {
        StringBuilder stamp = new StringBuilder();
        for (Path entry : entries) {
            String own = OF_PROCESS.get(entry);
            if (own == null || own.isEmpty()) {
                own = stamp(entry);
                OF_PROCESS.replace(entry, own);
            }
            stamp.append(own);
        }
        return stamp.toString();
    }

    private static String stamp(Path entry) throws IOException {
        List<String> files = new ArrayList<>();
        Files.walkFileTree(entry, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes found) throws IOException {
                BasicFileAttributes is = found.isSymbolicLink() && Files.exists(file)
                        ? Files.readAttributes(file, BasicFileAttributes.class)
                        : found;
                files.add(file + " " + is.size() + " " + is.lastModifiedTime().to(TimeUnit.NANOSECONDS) + " "
                        + is.fileKey() + "\n");
                return FileVisitResult.CONTINUE;
            }
        });
        Collections.sort(files);
        return String.join("", files);
    }

    private static Map<Path, String> ofProcess() {
        Map<Path, String> entries = new ConcurrentHashMap<>();
        for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator)) {
            if (!entry.isEmpty()) {
                entries.put(Path.of(entry).toAbsolutePath(), "");
            }
        }
        return entries;
    }

    /** The class path as a compiler argument. */
    String argument() {
        return String.join(
                File.pathSeparator, entries.stream().map(Path::toString).toList());
    }
}
