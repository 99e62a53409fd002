package dev.suil.internal.diff;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ChangeSummary.Trait;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.plan.Step.Kind;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The steps of the differences that are about no resource. */
final class OtherSteps {

    private static final String HANDLER = "handler ";

    private OtherSteps() {}

    /** For the node itself, its connection or the phases. */
    static DiffStep ofNode(
            FoundDifference difference, Function<ChangeRow, ChangeSummary> meaning, DiffStep.Notes notes) {
        StepSummary summary = summary(difference, difference.subject(), "", StepRole.NODE);
        return DiffStep.of(difference, summary, meaning, List.of(), notes);
    }

    /** For a module as a whole, the order of its items, or the definition of a handler. */
    static DiffStep ofModule(ComparedModule module, FoundDifference difference) {
        String subject = difference.subject();
        if (subject.equals("module " + module.name())) {
            return ofWholeModule(difference, module.isReady() && module.traces().usesOtherQuestions());
        }
        StepSummary summary = subject.startsWith(HANDLER)
                ? StepSummary.of(
                        module.name(), "handler", subject.substring(HANDLER.length()), Kind.NONE, StepRole.COMMAND)
                : StepSummary.of(module.name(), "order", "of " + module.name(), Kind.NONE, StepRole.OTHER);
        return DiffStep.of(
                difference,
                summary,
                DetailSummaries.of(summary, Map.of(), Map.of(), false),
                List.of(),
                DiffStep.Notes.of());
    }

    /** @param onlyAsks whether a ready module asks its host other questions. They are among its checks */
    static DiffStep ofWholeModule(FoundDifference difference, boolean onlyAsks) {
        StepSummary summary =
                summary(difference, "module", difference.module(), onlyAsks ? StepRole.CHECK : StepRole.MODULE);
        return DiffStep.of(
                difference,
                summary,
                any -> ChangeSummary.PLAIN.with(Trait.METHOD, onlyAsks),
                List.of(),
                DiffStep.Notes.of());
    }

    private static StepSummary summary(FoundDifference difference, String type, String name, StepRole role) {
        return StepSummary.of(difference.module(), type, name, difference.kind().ofStep(), role)
                .with(difference.doubt() == null ? Certainty.CERTAIN : Certainty.UNDECIDED, null);
    }
}
