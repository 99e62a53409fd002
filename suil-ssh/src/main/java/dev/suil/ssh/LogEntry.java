package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.records.LogLine;
import dev.suil.ssh.internal.stored.StoredRun;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One apply in the log that a host keeps. It contains no secrets. */
public final class LogEntry {

    private final LogLine line;

    LogEntry(LogLine line) {
        this.line = line;
    }

    /** When the apply started. It is unique on its host. A line whose time is damaged has {@link Instant#EPOCH}. */
    public Instant time() {
        return StoredRun.time(line.time());
    }

    /** The login name of the person who ran it. */
    public String by() {
        return line.by();
    }

    /** The machine on which suil ran. */
    public String machine() {
        return line.machine();
    }

    /** The Git commit of the workspace. */
    public Optional<String> commit() {
        return Optional.ofNullable(line.commit());
    }

    /** Whether the workspace differed from the commit. */
    public boolean dirty() {
        return line.dirty();
    }

    /** The commit, and whether there were uncommitted changes, as text for people; empty without a commit. */
    public String workspace() {
        return line.workspace();
    }

    /** Empty while the apply runs, and if it was cut off. */
    public Optional<NodeResult> result() {
        return Stream.of(NodeResult.values())
                .filter(result -> result.name().equalsIgnoreCase(line.result()))
                .findFirst();
    }

    /** A short summary, such as {@code changed 2 resources}. */
    public String outcome() {
        return line.outcome();
    }

    /** The number of changed resources, or of planned ones if there is no {@link #result}. */
    public int changes() {
        return line.changes();
    }

    /** Up to 100 of these resources, as {@code module: resource}. */
    public List<String> changed() {
        return line.changed();
    }

    /** The handlers that ran, as {@code module/handler}. */
    public List<String> handlers() {
        return line.handlers();
    }

    /** The name that {@link RunSettings#withApproval} was given. */
    public Optional<String> approver() {
        return Optional.ofNullable(line.approver());
    }

    /** The reason of the approval. */
    public Optional<String> reason() {
        return Optional.ofNullable(line.reason());
    }

    /** All fields of an entry of {@code suil history --json}, except the node. Jackson writes this. */
    @JsonValue
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> RecordJson.fields(line, json));
    }

    @Override
    public String toString() {
        return line.json();
    }
}
