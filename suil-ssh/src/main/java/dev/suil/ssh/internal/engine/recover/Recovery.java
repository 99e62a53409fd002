package dev.suil.ssh.internal.engine.recover;

import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.apply.ApplyFailure;
import dev.suil.ssh.internal.engine.apply.ApplyResult;
import dev.suil.ssh.internal.engine.apply.HandlerUnits;
import dev.suil.ssh.internal.engine.apply.OperationRunner;
import dev.suil.ssh.internal.engine.apply.ServiceWatch;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.once.NodeSteps;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings a host to a state that works, after its apply has stopped. It rolls back what a service has rejected, runs
 * the handlers of the changes that stay, and has the host undo everything if the next run could not log in.
 */
public record Recovery(NodeSession session, CheckedPlan plan, NodeSteps steps, OperationRunner runner) {

    /** Returns the result with what was done about its failure. A successful apply is only confirmed. */
    public ApplyResult recover(ApplyResult applied) {
        @Nullable ApplyFailure stopped = applied.failure();
        @Nullable
        Repair repair = stopped == null
                ? null
                : new Repair(
                        new ServiceWatch(session, plan, runner, new HandlerUnits(applied.desired())),
                        steps,
                        applied,
                        stopped);
        @Nullable NodeFailure failure = repair == null ? null : repair.run();
        try {
            // The cause of a failure could lock out the next run too.
            runner.confirmation().confirm(runner.channel());
        } catch (NodeFailure next) {
            // The check finds differences if the host has already undone the changes.
            boolean explained = runner.confirmation().isUndoneAlone()
                    && !applied.remaining().isEmpty();
            return failure == null || explained
                    ? applied.failed(next, List.of())
                    : applied.failed(failure.and(next), applied.remaining());
        }
        return repair == null || failure == null
                ? applied
                : applied.failed(repair.withWhatStays(failure), applied.remaining());
    }
}
