package dev.suil.internal.workspace;

import dev.suil.resource.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes several new files into a workspace: all of them or none. Never replaces a file. */
public final class NewFiles {

    private NewFiles() {}

    /** The files that already exist, in any form. */
    public static List<String> existing(Path workspace, Collection<String> files) {
        return files.stream()
                .filter(file -> Files.exists(workspace.resolve(file), LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /**
     * Writes the files, and the folders that they need.
     *
     * @param files the file contents by path
     * @throws IOException if a file cannot be written or already exists; then everything that was written is deleted
     */
    public static void write(Path folder, Map<String, Bytes> files) throws IOException {
        Deque<Path> made = new ArrayDeque<>();
        try {
            for (Map.Entry<String, Bytes> entry : files.entrySet()) {
                Path file = folder.resolve(entry.getKey());
                makeFolder(file.getParent(), made);
                if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                    throw new FileAlreadyExistsException(entry.getKey());
                }
                made.push(file);
                try (InputStream content = entry.getValue().open()) {
                    Files.copy(content, file);
                }
            }
        } catch (IOException | RuntimeException e) {
            for (Path path : made) {
                Files.deleteIfExists(path);
            }
            throw e;
        }
    }

    /**
     * Creates {@code folder} with the files atomically, so that even a killed process leaves no partial folder.
     *
     * @throws FileAlreadyExistsException if the folder exists
     */
    public static void writeFolder(Path folder, Map<String, Bytes> files) throws IOException {
        Path parent = Objects.requireNonNull(folder.getParent());
        makeFolder(parent, new ArrayDeque<>());
        Path temporary = Files.createTempDirectory(parent, ".new-");
        try {
            // A temporary folder is private. This one has the usual permissions.
            Path made = Files.createDirectory(temporary.resolve("folder"));
            write(made, files);
            Files.move(made, folder);
        } finally {
            FileTrees.delete(temporary);
        }
    }

    private static void makeFolder(@Nullable Path folder, Deque<Path> made) throws IOException {
        if (folder != null && !Files.isDirectory(folder)) {
            makeFolder(folder.getParent(), made);
            Files.createDirectory(folder);
            made.push(folder);
        }
    }
}
