package dev.suil.ssh.internal.records;

import dev.suil.SuilException;
import dev.suil.ssh.internal.stored.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that lookups used in earlier runs. Reads only the local run records that existed when this instance
 * was created. Thread-safe.
 */
public final class LastLookups {

    private final List<Path> newestFirst;

    public LastLookups(Path workspace) {
        newestFirst = RunFolders.newestFirst(workspace);
    }

    /**
     * Returns, for each lookup path, the nodes that supplied the current values on {@code node}. Uses the last run that
     * reached the node, even if that run failed. The map is empty if there is no such record.
     */
    public Map<String, Set<String>> of(String node) {
        for (Path run : newestFirst) {
            Path file = run.resolve(node).resolve("record.json");
            if (Files.isRegularFile(file)) {
                try {
                    @Nullable
                    Map<String, Set<String>> lookups = RecordFile.summary(file).lookups();
                    if (lookups != null) {
                        return lookups;
                    }
                } catch (IOException e) {
                    // An earlier record may be readable.
                } catch (SuilException newerFormat) {
                    break; // the same check runs again with the state on the host
                }
            }
        }
        return Map.of();
    }
}
