package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.StepInfo.Effect;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.resource.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A difference with what it does on a host that has the old revision.
 *
 * @param changes the details of the difference, as a report shows them
 * @param handlers those that run because of it, in order
 * @param listed false if only reports have it
 */
public record DiffStep(
        Difference difference,
        StepSummary summary,
        List<ChangeRow> changes,
        List<StepSummary> handlers,
        Notes notes,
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

    /**
     * @param possibleRisks the risks that depend on what else the host has
     * @param needsPruning whether it happens only in a run that prunes
     * @param caveats sentences that a report shows once, for all steps
     */
    public record Notes(
            @Nullable String title,
            List<String> remarks,
            List<String> possibleRisks,
            boolean needsPruning,
            Set<String> caveats) {

        public static Notes of(String... remarks) {
            return new Notes(null, List.of(remarks), List.of(), false, Set.of());
        }
    }

    /** The difference gets the handlers and all risks of the step. */
    static DiffStep of(
            Difference difference,
            StepSummary summary,
            Function<Difference.Detail, ChangeSummary> meaning,
            List<StepSummary> handlers,
            Notes notes) {
        List<String> risks = new ArrayList<>(summary.risks());
        risks.addAll(notes.possibleRisks());
        handlers.forEach(handler -> risks.addAll(handler.risks()));
        if (summary.access().stream()
                .filter(one -> one.condition() != AccessChange.Condition.HOST || summary.kind() == Kind.REMOVE)
                .anyMatch(one -> one.effect() == Effect.ENDS
                        && one.way() != Access.Way.PORT
                        && one.way() != Access.Way.OTHER_PORTS)) {
            risks.add(Messages.text("ResourceComparison.access"));
        }
        List<String> names = handlers.stream()
                .map(one -> one.module().equals(summary.module()) ? one.name() : one.module() + "/" + one.name())
                .toList();
        return new DiffStep(
                DifferenceCopies.withEffects(difference, names, risks),
                summary,
                difference.details().stream()
                        .map(one -> ChangeRow.of(one.what(), one.from(), one.to(), one.diff(), meaning.apply(one)))
                        .toList(),
                handlers.stream()
                        .map(one -> one.with(summary.certainty(), summary.after()))
                        .toList(),
                notes,
                Scope.OWN,
                true);
    }

    DiffStep with(Difference other, StepSummary itsSummary) {
        return new DiffStep(other, itsSummary, changes, handlers, notes, scope, listed);
    }

    DiffStep in(Scope other, List<StepSummary> itsHandlers) {
        return new DiffStep(difference, summary, changes, itsHandlers, notes, other, listed);
    }

    DiffStep unlisted() {
        return new DiffStep(difference, summary, changes, handlers, notes, scope, false);
    }

    /** Changes all its texts, for example to mask a password where no name gives it away. */
    DiffStep masked(UnaryOperator<String> mask) {
        List<ChangeRow> masked = changes.stream().map(one -> one.masked(mask)).toList();
        List<Difference.Detail> details = masked.stream()
                .map(one -> new Difference.Detail(one.what(), one.from(), one.to(), one.diff()))
                .toList();
        return new DiffStep(
                DifferenceCopies.withDetails(difference, details),
                summary.masked(mask),
                masked,
                handlers,
                notes,
                scope,
                listed);
    }
}
