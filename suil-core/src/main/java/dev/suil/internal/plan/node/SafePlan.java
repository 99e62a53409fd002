package dev.suil.internal.plan.node;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedChange;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.problem.Problem;
import dev.suil.resource.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Takes the secrets out of a plan that goes to a program. Only the inputs of the operations keep them.
 *
 * @param hadSecret the resources that had a secret when they were last applied
 */
record SafePlan(String node, Redactor redactor, Set<String> hadSecret) {

    NodeWork of(NodeWork plan, Disclosures files) {
        return new NodeWork(
                PlanEdits.each(plan, resource -> of(resource, files)),
                plan.forgotten(),
                plan.problems().stream().map(this::of).toList(),
                plan.warnings().stream().map(this::of).toList(),
                plan.leftovers(),
                plan.notes().stream().map(redactor::redact).toList());
    }

    Problem of(Problem problem) {
        String hint = problem.hint();
        return problem.withMessage(redactor.redact(problem.message()))
                .withNodes(problem.cause().isPresent() ? node : problem.node(), problem.others())
                .withHint(hint == null ? null : redactor.redact(hint))
                .withCause(OwnCode.masked(problem.cause().orElse(null), redactor::redact));
    }

    private PlannedResource of(PlannedResource resource, Disclosures files) {
        boolean had = hadSecret.contains(resource.id().toString());
        List<StepChange> changes = new ArrayList<>();
        for (StepChange change : files.changes(resource)) {
            PlannedChange safe = of(new PlannedChange(change.view(), change.secret()), had);
            changes.add(StepChange.of(safe.change()).withSecret(safe.secret()).with(change.disclosure()));
        }
        return Step.of(resource).withChanges(changes).view();
    }

    /** The host may show a secret in a change that has none of its own, such as a line next to a password. */
    private PlannedChange of(PlannedChange planned, boolean had) {
        if (planned.change() instanceof WholeContent content) {
            return planned.secret() || had || showsSecret(content)
                    ? new PlannedChange(new WholeContent(content.what(), null, new byte[0]), true)
                    : planned;
        }
        return planned.secret() || hasSecret(planned.change().toString())
                ? new PlannedChange(new Change.Attribute(planned.change().what(), null, null), true)
                : planned;
    }

    private boolean showsSecret(WholeContent content) {
        return !redactor.isEmpty() && hasSecret(ContentDiff.whole(content));
    }

    private boolean hasSecret(String text) {
        return !redactor.redact(text).equals(text);
    }
}
