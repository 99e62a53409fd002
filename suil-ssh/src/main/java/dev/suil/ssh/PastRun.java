package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.JsonTrees;
import dev.suil.plan.NodeInfo;
import dev.suil.ssh.internal.stored.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A recorded run. The shards of one run count as one run.
 *
 * @param name the name of its folder; for a sharded run, the name of the newest folder
 * @param folders its folder, or the folders of its shards, newest first
 * @param record the run and the results of its nodes
 */
public record PastRun(String name, List<Path> folders, RunRecord record) {

    public PastRun {
        folders = List.copyOf(folders);
    }

    /** Reads the run in {@code folder}; empty if there is none, or if it cannot be read. */
    static Optional<PastRun> read(Path folder) {
        try {
            RunRecord record = RecordFile.run(folder.resolve("run.json"));
            return Optional.of(new PastRun(
                    folder.getFileName().toString(), List.of(folder), record.withNodes(results(folder, record))));
        } catch (IOException | IllegalArgumentException | NullPointerException e) {
            return Optional.empty();
        }
    }

    /**
     * The result of each node. If the run was killed, the results come from the node records instead of
     * {@code run.json}.
     */
    private static Map<String, String> results(Path folder, RunRecord run) {
        if (run.ended() != null) {
            return run.nodes();
        }
        Map<String, String> results = new LinkedHashMap<>(run.nodes());
        results.replaceAll(
                (node, result) -> read(folder, node).map(NodeRecord::result).orElse(result));
        return results;
    }

    /** The nodes that did not succeed. */
    public List<String> failed() {
        return record.nodes().entrySet().stream()
                .filter(node -> !NodeRecord.SUCCESS.contains(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The record for {@code node} in this run; empty if there is none. */
    public Optional<NodeRecord> node(String node) {
        return folders.size() == 1 ? read(folders.get(0), node) : folderOf(node).flatMap(folder -> read(folder, node));
    }

    /** The steps of {@code node} with their outcomes; empty if it has no record. */
    public Optional<NodeInfo> outcomes(String node) {
        Optional<Path> folder = folders.size() == 1 ? Optional.of(folders.get(0)) : folderOf(node);
        try {
            return folder.isEmpty()
                    ? Optional.empty()
                    : Optional.of(RecordFile.outcomes(folder.get().resolve(node).resolve("record.json")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Of several attempts, the one with the node's result counts. */
    private Optional<Path> folderOf(String node) {
        Map<Path, String> results = new LinkedHashMap<>();
        folders.forEach(folder -> read(folder, node).ifPresent(attempt -> results.put(folder, attempt.result())));
        return results.keySet().stream()
                .filter(folder ->
                        Objects.equals(results.get(folder), record.nodes().get(node)))
                .findFirst()
                .or(() -> results.keySet().stream().findFirst());
    }

    private static Optional<NodeRecord> read(Path folder, String node) {
        Path file = folder.resolve(node).resolve("record.json");
        try {
            return Files.isRegularFile(file) ? Optional.of(RecordFile.node(file)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The public configuration of {@code node} in this run, as YAML; null if it was not recorded. */
    public @Nullable String config(String node) {
        for (Path folder : folders) {
            Path file = folder.resolve(node).resolve("config.yaml");
            try {
                if (Files.isRegularFile(file)) {
                    return Files.readString(file);
                }
            } catch (IOException e) {
                // Treat it as a missing file.
            }
        }
        return null;
    }

    @JsonValue
    Map<String, @Nullable Object> json() {
        return JsonTrees.object(json -> RunsJson.head(this, json));
    }
}
