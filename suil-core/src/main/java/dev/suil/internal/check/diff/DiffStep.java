package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepFacts;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.StepInfo.Effect;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.resource.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A difference with what it does on a host that has the old revision.
 *
 * @param facts their changes describe the details of the difference
 * @param handlers those that run because of it, in order
 * @param possibleRisks the risks that depend on what else the host has
 * @param needsPruning whether it happens only in a run that prunes
 * @param caveats sentences that a report shows once, for all steps
 * @param listed false if only reports have it
 */
public record DiffStep(
        Difference difference,
        StepFacts facts,
        List<StepFacts> handlers,
        List<String> remarks,
        List<String> possibleRisks,
        @Nullable String title,
        boolean needsPruning,
        Set<String> caveats,
        Scope scope,
        boolean listed) {

    /** The larger change that a step is a part of. */
    public enum Scope {
        OWN,
        /** A new node inherits it. */
        NEW_NODE,
        NEW_MODULE,
        DROPPED_MODULE
    }

    /** A step that is about no resource. */
    static DiffStep of(Difference difference, StepFacts facts) {
        return new DiffStep(difference, facts, List.of(), List.of(), List.of(), null, false, Set.of(), Scope.OWN, true);
    }

    /** @param handlers the names of those that it notifies */
    static DiffStep of(
            Difference difference,
            StepFacts facts,
            List<String> handlers,
            List<String> remarks,
            List<String> possibleRisks,
            @Nullable String title) {
        List<String> risks = new ArrayList<>(facts.risks());
        risks.addAll(possibleRisks);
        if (facts.access().stream()
                .filter(one -> one.condition() != AccessChange.Condition.HOST || facts.kind() == Kind.REMOVE)
                .anyMatch(one -> one.effect() == Effect.ENDS
                        && one.way() != Access.Way.PORT
                        && one.way() != Access.Way.OTHER_PORTS)) {
            risks.add(Messages.text("ResourceComparison.access"));
        }
        return new DiffStep(
                DifferenceCopies.withEffects(difference, handlers, risks),
                facts,
                handlers.stream()
                        .map(name -> StepFacts.handler(facts.module(), name).with(facts.certainty(), facts.after()))
                        .toList(),
                remarks,
                possibleRisks,
                title,
                false,
                Set.of(),
                Scope.OWN,
                true);
    }

    DiffStep with(Difference other) {
        return new DiffStep(
                other, facts, handlers, remarks, possibleRisks, title, needsPruning, caveats, scope, listed);
    }

    DiffStep with(StepFacts other) {
        return new DiffStep(
                difference, other, handlers, remarks, possibleRisks, title, needsPruning, caveats, scope, listed);
    }

    DiffStep in(Scope other) {
        return new DiffStep(
                difference, facts, handlers, remarks, possibleRisks, title, needsPruning, caveats, other, listed);
    }

    DiffStep withHandlers(List<StepFacts> others) {
        return new DiffStep(
                difference, facts, others, remarks, possibleRisks, title, needsPruning, caveats, scope, listed);
    }

    DiffStep withRemark(String remark) {
        return new DiffStep(
                difference,
                facts,
                handlers,
                List.of(remark),
                possibleRisks,
                title,
                needsPruning,
                caveats,
                scope,
                listed);
    }

    DiffStep ifPruned(boolean only, Set<String> unless) {
        return new DiffStep(difference, facts, handlers, remarks, possibleRisks, title, only, unless, scope, listed);
    }

    DiffStep unlisted() {
        return new DiffStep(
                difference, facts, handlers, remarks, possibleRisks, title, needsPruning, caveats, scope, false);
    }
}
