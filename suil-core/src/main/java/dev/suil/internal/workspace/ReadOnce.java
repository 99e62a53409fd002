package dev.suil.internal.workspace;

import dev.suil.resource.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads files and folder listings when they are first needed, and caches them, so that a {@code git pull} in the middle
 * of a run does not mix two versions. Thread-safe.
 */
public final class ReadOnce {

    /** A larger file stays on the disk. Only its digest is cached, and reading it fails if it has changed. */
    public static final long LARGE = 1 << 20;

    /** How many bytes of the files in one folder are kept in memory. */
    private static final long LARGE_FOLDER = 16 << 20;

    private final Map<Path, Content> contents = new ConcurrentHashMap<>();
    private final Map<Path, Long> limits = new ConcurrentHashMap<>();
    private final Map<Path, Listed> lists = new ConcurrentHashMap<>();

    private record Listed(Listing listing, List<String> names) {}

    /** Lists the files of a folder. */
    public interface Listing {
        List<String> list() throws IOException;
    }

    /** The files and folders that were read. */
    Set<Path> paths() {
        Set<Path> paths = new HashSet<>(contents.keySet());
        paths.addAll(lists.keySet());
        return paths;
    }

    /** Whether a file or a folder listing has changed since it was read. */
    public boolean isOutdated() {
        try {
            for (Content content : contents.values()) {
                if (content.isOutdated()) {
                    return true;
                }
            }
            for (Map.Entry<Path, Listed> folder : lists.entrySet()) {
                if (!folder.getValue()
                        .names()
                        .equals(folder.getValue().listing().list())) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** The whole content of {@code file}; empty if it is not a regular file. */
    public Optional<byte[]> read(Path file) throws IOException {
        return whole(content(file, LARGE));
    }

    /** Reads {@code content} into an array. */
    public static Optional<byte[]> whole(Optional<Bytes> content) throws IOException {
        try {
            return content.map(Bytes::toArray);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /**
     * The content of {@code file}; empty if it is not a regular file.
     *
     * @param limit the size above which the content stays on the disk
     */
    public Optional<Bytes> content(Path file, long limit) throws IOException {
        return contents.computeIfAbsent(file, Content::new).get(limit);
    }

    /** The size up to which the files {@code names} of {@code folder} fit into memory together, smallest first. */
    public long limit(Path folder, List<String> names) {
        return limits.computeIfAbsent(folder, unused -> {
            long total = 0;
            for (long size : names.stream()
                    .mapToLong(name -> folder.resolve(name).toFile().length())
                    .sorted()
                    .toArray()) {
                total += size;
                if (total > LARGE_FOLDER) {
                    return Math.min(LARGE, Math.max(0, size - 1));
                }
            }
            return LARGE;
        });
    }

    /** Calls {@code listing} for {@code folder} once and caches the result. */
    public List<String> list(Path folder, Listing listing) throws IOException {
        Listed known = lists.get(folder);
        if (known == null) {
            Listed read = new Listed(listing, List.copyOf(listing.list()));
            Listed first = lists.putIfAbsent(folder, read);
            known = first == null ? read : first;
        }
        return known.names();
    }

    /** One file. Threads that need it at the same time wait for the first, so it is digested once. */
    private static final class Content {

        private final Path file;
        private boolean known;
        private @Nullable Bytes bytes;

        Content(Path file) {
            this.file = file;
        }

        synchronized Optional<Bytes> get(long limit) throws IOException {
            if (!known && Files.isRegularFile(file)) {
                bytes = Files.size(file) > limit ? Bytes.ofFile(file) : Bytes.of(Files.readAllBytes(file));
            }
            known = true;
            return Optional.ofNullable(bytes);
        }

        synchronized boolean isOutdated() throws IOException {
            if (bytes == null) {
                return Files.isRegularFile(file);
            } else if (Files.size(file) != bytes.length()) {
                return true;
            } else if (bytes.isInMemory()) {
                return !bytes.equals(Bytes.of(Files.readAllBytes(file)));
            }
            // The time of a file can be set, so only the content shows every change. The stream throws if it differs.
            try (InputStream in = bytes.open()) {
                return in.transferTo(OutputStream.nullOutputStream()) != bytes.length();
            }
        }
    }
}
