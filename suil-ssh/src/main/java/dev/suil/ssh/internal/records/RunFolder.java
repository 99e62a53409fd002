package dev.suil.ssh.internal.records;

import dev.suil.data.Mapping;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.ssh.internal.stored.RecordFile;
import dev.suil.ssh.internal.stored.StoredRecord;
import dev.suil.ssh.internal.stored.StoredRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The folder of one run, {@code .runs/<UTC timestamp>/}. Thread-safe. */
public final class RunFolder implements AutoCloseable {

    /** Formats names like {@code 20261201T081500Z}, which sort by time and are valid file names on every system. */
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path folder;
    private final Optional<NodeLock> lock;

    private RunFolder(Path folder, Optional<NodeLock> lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /**
     * Creates the folder for a run that starts at {@code time}, adding a suffix if the name is taken. The folder is
     * protected from pruning until it is closed.
     *
     * @param shard added to the name, so that the folders of all shards can be copied to one place; null for an
     *     unsharded run
     * @param holder identifies the user who started the run
     */
    public static RunFolder create(Path workspace, Instant time, @Nullable String shard, String holder)
            throws IOException {
        String name = name(time) + (shard == null ? "" : "-" + shard.replace("/", "of"));
        Path folder = PrivateFiles.freeFolder(runs(workspace).resolve(name));
        RecordedApplies.identify(workspace);
        return new RunFolder(
                folder, NodeLock.ofRun(workspace, folder.getFileName().toString(), holder));
    }

    /** The name of the folder for a run that started at {@code time}. */
    static String name(Instant time) {
        return NAME.format(time.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Releases the lock, so that the folder can be pruned. */
    @Override
    public void close() {
        lock.ifPresent(NodeLock::closeAndDelete);
    }

    static Path runs(Path workspace) {
        return workspace.resolve(".runs");
    }

    public Path path() {
        return folder;
    }

    public void write(StoredRun record) throws IOException {
        PrivateFiles.write(folder.resolve("run.json"), file -> writeJson(record, null, file));
    }

    /** Writes a node's folder atomically. */
    public void write(StoredRecord record, PlanSummary outcomes, Mapping config) throws IOException {
        Path temporary = folder.resolve("." + record.node() + ".new");
        PrivateFiles.newFolder(temporary);
        try {
            PrivateFiles.write(temporary.resolve("config.yaml"), YamlWriter.write(config));
            PrivateFiles.write(temporary.resolve("record.json"), file -> writeJson(record, outcomes, file));
            Files.move(temporary, folder.resolve(record.node()));
        } catch (IOException e) {
            FileTrees.delete(temporary);
            throw e;
        }
    }

    /** The record of many files is too large to build in memory first. */
    private static void writeJson(Record record, @Nullable PlanSummary outcomes, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            JsonOutput.object(out, json -> {
                json.writeNumberField("format", StoredFormat.NUMBER);
                json.writeStringField("suil", StoredFormat.VERSION);
                RecordJson.fields(record, json);
                if (outcomes != null) {
                    RecordJson.field(RecordFile.OUTCOMES, outcomes, json);
                }
            });
        }
    }
}
