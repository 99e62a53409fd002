package dev.suil.ssh.internal.event;

import dev.suil.Directory;
import dev.suil.data.Origin;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepView;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunResult.FailureCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All events of a run. The API has an interface for those that programs act on, and shows the others as JSON. The names
 * and the order of an event's components are those of its JSON: see {@link EventJson}.
 */
public final class Events {

    private Events() {}

    /** Returns an event without secrets. The rows of a plan are masked when they are made. */
    public static RunEvent masked(RunEvent event, SafeText safe) {
        return event instanceof ResourcePlanned || event instanceof StepsPlanned ? event : safe.all(event);
    }

    /** A part of a node's plan. */
    public interface OfPlan extends RunEvent {
        String node();
    }

    public record RunStarted(Directory directory, boolean dryRun) implements RunEvent.RunStarted {}

    /** The OS was detected on nodes where it was unknown. {@code directory} now includes their phases and modules. */
    public record RunResolved(Directory directory) implements RunEvent {}

    public record PhaseStarted(String phase, List<String> nodes) implements RunEvent {}

    public record PhaseEnded(String phase) implements RunEvent {}

    public record NodeStarted(String node) implements RunEvent {}

    public record StepStarted(String node, Stage step) implements RunEvent {}

    public record StepEnded(String node, Stage step, Duration took) implements RunEvent {}

    public record Notice(Optional<String> node, String message, NoticeCode code) implements RunEvent.Notice {

        public Notice {
            if (code.isWarning() && !message.startsWith(prefix())) {
                message = prefix() + message;
            }
        }

        public Notice(String node, String message, NoticeCode code) {
            this(Optional.of(node), message, code);
        }

        /** A notice about the whole run. */
        public Notice(String message, NoticeCode code) {
            this(Optional.empty(), message, code);
        }

        /** The message without its severity. */
        public String text() {
            return code.isWarning() ? message.substring(prefix().length()) : message;
        }

        private static String prefix() {
            return Messages.text("RunEngine.warning", "");
        }
    }

    /** A module needs no changes: it has no code, or the node already matches it. */
    public record ModuleUnchanged(String node, String module, boolean dataOnly) implements RunEvent {}

    /** The plan does something that cannot be taken back, or makes something stop working. Sent before its changes. */
    public record RiskPlanned(String node, String module, String message) implements OfPlan {}

    /** The host has an object that is no longer declared. Sent before the changes, for those that give access first. */
    public record LeftoverFound(String node, PlannedLeftover leftover) implements OfPlan {}

    /** @param module that of the part of the plan; in brackets for suil's own work */
    public record ResourcePlanned(String node, String module, PlanRow row) implements RunEvent.ResourcePlanned, OfPlan {
        @Override
        public Step step() {
            return StepView.of(row);
        }
    }

    /**
     * A resource would fail, because the node lacks something that its operations need, or is in a state that they
     * cannot change. In that case, nothing is changed on the node.
     *
     * @param place where in the module it is declared
     * @param message the resource and the reason
     */
    public record ResourceFails(String node, @Nullable Origin place, String message) implements RunEvent {}

    /**
     * A handler will run; in a dry run, it would run.
     *
     * @param undecided whether it is needed only if an undecided resource is changed
     */
    public record HandlerPlanned(String node, String module, String handler, boolean undecided) implements OfPlan {}

    /**
     * The steps of the {@link ResourcePlanned} and {@link HandlerPlanned} events since the last event of this kind, in
     * the same order. It is not sent for a plan without steps and leftovers.
     */
    public record StepsPlanned(String node, PlanSummary plan) implements RunEvent {}

    /** Each step of an apply with its outcome. Sent before {@link NodeEnded}, if there were steps. */
    public record StepsEnded(String node, PlanSummary outcomes) implements RunEvent {}

    /**
     * All planned changes for the node have been reported. Sent only in dry runs and when a reviewed plan is applied.
     *
     * @param digests the digests of what the operations do, by resource and by handler. A different digest means a
     *     different operation, even if everything else looks the same
     * @param address the machine that was read, as a saved plan has it
     */
    public record NodePlanned(
            String node,
            Map<String, String> digests,
            @Nullable String address) implements RunEvent {}

    /**
     * A command from the node's phase will run on other nodes; in a dry run, it would run.
     *
     * @param when {@code before} or {@code after} the node is changed
     * @param on the nodes on which it runs
     */
    public record CommandPlanned(String node, String when, List<String> on, String command) implements OfPlan {}

    public record OperationStarted(String node, String module, String resource, String summary)
            implements RunEvent.OperationStarted {}

    /**
     * The host has received a part of a file above 1 MiB. Sent at most once a second, and when the file is complete.
     *
     * @param sent the bytes that have arrived
     * @param total the size of the file in bytes
     */
    public record TransferProgressed(String node, String module, String resource, String summary, long sent, long total)
            implements RunEvent {}

    public record OperationEnded(
            String node, String module, String resource, String summary, int status, String output, Duration took)
            implements RunEvent.OperationEnded {}

    /**
     * A command run by {@code SuilRun.exec} ended.
     *
     * @param status the exit status; -2 if it timed out
     * @param output the last part of its output, without secrets
     */
    public record CommandEnded(String node, int status, String output, Duration took) implements RunEvent {}

    /** @param message null if nothing failed, like the hint, the code and the cause */
    public record NodeEnded(
            String node,
            NodeResult result,
            int changes,
            @Nullable String message,
            @Nullable String hint,
            Duration took,
            @Nullable FailureCode code,
            @Nullable Throwable cause)
            implements RunEvent.NodeEnded {

        @Override
        public Optional<RunResult.Failure> failure() {
            return Optional.ofNullable(message)
                    .map(text -> new EndedRun.Failed(
                            text,
                            Optional.ofNullable(hint),
                            Objects.requireNonNullElse(code, FailureCode.OTHER),
                            Optional.ofNullable(cause)));
        }
    }

    public record RunEnded(RunResult result, Optional<Path> record, Duration took) implements RunEvent.RunEnded {}

    /** The stages that each node goes through, in order. */
    public enum Stage {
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
}
