package dev.suil.internal.workspace;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;

/**
 * The folder for files that can be recreated: module checkouts and compiled classes. suil runs code from there, so only
 * its user can access the folder.
 */
public final class CacheFolder {

    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

    private CacheFolder() {}

    /** The default folder: SUIL_CACHE_DIR, XDG_CACHE_HOME/suil or ~/.cache/suil. */
    public static Path standard(Map<String, String> environment) {
        String own = environment.getOrDefault("SUIL_CACHE_DIR", "");
        if (!own.isBlank()) {
            return Path.of(own).toAbsolutePath();
        }
        Path shared = Path.of(environment.getOrDefault("XDG_CACHE_HOME", ""));
        String home = environment.getOrDefault("HOME", "");
        return (shared.isAbsolute()
                        ? shared
                        : Path.of(home.isBlank() ? System.getProperty("user.home") : home, ".cache"))
                .resolve("suil");
    }

    /** The folder {@code part} of the cache. It is created if it does not exist, and its mode is always set to 0700. */
    public static Path make(Path cache, String part) throws IOException {
        boolean posix = cache.getFileSystem().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] attributes = posix
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PRIVATE)}
                : new FileAttribute<?>[0];
        Path folder = cache.resolve(part);
        Files.createDirectories(folder, attributes);
        if (posix && !Files.getPosixFilePermissions(folder).equals(PRIVATE)) {
            Files.setPosixFilePermissions(folder, PRIVATE);
        }
        return folder;
    }

    /** Renames a complete folder to {@code entry}, unless another process has created the same entry meanwhile. */
    public static void putInPlace(Path complete, Path entry) throws IOException {
        try {
            Files.move(complete, entry, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            throw new IOException(Messages.text("CacheFolder.cacheCannotRenameFolder", entry.getParent()), e);
        } catch (FileSystemException e) {
            if (!Files.isDirectory(entry)) {
                throw e;
            }
        }
    }
}
