package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.plan.Step;
import dev.suil.plan.Step.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What happens to one object: the summary of a step, with its changes and the words that a report shows beside it.
 *
 * @param caveat why it only may happen, or has not happened; null if it is certain
 * @param remarks sentences that come before the changes
 * @param places where it is declared, or the edits behind it
 * @param notes lines below its row
 */
record ReportedStep(
        StepSummary summary,
        @Nullable String title,
        List<ChangeRow> changes,
        @Nullable Caveat caveat,
        List<String> remarks,
        List<String> places,
        List<String> notes) {

    /** @param reason null if there is no more to say */
    record Caveat(String words, @Nullable String reason) {
        @Override
        public String toString() {
            return reason == null ? words : words + ": " + reason;
        }
    }

    static ReportedStep of(StepSummary summary, List<ChangeRow> changes) {
        return new ReportedStep(summary, null, changes, null, List.of(), List.of(), List.of());
    }

    /** A row that belongs to no module, and stays at its place. */
    static ReportedStep sentence(Step.Kind kind, String text) {
        return of(StepSummary.of("", "", text, kind, StepRole.HANDLER), List.of());
    }

    ReportedStep withChanges(List<ChangeRow> other) {
        return new ReportedStep(summary, title, other, caveat, remarks, places, notes);
    }

    ReportedStep withCaveat(@Nullable Caveat other) {
        return new ReportedStep(summary, title, changes, other, remarks, places, notes);
    }

    ReportedStep withRemarks(List<String> other) {
        return new ReportedStep(summary, title, changes, caveat, other, places, notes);
    }

    ReportedStep withPlaces(List<String> other) {
        return new ReportedStep(summary, title, changes, caveat, remarks, other, notes);
    }

    ReportedStep withTitle(@Nullable String other) {
        return new ReportedStep(summary, other, changes, caveat, remarks, places, notes);
    }

    ReportedStep withNotes(List<String> other) {
        return new ReportedStep(summary, title, changes, caveat, remarks, places, other);
    }

    String module() {
        return summary.module();
    }

    String type() {
        return summary.type();
    }

    String name() {
        return summary.name();
    }

    String subject() {
        return summary.subject();
    }

    boolean is(StepRole role) {
        return summary.role() == role;
    }

    RowMark kind() {
        return switch (summary.kind()) {
            case CREATE -> RowMark.NEW;
            case CHANGE -> RowMark.CHANGED;
            case REMOVE -> RowMark.REMOVED;
            case RUN -> RowMark.RUNS;
            case NONE -> RowMark.NONE;
        };
    }

    RowMark mark() {
        return caveat == null ? kind() : RowMark.UNKNOWN;
    }

    /** Whether its item is right, so that a report only counts it. */
    boolean isIdle() {
        return summary.outcome() == null
                ? summary.certainty() == Certainty.RECHECKED
                : summary.outcome() == Outcome.NOT_NEEDED;
    }

    /** The name, without the text that follows the path of an edit. */
    String path() {
        return Objects.requireNonNullElse(summary.path(), name());
    }

    /** Whether the object goes, or something in it, such as the other files of a folder. */
    boolean removes() {
        return !isIdle()
                && (kind() == RowMark.REMOVED
                        || changes.stream().anyMatch(change -> change.is(ChangeSummary.Trait.REMOVAL)));
    }

    List<String> diffs() {
        return changes.stream().flatMap(change -> DiffLines.of(change).stream()).toList();
    }

    /** Equal for steps that make the same difference, whatever surrounds it and wherever it is declared. */
    List<?> identity() {
        return Arrays.asList(
                module(),
                kind(),
                summary.subject(),
                title,
                caveat,
                remarks,
                changes.stream().map(ChangeWords::of).toList(),
                diffs().stream().map(DiffLines::changed).toList());
    }
}
