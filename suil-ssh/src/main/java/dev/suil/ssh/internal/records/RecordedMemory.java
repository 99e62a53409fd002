package dev.suil.ssh.internal.records;

import dev.suil.internal.state.memory.HostMemory;
import dev.suil.ssh.internal.stored.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the missing or damaged state of a host with what the local run records say. Without it, a diff could show a
 * secret that an earlier apply wrote.
 */
public final class RecordedMemory {

    private RecordedMemory() {}

    /** @throws dev.suil.SuilException if a record that is needed has a newer format */
    public static HostMemory of(Path workspace, String node) {
        Set<String> secrets = new HashSet<>();
        boolean allSecrets = false;
        @Nullable Map<String, Set<String>> declared = null;
        for (Path run : RunFolders.newestFirst(workspace)) {
            Path file = run.resolve(node).resolve("record.json");
            try {
                if (Files.isRegularFile(file)) {
                    RecordFile.Summary record = RecordFile.summary(file);
                    secrets.addAll(allSecrets ? Set.of() : record.secrets());
                    allSecrets |= record.allSecrets();
                    declared = declared == null && record.succeeded() ? record.declared() : declared;
                }
            } catch (IOException e) {
                // An earlier record may be readable.
            }
            if (allSecrets && declared != null) {
                break;
            }
        }
        return new HostMemory(Map.of(), Objects.requireNonNullElse(declared, Map.of()), secrets, Map.of(), false);
    }
}
