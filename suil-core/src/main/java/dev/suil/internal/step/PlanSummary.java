package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a node's plan, or of what became of it.
 *
 * @param risks those that belong to no step
 * @param noted the names of the leftovers that stay, and that an earlier apply has listed
 * @param group null in an event
 * @param failure null unless an operation has failed
 * @param folders its copied folders; null for none. No JSON has them, so only the report of a running plan folds them
 * @param rows its steps with their values; null in a stored form, which has the values elsewhere
 */
public record PlanSummary(
        List<StepSummary> steps,
        List<String> risks,
        List<String> noted,
        @Nullable NodeGroup group,
        @Nullable Failed failure,

        @JsonIgnore @Nullable List<FolderSummary> folders,
        @JsonIgnore @Nullable List<PlanRow> rows) {

    public static final PlanSummary NONE = of(List.of()).stored(null);

    /**
     * The first line of a failure, in parts.
     *
     * @param place the resource, with its title and where it is declared; null for a handler
     */
    public record Failed(String reason, @Nullable String place) {}

    public PlanSummary {
        steps = List.copyOf(steps);
        risks = List.copyOf(risks);
        noted = List.copyOf(noted);
    }

    public static PlanSummary of(List<PlanRow> rows) {
        return new PlanSummary(List.of(), List.of(), List.of(), null, null, null, null).with(rows);
    }

    /** Returns a copy that has the steps of {@code others}. */
    public PlanSummary with(List<PlanRow> others) {
        return new PlanSummary(
                others.stream().map(PlanRow::step).toList(),
                risks,
                noted,
                group,
                failure,
                folders,
                List.copyOf(others));
    }

    /** Empty for a stored form. */
    public List<PlanRow> shownRows() {
        return rows == null ? List.of() : rows;
    }

    public List<FolderSummary> copiedFolders() {
        return folders == null ? List.of() : folders;
    }

    /** Adds the steps that an apply has found later. */
    public PlanSummary and(PlanSummary later) {
        return with(
                Stream.concat(shownRows().stream(), later.shownRows().stream()).toList());
    }

    /** As files have it. */
    public PlanSummary stored(@Nullable NodeGroup own) {
        return new PlanSummary(steps, risks, noted, own, failure, null, null);
    }

    public PlanSummary ended(List<StepSummary> outcomes, @Nullable Failed how) {
        return new PlanSummary(outcomes, risks, noted, group, how, null, null);
    }
}
