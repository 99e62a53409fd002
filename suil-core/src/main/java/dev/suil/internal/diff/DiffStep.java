package dev.suil.internal.diff;

import dev.suil.internal.plan.show.FieldRows;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.Way;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step.Kind;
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
        FoundDifference difference,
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
            FoundDifference difference,
            StepSummary summary,
            Function<ChangeRow, ChangeSummary> meaning,
            List<StepSummary> handlers,
            Notes notes) {
        List<String> risks = new ArrayList<>(summary.risks());
        risks.addAll(notes.possibleRisks());
        handlers.forEach(handler -> risks.addAll(handler.risks()));
        if (summary.access().stream()
                .filter(one -> one.condition() != AccessChange.Condition.HOST || summary.kind() == Kind.REMOVE)
                .anyMatch(
                        one -> one.effect() == Effect.ENDS && one.way() != Way.PORT && one.way() != Way.OTHER_PORTS)) {
            risks.add(Messages.text("ResourceComparison.access"));
        }
        List<String> names = handlers.stream()
                .map(one -> one.module().equals(summary.module()) ? one.name() : one.module() + "/" + one.name())
                .toList();
        return new DiffStep(
                difference.withEffects(names, risks),
                summary,
                difference.details().stream()
                        .map(one -> one.with(meaning.apply(one)))
                        .toList(),
                handlers.stream()
                        .map(one -> one.with(summary.certainty(), summary.after()))
                        .toList(),
                notes,
                Scope.OWN,
                true);
    }

    DiffStep with(FoundDifference other, StepSummary itsSummary) {
        return new DiffStep(other, itsSummary, changes, handlers, notes, scope, listed);
    }

    DiffStep in(Scope other, List<StepSummary> itsHandlers) {
        return new DiffStep(difference, summary, changes, itsHandlers, notes, other, listed);
    }

    DiffStep unlisted() {
        return new DiffStep(difference, summary, changes, handlers, notes, scope, false);
    }

    /** Returns it as its readers may see it: no name, value or line has an unencrypted password. */
    DiffStep shown() {
        String name = FieldRows.name(summary.name());
        UnaryOperator<String> renamed = text -> text.replace(summary.name(), name);
        List<ChangeRow> rows = changes.stream().map(FieldRows::masked).toList();
        StepSummary named = summary.masked(renamed).named(renamed.apply(summary.resource()), summary.path());
        return new DiffStep(
                difference
                        .renamed(renamed)
                        .withDetails(rows.stream()
                                .map(one -> one.withOnly(one.diff()))
                                .toList()),
                named.withDangers(named.access().stream().map(FieldRows::masked).toList(), named.risks()),
                rows,
                handlers,
                new Notes(
                        notes.title,
                        notes.remarks.stream().map(renamed).toList(),
                        notes.possibleRisks.stream().map(renamed).toList(),
                        notes.needsPruning,
                        notes.caveats),
                scope,
                listed);
    }

    /** Changes all its texts, for example to mask a password where no name gives it away. */
    DiffStep masked(UnaryOperator<String> mask) {
        List<ChangeRow> masked = changes.stream().map(one -> one.masked(mask)).toList();
        List<ChangeRow> details =
                masked.stream().map(one -> one.withOnly(one.diff())).toList();
        return new DiffStep(
                difference.withDetails(details), summary.masked(mask), masked, handlers, notes, scope, listed);
    }
}
