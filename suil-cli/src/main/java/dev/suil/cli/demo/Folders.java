package dev.suil.cli.demo;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates and copies folders. */
public final class Folders {

    private Folders() {}

    /**
     * Creates a temporary folder that only this user can access. Its name is short, because it appears in all output.
     */
    public static Path scratch(String name) throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        for (int i = 1; i < 10; i++) {
            try {
                return Files.createDirectory(
                        temporary.resolve(i == 1 ? name : name + "-" + i),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } catch (FileAlreadyExistsException e) {
                // it belongs to another user, or was kept
            }
        }
        return Files.createTempDirectory(name);
    }

    /**
     * Copies the regular files and folders under {@code from} to {@code to}. The two can be in different file systems.
     */
    public static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                Files.createDirectories(to.resolve(from.relativize(folder).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
