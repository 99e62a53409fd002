package dev.suil.ssh.internal.record;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.suil.internal.support.problem.StoredFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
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
    private final JsonFactory json = StoredFormat.json();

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
                try (JsonParser record = json.createParser(Files.readAllBytes(file))) {
                    @Nullable Map<String, Set<String>> lookups = read(record);
                    if (lookups != null) {
                        return lookups;
                    }
                } catch (IOException e) {
                    // An older record may be readable.
                }
            }
        }
        return Map.of();
    }

    private static @Nullable Map<String, Set<String>> read(JsonParser record) throws IOException {
        record.nextToken();
        for (String name = record.nextFieldName(); name != null; name = record.nextFieldName()) {
            record.nextToken();
            if (name.equals("format") && record.getValueAsLong() > StoredFormat.NUMBER) {
                return Map.of(); // the same check runs again with the state on the host
            } else if (name.equals("lookups")) {
                return lookups(record);
            }
            record.skipChildren();
        }
        return null;
    }

    private static Map<String, Set<String>> lookups(JsonParser record) throws IOException {
        Map<String, Set<String>> lookups = new HashMap<>();
        for (String path = record.nextFieldName(); path != null; path = record.nextFieldName()) {
            record.nextToken();
            Set<String> nodes = new HashSet<>();
            for (String node = record.nextTextValue(); node != null; node = record.nextTextValue()) {
                nodes.add(node);
            }
            lookups.put(path, nodes);
        }
        return lookups;
    }
}
