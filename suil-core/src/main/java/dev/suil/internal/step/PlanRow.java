package dev.suil.internal.step;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A step with all that a reader may see of it. Plans, events, records, diffs and the API only show these rows.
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

    /** As in the event {@code resource_planned}. */
    public Map<String, @Nullable Object> toJava() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("resource", step.resource());
        if (title != null) {
            json.put("title", title);
        }
        json.put("place", place);
        json.put("changes", changes.stream().map(ChangeRow::toJava).toList());
        json.put("operations", operations);
        json.put("undecided", undecided());
        return json;
    }

    public boolean undecided() {
        return step.certainty() != StepSummary.Certainty.CERTAIN;
    }

    /** A step without values, such as a handler. */
    public static PlanRow of(StepSummary step) {
        return new PlanRow(step, List.of(), null, null, List.of());
    }
}
