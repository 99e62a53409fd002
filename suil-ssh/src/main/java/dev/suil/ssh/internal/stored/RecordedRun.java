package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.RunEvent.NodeResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The folder of a past run, or those of its shards. The records of its nodes are read when they are asked for. */
public record RecordedRun(String name, List<Path> folders, StoredRun record) implements PastRun {

    public static RecordedRun of(PastRun run) {
        return (RecordedRun) run;
    }

    public RecordedRun {
        folders = List.copyOf(folders);
    }

    /** Reads the run in {@code folder}; empty if there is none, or if it cannot be read. */
    public static Optional<RecordedRun> read(Path folder) {
        try {
            StoredRun record = RecordFile.run(folder.resolve("run.json"));
            return Optional.of(new RecordedRun(
                    folder.getFileName().toString(), List.of(folder), record.withNodes(results(folder, record))));
        } catch (IOException | IllegalArgumentException | NullPointerException e) {
            return Optional.empty();
        }
    }

    /**
     * The result of each node. If the run was killed, the results come from the node records instead of
     * {@code run.json}.
     */
    private static Map<String, String> results(Path folder, StoredRun run) {
        if (run.ended() != null) {
            return run.nodes();
        }
        Map<String, String> results = new LinkedHashMap<>(run.nodes());
        results.replaceAll((node, result) ->
                read(folder, node).map(one -> one.record().result()).orElse(result));
        return results;
    }

    @Override
    public List<String> failed() {
        return record.nodes().entrySet().stream()
                .filter(node -> !StoredRecord.SUCCESS.contains(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The record for {@code node} in this run; empty if there is none. */
    public Optional<RecordedNode> recorded(String node) {
        return folders.size() == 1 ? read(folders.get(0), node) : folderOf(node).flatMap(folder -> read(folder, node));
    }

    /** Of several attempts, the one with the node's result counts. */
    private Optional<Path> folderOf(String node) {
        Map<Path, String> results = new LinkedHashMap<>();
        folders.forEach(folder -> read(folder, node)
                .ifPresent(attempt -> results.put(folder, attempt.record().result())));
        return results.keySet().stream()
                .filter(folder ->
                        Objects.equals(results.get(folder), record.nodes().get(node)))
                .findFirst()
                .or(() -> results.keySet().stream().findFirst());
    }

    private static Optional<RecordedNode> read(Path folder, String node) {
        Path file = folder.resolve(node).resolve("record.json");
        try {
            return Files.isRegularFile(file) ? Optional.of(RecordFile.node(file)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> config(String node) {
        for (Path folder : folders) {
            Path file = folder.resolve(node).resolve("config.yaml");
            try {
                if (Files.isRegularFile(file)) {
                    return Optional.of(Files.readString(file));
                }
            } catch (IOException e) {
                // Treat it as a missing file.
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<NodeRecord> node(String node) {
        return recorded(node).map(NodeRecord.class::cast);
    }

    @Override
    public Map<String, NodeResult> results() {
        Map<String, NodeResult> results = new LinkedHashMap<>();
        record.nodes().forEach((node, result) -> results.put(node, StoredRun.result(result)));
        return Collections.unmodifiableMap(results);
    }

    @Override
    public String by() {
        return record.by();
    }

    @Override
    public Instant started() {
        return StoredRun.time(record.started());
    }

    @Override
    public Optional<Instant> ended() {
        return Optional.ofNullable(record.ended()).map(StoredRun::time);
    }

    @Override
    public boolean interrupted() {
        return record.interrupted();
    }

    @Override
    public Optional<String> commit() {
        return Optional.ofNullable(record.commit());
    }

    @Override
    public Optional<String> approver() {
        return Optional.ofNullable(record.approver());
    }

    @Override
    public Optional<String> reason() {
        return Optional.ofNullable(record.reason());
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> {
            json.writeStringField("name", name);
            RecordJson.field(
                    "folders",
                    folders.stream()
                            .map(folder -> folder.getFileName().toString())
                            .toList(),
                    json);
            RecordJson.fields(record, json);
        });
    }

    @Override
    public Map<String, Object> get() {
        Map<String, Object> fields = new LinkedHashMap<>(record.run());
        fields.putAll(Map.of("name", name, "failed", failed()));
        return fields;
    }
}
