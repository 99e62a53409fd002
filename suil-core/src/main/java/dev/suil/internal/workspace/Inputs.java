package dev.suil.internal.workspace;

import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.yaml.ReadFile;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Remembers what was read, by its path in the workspace, to find out if it has changed. Thread-safe. */
final class Inputs {

    /** How a file is read: alone, together with layers from other sources, or with those sources as a fallback. */
    enum Kind {
        FILE,
        LAYER,
        FACTS
    }

    /** A file as it was read. The same content gives the same checksum. */
    private record Input(Kind kind, long content) {}

    private final Map<String, Input> files = new ConcurrentHashMap<>();
    private final Map<String, List<String>> folders = new ConcurrentHashMap<>();
    /** Paths that were only tested for existence, in folders that were not listed. */
    private final Map<String, Boolean> tested = new ConcurrentHashMap<>();

    /** Passes content on to a reader, and adds it to a checksum. */
    static final class Noting implements BiFunction<byte[], String, ReadFile> {
        private final BiFunction<byte[], String, ReadFile> reader;
        private long content;

        Noting(BiFunction<byte[], String, ReadFile> reader) {
            this.reader = reader;
        }

        @Override
        public ReadFile apply(byte[] bytes, String name) {
            CRC32 sum = new CRC32();
            sum.update(bytes);
            content = 31 * content + name.hashCode() + (sum.getValue() << 32 | Arrays.hashCode(bytes) & 0xffffffffL);
            return reader.apply(bytes, name);
        }

        /** Records whether anything was found, even if it could not be read. */
        <T> @Nullable T found(@Nullable T result) {
            content = 31 * content + (result == null ? 0 : 1);
            return result;
        }
    }

    void file(String path, Kind kind, Noting noted) {
        files.put(path, new Input(kind, noted.content));
    }

    /** The names that a folder had when it was listed; null if it was not. */
    @Nullable
    List<String> names(String folder) {
        return folders.get(folder);
    }

    void folder(String path, List<String> names) {
        folders.put(path, names);
    }

    void tested(String path, boolean result) {
        if (!folders.containsKey(path.substring(0, Math.max(0, path.lastIndexOf('/'))))) {
            tested.merge(path, result, Boolean::logicalOr); // a folder exists, although it is no file
        }
    }

    /** The paths whose content is different in {@code now}, which reads everything again. */
    Set<String> changed(WorkspaceFiles now, Workers workers) {
        Set<String> changed = ConcurrentHashMap.newKeySet();
        workers.map(List.copyOf(files.entrySet()), file -> {
            now.note(file.getKey(), file.getValue().kind());
            return !file.getValue().equals(now.inputs().files.get(file.getKey())) && changed.add(file.getKey());
        });
        folders.forEach((folder, before) -> {
            if (!before.equals(now.names(folder))) {
                changed.add(folder);
            }
        });
        tested.forEach((path, before) -> {
            if (before != (now.isFile(path) || now.isFolder(path))) {
                changed.add(path);
            }
        });
        return changed;
    }
}
