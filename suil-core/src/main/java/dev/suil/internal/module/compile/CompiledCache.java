package dev.suil.internal.module.compile;

import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.internal.workspace.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compiled classes and copies of jars, keyed by a digest of what they are made from. Entries are created atomically, so
 * several processes can share a cache.
 *
 * @param cache suil's cache folder; it is created when it is needed, and only its owner can access it
 */
public record CompiledCache(Path cache) {

    private static final String PART = "compiled";

    /** Stands in for a cache that cannot be written, as in a container without a home, until the process ends. */
    private static final AtomicReference<@Nullable Path> TEMPORARY = new AtomicReference<>();

    /** Fills an entry. */
    @FunctionalInterface
    public interface Maker {

        /** Fills {@code folder}. Returns whether that succeeded. */
        boolean make(Path folder) throws IOException;
    }

    /** Returns the folder for {@code key}, creating it if needed. Returns empty if that fails. */
    public Optional<Path> get(String key, Maker maker) throws IOException {
        Path known = cache.resolve(PART).resolve(key);
        if (DiskFolder.isReal(cache) && Files.isDirectory(known)) {
            return Optional.of(known);
        }
        Optional<Path> lasting = writable();
        Path folder = lasting.isPresent() ? lasting.get() : temporary();
        Path entry = folder.resolve(key);
        if (Files.isDirectory(entry)) {
            return Optional.of(entry);
        }
        Path made = Files.createTempDirectory(folder, ".new-");
        try {
            if (!maker.make(made)) {
                return Optional.empty();
            }
            CacheFolder.putInPlace(made, entry);
        } finally {
            FileTrees.delete(made);
        }
        if (lasting.isEmpty()) {
            try (Stream<Path> files = Files.walk(entry)) {
                files.forEach(file -> file.toFile().deleteOnExit());
            }
        }
        return Optional.of(entry);
    }

    private Optional<Path> writable() {
        try {
            // Java names the home of a user without an account '?'.
            boolean usable = DiskFolder.isReal(cache) && !cache.startsWith("?");
            return usable ? Optional.of(CacheFolder.make(cache, PART)).filter(Files::isWritable) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static synchronized Path temporary() throws IOException {
        Path folder = TEMPORARY.get();
        if (folder == null || !Files.isDirectory(folder)) {
            folder = Files.createTempDirectory("suil-classes");
            folder.toFile().deleteOnExit();
            TEMPORARY.set(folder);
        }
        return folder;
    }
}
