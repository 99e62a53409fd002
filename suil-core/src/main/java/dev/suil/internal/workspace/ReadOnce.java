package dev.suil.internal.workspace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads files and folder listings when they are first needed, and caches them, so that a {@code git pull} in the middle
 * of a run does not mix two versions. Thread-safe.
 */
public final class ReadOnce {

    /** Larger files are read again each time, to save memory. */
    private static final long LARGE = 16 << 20;

    private final Map<Path, Optional<byte[]>> contents = new ConcurrentHashMap<>();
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
        ReadOnce now = new ReadOnce();
        try {
            for (Map.Entry<Path, Optional<byte[]>> file : contents.entrySet()) {
                if (!Arrays.equals(
                        file.getValue().orElse(null), now.read(file.getKey()).orElse(null))) {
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

    /** The content of {@code file}; empty if it is not a regular file. */
    public Optional<byte[]> read(Path file) throws IOException {
        Optional<byte[]> known = contents.get(file);
        if (known != null) {
            return known;
        }
        Optional<byte[]> read = Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        if (read.isPresent() && read.get().length > LARGE) {
            return read;
        }
        Optional<byte[]> first = contents.putIfAbsent(file, read);
        return first == null ? read : first;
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
}
