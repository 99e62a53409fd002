package dev.suil.ssh.internal.records;

import dev.suil.SuilException;
import dev.suil.internal.plan.show.ConfigMask;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.OwnRecords;
import dev.suil.ssh.internal.stored.RecordFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** What {@code .runs} shows of the applies to one node. The folder has a random id, which hosts store. */
public final class RecordedApplies implements OwnRecords {

    private final Path workspace;
    private final Lazy<String> id;
    private final Lazy<Set<List<String>>> declared;

    public RecordedApplies(Path workspace, String node) {
        this.workspace = workspace;
        this.id = new Lazy<>(this::readId);
        this.declared = new Lazy<>(() -> declared(node));
    }

    private static Path idFile(Path workspace) {
        return RunFolder.runs(workspace).resolve(".id");
    }

    /** Gives the folder its id, unless it has one. */
    static void identify(Path workspace) throws IOException {
        try {
            Path file = idFile(workspace);
            Files.writeString(
                    Files.createFile(file, PrivateFiles.permissions(file, "rw-------")), UUID.randomUUID() + "\n");
        } catch (FileAlreadyExistsException e) {
            // An earlier run has made it.
        }
    }

    private String readId() {
        try {
            return Files.readString(idFile(workspace)).strip();
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public String id() {
        return id.get();
    }

    /** The id outlasts the records. If the host has another one or none, the records have to name the resource. */
    @Override
    public boolean show(Applied applied, String resource) {
        return (!applied.records().isEmpty() && applied.records().equals(id()))
                || declared.get().contains(List.of(applied.module(), ConfigMask.ofName(resource)));
    }

    private Set<List<String>> declared(String node) {
        Set<List<String>> all = new HashSet<>();
        for (Path run : RunFolders.newestFirst(workspace)) {
            try {
                Path record = run.resolve(node).resolve("record.json");
                // The record of a refused apply names its resources too.
                if (RecordFile.summary(record).succeeded()) {
                    RecordFile.resources(record)
                            .forEach((module, ids) ->
                                    ids.forEach(one -> all.add(List.of(module, ConfigMask.ofName(one)))));
                }
            } catch (IOException | SuilException e) {
                // The run did not have the node, or its record cannot be read.
            }
        }
        return all;
    }
}
