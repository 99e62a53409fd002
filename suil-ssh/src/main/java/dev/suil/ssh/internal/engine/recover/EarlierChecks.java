package dev.suil.ssh.internal.engine.recover;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.prune.Removing;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.apply.ApplyFailure;
import dev.suil.ssh.internal.engine.apply.OperationRunner;
import dev.suil.ssh.internal.engine.consent.Assertions;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * After a failed step, repeats the checks of a module that held before the apply. The others may need the changes that
 * were not made.
 */
record EarlierChecks(
        NodeSession session, CheckedPlan plan, OperationRunner runner, DeclaredNode declared, ApplyFailure stopped) {

    /** Returns why the first of them does not hold now. */
    Optional<NodeFailure> failure(Desired module) throws TransportException, NodeFailure {
        for (Desired.Item item : module.resources()) {
            if (heldBefore(item) && !stopped.resources().contains(item.id())) {
                Facts now = session.reader().again(item.declared().resource().reads(), runner.channel());
                try {
                    for (Operation waiting : item.applied().plan(now, false).operations()) {
                        runner.check(module.module(), item.declared(), waiting);
                    }
                } catch (NodeFailure e) {
                    return Optional.of(e);
                }
            }
        }
        return stopped.checked().isEmpty() ? failedAssertion(module.module()) : Optional.empty();
    }

    private boolean heldBefore(Desired.Item item) {
        Facts before = plan.planned().facts();
        return !item.declared().optional()
                && !Remarks.isRemark(item)
                && !Removing.is(item)
                && item.applied().footprint().claims().isEmpty()
                && item.applied().reads().stream().allMatch(before::has)
                && item.applied().plan(before, false).operations().isEmpty();
    }

    private Optional<NodeFailure> failedAssertion(String module) throws TransportException, NodeFailure {
        Set<String> held = plan.assertions().heldBefore(module);
        for (int tries = 1; !held.isEmpty(); tries++) {
            List<Desired> own = plan.found().modules().declareAgain(declared).desired().stream()
                    .filter(one -> one.module().equals(module))
                    .toList();
            Set<Fact<?, ?>> questions = new LinkedHashSet<>();
            own.forEach(one -> one.resources().stream()
                    .filter(Remarks::isRemark)
                    .forEach(item -> questions.addAll(item.declared().resource().reads())));
            Optional<Remarks.Verdict> failing =
                    Remarks.verdicts(own, session.reader().again(questions, runner.channel())).stream()
                            .filter(verdict -> held.contains(verdict.key())
                                    && !verdict.obstacles().isEmpty())
                            .findFirst();
            if (failing.isEmpty() || tries == Assertions.TRIES || !Interruption.pause()) {
                return failing.map(verdict -> new NodeFailure(
                        FailureCode.CHECK_FAILED,
                        Assertions.text(verdict),
                        stopped.cause().hint()));
            }
        }
        return Optional.empty();
    }
}
