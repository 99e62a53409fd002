package dev.suil.ssh.internal.records;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.suil.SuilException;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.internal.stored.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Deletes the records of old runs. */
public final class RunRetention {

    private RunRetention() {}

    /**
     * Deletes old runs. Keeps the {@code keep} newest runs, each node's last successful run, runs in progress, and runs
     * in a newer format.
     *
     * @return the number of runs deleted
     */
    public static int prune(Path workspace, int keep) throws IOException {
        List<Path> folders = RunFolders.newestFirst(workspace);
        Set<String> spared = new HashSet<>();
        int removed = 0;
        sweep(workspace);
        for (int i = 0; i < folders.size(); i++) {
            Path run = folders.get(i).resolve("run.json");
            if (Files.isRegularFile(run)
                    && StoredFormat.of(Files.readAllBytes(run)).isNewer()) {
                continue;
            }
            // Runs are sorted newest first, so the first success found for a node is its most recent one.
            boolean success = spared.addAll(successes(folders.get(i)));
            if (i >= keep && !success && remove(workspace, folders.get(i))) {
                removed++;
            }
        }
        return removed;
    }

    /** Deletes leftover folders that an earlier process renamed for deletion before it was killed. */
    private static void sweep(Path workspace) throws IOException {
        try (Stream<Path> aside = Files.list(RunFolder.runs(workspace))) {
            for (Path folder : aside.filter(
                            path -> path.getFileName().toString().matches("\\..*\\.old"))
                    .toList()) {
                FileTrees.delete(folder);
            }
        }
    }

    private static Set<String> successes(Path run) throws IOException {
        Set<String> nodes = new HashSet<>();
        try (Stream<Path> folders = Files.list(run)) {
            for (Path folder : folders.filter(Files::isDirectory).toList()) {
                Path record = folder.resolve("record.json");
                if (Files.isRegularFile(record) && succeeded(record)) {
                    nodes.add(folder.getFileName().toString());
                }
            }
        }
        return nodes;
    }

    private static boolean succeeded(Path record) throws IOException {
        try {
            return RecordFile.summary(record).succeeded();
        } catch (JsonProcessingException | SuilException e) {
            return false;
        }
    }

    private static boolean remove(Path workspace, Path run) throws IOException {
        String name = run.getFileName().toString();
        Optional<NodeLock> lock = NodeLock.ofRun(workspace, name, "pruning");
        if (lock.isEmpty()) {
            return false; // the run is still in progress
        }
        // Rename first, so that no reader sees an incomplete run.
        Path aside = run.resolveSibling("." + name + ".old");
        try {
            PrivateFiles.move(run, aside);
            FileTrees.delete(aside);
            return true;
        } finally {
            lock.get().closeAndDelete();
        }
    }
}
