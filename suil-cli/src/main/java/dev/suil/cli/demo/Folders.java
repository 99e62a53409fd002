package dev.suil.cli.demo;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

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
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Path copy = to.resolve(from.relativize(path).toString());
                if (Files.isDirectory(path)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(path, copy);
                }
            }
        }
    }
}
