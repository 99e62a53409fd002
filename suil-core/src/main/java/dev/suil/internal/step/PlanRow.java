package dev.suil.internal.step;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step with all that a report shows of it.
 *
 * @param place where it is declared; null if that is not known
 * @param operations the summaries of its operations
 */
public record PlanRow(
        StepSummary step,
        List<ChangeRow> changes,
        @Nullable String place,
        @Nullable String title,
        List<String> operations) {

    /** A step without values, such as a handler. */
    public static PlanRow of(StepSummary step) {
        return new PlanRow(step, List.of(), null, null, List.of());
    }
}
