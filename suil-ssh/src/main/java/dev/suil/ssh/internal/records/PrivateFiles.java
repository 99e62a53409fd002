package dev.suil.ssh.internal.records;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Objects;

/** Writes files and folders that only their owner can read, from the moment they are created. */
final class PrivateFiles {

    private PrivateFiles() {}

    /** Writes the content of a file. */
    interface Content {
        void writeTo(Path file) throws IOException;
    }

    static void write(Path file, String text) throws IOException {
        write(file, temporary -> Files.writeString(temporary, text, StandardCharsets.UTF_8));
    }

    /** Writes a temporary file and renames it to {@code file}, so readers never see a partial file. */
    static void write(Path file, Content content) throws IOException {
        Path folder = parent(file);
        folders(folder);
        Path temporary = Files.createTempFile(folder, "." + file.getFileName(), ".new", permissions(file, "rw-------"));
        try {
            content.writeTo(temporary);
            move(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Like {@link #write}, but leaves a file alone that has this text already. */
    static void update(Path file, String text) throws IOException {
        if (!has(file, text)) {
            write(file, text);
        }
    }

    static boolean has(Path file, String text) throws IOException {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && Files.isReadable(file)
                && Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Gives {@code folder} a {@code .gitignore}, unless it has one. */
    static void ignoreInGit(Path folder, String patterns) throws IOException {
        Path file = folder.resolve(".gitignore");
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            write(file, patterns);
        }
    }

    /** Creates {@code folder} and its parents. */
    static void folders(Path folder) throws IOException {
        if (folder.getFileSystem().isReadOnly()) {
            throw new IOException(Messages.text("PrivateFiles.readOnly"));
        }
        Files.createDirectories(folder, permissions(folder, "rwx------"));
    }

    /** Creates {@code folder}, which must not exist. */
    static void newFolder(Path folder) throws IOException {
        folders(parent(folder));
        Files.createDirectory(folder, permissions(folder, "rwx------"));
    }

    /** Creates {@code folder}, adding a suffix if the name is taken. */
    static Path freeFolder(Path folder) throws IOException {
        for (int i = 1; ; i++) {
            Path candidate = i == 1 ? folder : folder.resolveSibling(folder.getFileName() + "-" + i);
            try {
                newFolder(candidate);
                return candidate;
            } catch (FileAlreadyExistsException e) {
                if (!Files.isDirectory(candidate)) {
                    throw e;
                }
            }
        }
    }

    /** Returns the parent folder of {@code file}, or {@code file} itself if it is a file system root. */
    static Path parent(Path file) {
        Path absolute = file.toAbsolutePath();
        return Objects.requireNonNullElse(absolute.getParent(), absolute);
    }

    /** Moves a file or folder within its parent, atomically if the file system supports it. */
    static void move(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AtomicMoveNotSupportedException e) {
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    static FileAttribute<?>[] permissions(Path file, String mode) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }
}
