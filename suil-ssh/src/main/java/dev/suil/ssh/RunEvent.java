package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Directory;
import dev.suil.internal.json.JsonTrees;
import dev.suil.plan.Step;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.event.EventJson;
import dev.suil.ssh.internal.event.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event that a run reports. Events contain no secrets: they are replaced by digests and removed from output.
 *
 * <p>The first event is {@link RunStarted}, the last is {@link RunEnded}. A run has no events if its data is invalid
 * from the start. The events without an interface of their own, such as {@code phase_started}, have their values in
 * {@link #toJava}. Only suil implements these interfaces. Later versions may add events and methods.
 */
public interface RunEvent {

    /** Its name in JSON, such as {@code node_started}. */
    default String name() {
        return getClass().getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    /** The event as a line of {@code apply --json}, in plain maps and lists. Jackson writes this. */
    @JsonValue
    default Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> EventJson.fields(this, json));
    }

    /** The run has started. If a node still has an unknown OS, the event {@code run_resolved} follows. */
    interface RunStarted extends RunEvent {
        Directory directory();

        boolean dryRun();
    }

    /** A message for the user that is not a failure. */
    interface Notice extends RunEvent {
        /** Empty if it is about the whole run. */
        Optional<String> node();

        /** That of a warning starts with {@code warning:}. */
        String message();

        NoticeCode code();
    }

    /** A resource differs and will be changed; in a dry run, it would be changed. */
    interface ResourcePlanned extends RunEvent {
        String node();

        String module();

        default ResourceId resource() {
            return step().id();
        }

        Step step();
    }

    interface OperationStarted extends RunEvent {
        String node();

        String module();

        /** Such as {@code file /etc/motd} or {@code handler reload nginx}. */
        String resource();

        /** What it does, in a few words. */
        String summary();
    }

    /** An operation has ended. Its first four values are those of its {@link OperationStarted}. */
    interface OperationEnded extends RunEvent {
        String node();

        String module();

        String resource();

        String summary();

        /** The exit status; -1 if the connection was lost and the outcome is unknown; -2 if it timed out. */
        int status();

        /** The last part of its output, without secrets. */
        String output();

        Duration took();

        /** The line of the output that names the cause of a failure; empty if there is no output. */
        default Optional<String> reason() {
            return Reason.in(output());
        }
    }

    /** The run has finished on a node. */
    interface NodeEnded extends RunEvent {
        String node();

        NodeResult result();

        /** How many resources were changed, or would be. */
        int changes();

        /** Empty if nothing failed. */
        Optional<RunResult.Failure> failure();

        Duration took();
    }

    /** The run has ended, with a result or with an exception. */
    interface RunEnded extends RunEvent {
        RunResult result();

        /** The folder that holds its record; empty if it is not recorded, as with a dry run. */
        Optional<Path> record();

        Duration took();
    }

    /** The result for a node. */
    enum NodeResult {
        /** Nothing had to be changed. Successful runs that are not an apply also have this result. */
        UNCHANGED,
        CHANGED,
        /** A dry run found differences. */
        WOULD_CHANGE,
        FAILED,
        /** The run stopped before it started this node. */
        NOT_REACHED,
        /** The run was interrupted while it was working on this node. */
        INTERRUPTED
    }
}
