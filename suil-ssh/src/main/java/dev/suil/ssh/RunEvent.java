package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Directory;
import dev.suil.data.Origin;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.NodeInfo;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.node.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event that a run reports. Events contain no secrets: they are replaced by digests and removed from output.
 *
 * <p>The first event is {@link RunStarted}, the last is {@link RunEnded}. A run has no events if its data is invalid
 * from the start. Later versions may add new events, so a {@code switch} needs a {@code default}.
 */
public sealed interface RunEvent {

    /** The event as {@link ProgressJson} writes it, in plain maps and lists. Jackson writes this. */
    @JsonValue
    default Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> ProgressJson.fields(this, json));
    }

    /** The run has started. If any node in {@code directory} still has an unknown OS, a {@link RunResolved} follows. */
    record RunStarted(Directory directory, boolean dryRun) implements RunEvent {}

    /** The OS was detected on nodes where it was unknown. {@code directory} now includes their phases and modules. */
    record RunResolved(Directory directory) implements RunEvent {}

    record PhaseStarted(String phase, List<String> nodes) implements RunEvent {}

    record PhaseEnded(String phase) implements RunEvent {}

    record NodeStarted(String node) implements RunEvent {}

    record StepStarted(String node, Step step) implements RunEvent {}

    record StepEnded(String node, Step step, Duration took) implements RunEvent {}

    /** A message for the user that is not a failure. That of a warning starts with {@code warning:}. */
    record Notice(@Nullable String node, String message, NoticeCode code) implements RunEvent {

        public Notice {
            code = Objects.requireNonNullElse(code, NoticeCode.OTHER);
            if (code.severity() == NoticeCode.Severity.WARNING && !message.startsWith(prefix())) {
                message = prefix() + message;
            }
        }

        /** A notice without a code of its own. It is a warning if its message says so. */
        public Notice(@Nullable String node, String message) {
            this(node, message, message.startsWith(prefix()) ? NoticeCode.WORKSPACE : NoticeCode.OTHER);
        }

        public NoticeCode.Severity severity() {
            return code.severity();
        }

        /** The message without its severity. */
        String text() {
            return severity() == NoticeCode.Severity.WARNING ? message.substring(prefix().length()) : message;
        }

        private static String prefix() {
            return Messages.text("RunEngine.warning", "");
        }
    }

    /** A module needs no changes: it has no code, or the node already matches it. */
    record ModuleUnchanged(String node, String module, boolean dataOnly) implements RunEvent {}

    /** The plan does something that cannot be taken back, or makes something stop working. Sent before its changes. */
    record RiskPlanned(String node, String module, String message) implements RunEvent {}

    /** The host has an object that is no longer declared. Sent before the changes, for those that give access first. */
    record LeftoverFound(String node, PlannedLeftover leftover) implements RunEvent {}

    /**
     * A resource differs and will be changed; in a dry run, it would be changed.
     *
     * @param place where in the module it is declared
     * @param operations what is done, in order
     * @param undecided whether the need for a change depends on the outcome of earlier operations. For example, a
     *     package may install a file that must be absent, or start a service that must run
     * @param title the title of its item; null if it has none
     */
    record ResourcePlanned(
            String node,
            String module,
            ResourceId resource,
            @Nullable Origin place,
            List<ShownChange> changes,
            List<String> operations,
            boolean undecided,
            @Nullable String title)
            implements RunEvent {}

    /**
     * A resource would fail, because the node lacks something that its operations need, or is in a state that they
     * cannot change. In that case, nothing is changed on the node.
     *
     * @param place where in the module it is declared
     * @param message the resource and the reason
     */
    record ResourceFails(String node, @Nullable Origin place, String message) implements RunEvent {}

    /**
     * A handler will run; in a dry run, it would run.
     *
     * @param undecided whether it is needed only if an undecided resource is changed
     */
    record HandlerPlanned(String node, String module, String handler, boolean undecided) implements RunEvent {}

    /**
     * The steps of the {@link ResourcePlanned} and {@link HandlerPlanned} events since the last event of this kind, in
     * the same order. It is not sent for a plan without steps and leftovers.
     */
    record StepsPlanned(String node, NodeInfo plan) implements RunEvent {}

    /**
     * Each step of an apply with its outcome. Sent before {@link NodeEnded}, if there were steps.
     */
    record StepsEnded(String node, NodeInfo outcomes) implements RunEvent {}

    /**
     * All planned changes for the node have been reported. Sent only in dry runs and when a reviewed plan is applied.
     *
     * @param digests the digests of what the operations do, by resource and by handler. A different digest means a
     *     different operation, even if everything else looks the same
     * @param address the machine that was read, as in {@link PlannedNode#address}
     */
    record NodePlanned(
            String node,
            Map<String, String> digests,
            @Nullable String address) implements RunEvent {}

    /**
     * A command from the node's phase will run on other nodes; in a dry run, it would run.
     *
     * @param when {@code before} or {@code after} the node is changed
     * @param on the nodes on which it runs
     */
    record CommandPlanned(String node, String when, List<String> on, String command) implements RunEvent {}

    record OperationStarted(String node, String module, String resource, String summary) implements RunEvent {}

    /**
     * The host has received a part of a file above 1 MiB. Sent at most once a second, and when the file is complete.
     *
     * @param sent the bytes that have arrived
     * @param total the size of the file in bytes
     */
    record TransferProgressed(String node, String module, String resource, String summary, long sent, long total)
            implements RunEvent {}

    /**
     * An operation ended.
     *
     * @param status the exit status; -1 if the connection was lost and the outcome is unknown; -2 if it timed out
     * @param output the last part of its output, without secrets
     */
    record OperationEnded(
            String node, String module, String resource, String summary, int status, String output, Duration took)
            implements RunEvent {

        /** The line of the output that names the cause of a failure; empty if there is no output. */
        public Optional<String> reason() {
            return Reason.in(output);
        }
    }

    /**
     * A command run by {@link SuilRun#exec} ended.
     *
     * @param status the exit status; -2 if it timed out
     * @param output the last part of its output, without secrets
     */
    record CommandEnded(String node, int status, String output, Duration took) implements RunEvent {}

    /**
     * The run finished on a node.
     *
     * @param message what failed; null if nothing failed
     * @param hint what the user can do about it
     * @param code the kind of the failure; null if nothing failed
     */
    record NodeEnded(
            String node,
            NodeResult result,
            int changes,
            @Nullable String message,
            @Nullable String hint,
            Duration took,
            @Nullable FailureCode code)
            implements RunEvent {}

    /**
     * The run ended, with a result or with an exception.
     *
     * @param record the folder that holds its record; null if it is not recorded, as with a dry run
     */
    record RunEnded(RunResult result, @Nullable Path record, Duration took) implements RunEvent {}

    /** The steps that each node goes through, in order. */
    enum Step {
        CONNECT,
        /** Copies a NixOS system, before the first phase. */
        COPY,
        PROBE,
        CONFIGS,
        FACTS,
        QUEUE,
        APPLY,
        FACTS_AGAIN,
        CHECK,
        RECORD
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

    /**
     * A difference between the node and its configuration, without secrets.
     *
     * @param what the attribute that differs, such as {@code mode} or {@code content}
     * @param from the value on the node; null if there is none or it is secret
     * @param to the configured value; null if there is none or it is secret
     * @param diff a unified diff without its two header lines; null if there is none
     * @param secret whether a secret is involved, so that neither value is shown
     * @param preview more for a reader, if there is no diff: a sentence, or declared lines after a line {@code @@}, with
     *     secrets masked. A saved plan binds it only for a secret
     */
    record ShownChange(
            String what,
            @Nullable String from,
            @Nullable String to,
            @Nullable String diff,
            boolean secret,
            @Nullable String preview) {

        /** A change without a preview. */
        public ShownChange(
                String what, @Nullable String from, @Nullable String to, @Nullable String diff, boolean secret) {
            this(what, from, to, diff, secret, null);
        }
    }
}
