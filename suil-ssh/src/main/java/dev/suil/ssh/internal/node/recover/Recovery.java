package dev.suil.ssh.internal.node.recover;

import dev.suil.internal.state.prune.ChangeStatus;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.PlannedHandler;
import dev.suil.ssh.internal.node.NodeFailure;
import dev.suil.ssh.internal.node.NodeSession;
import dev.suil.ssh.internal.node.apply.ApplyFailure;
import dev.suil.ssh.internal.node.apply.ApplyResult;
import dev.suil.ssh.internal.node.apply.HandlerUnits;
import dev.suil.ssh.internal.node.apply.OperationRunner;
import dev.suil.ssh.internal.node.journal.Journal;
import dev.suil.ssh.internal.node.once.NodeSteps;
import dev.suil.ssh.internal.node.plan.CheckedPlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Brings a host to a state that works, after its apply has stopped. It goes back on what a service has rejected, runs
 * the handlers of the changes that stay, and has the host undo everything if the next run could not log in.
 */
public final class Recovery {
    private final NodeSession session;
    private final CheckedPlan plan;
    private final NodeSteps steps;
    private final OperationRunner runner;

    public Recovery(NodeSession session, CheckedPlan plan, NodeSteps steps, OperationRunner runner) {
        this.session = session;
        this.plan = plan;
        this.steps = steps;
        this.runner = runner;
    }

    /** Returns the result with what was done about its failure. A successful apply is only confirmed. */
    public ApplyResult recover(ApplyResult applied) {
        @Nullable ApplyFailure stopped = applied.failure();
        @Nullable NodeFailure failure = stopped == null ? null : repair(stopped, applied);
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
        return failure == null ? applied : applied.failed(failure, applied.remaining());
    }

    private NodeFailure repair(ApplyFailure stopped, ApplyResult applied) {
        HandlerUnits units = new HandlerUnits(applied.desired());
        Journal journal = runner.journal();
        Blame blame = new Blame(journal, units, plan.found().node(), steps.open());
        GoingBack goingBack =
                new GoingBack(session, plan, runner, blame, plan.ledgerChanges(applied.declared(), applied.desired()));
        NodeFailure failure = stopped.cause();
        if (stopped.failedBefore() && !journal.done().isEmpty()) {
            failure = failure.and(new NodeFailure(Messages.text("Recovery.failedBefore"), failure.hint()));
        }
        Set<String> halted =
                plan.found().deployment().goesBack() ? goingBack.successors().keySet() : Set.of();
        failure = goingBack.after(stopped).stream().reduce(failure, NodeFailure::and);
        @Nullable ModulePlan module = stopped.unfinished();
        if (module == null) {
            return failure;
        }
        int before = journal.handlers().size();
        // Each handler waits for the one before, because going back can make it unnecessary.
        for (PlannedHandler handler : module.due(journal.done())) {
            try {
                Optional<NodeFailure> next = blame.isStillDue(handler)
                                && units.units(handler.handler()).noneMatch(unit -> halted.contains(unit + ".service"))
                        ? runner.run(module, handler, units)
                        : Optional.empty();
                if (next.isPresent()) {
                    List<NodeFailure> done = goingBack.after(ApplyFailure.ofHandler(next.get(), handler, module));
                    failure =
                            done.isEmpty() ? failure : done.stream().reduce(failure.and(next.get()), NodeFailure::and);
                }
            } catch (NodeFailure lost) {
                return failure.and(lost);
            }
        }
        String ran = journal.handlers().stream()
                .skip(before)
                .filter(run -> run.status() == ChangeStatus.DONE)
                .map(run -> run.handler().handler().name())
                .collect(Collectors.joining(", "));
        return ran.isEmpty()
                ? failure
                : failure.and(new NodeFailure(Messages.text("Recovery.handlersRan", ran), failure.hint()));
    }
}
