package dev.suil.ssh.internal.report;

import dev.suil.internal.step.StepKind;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What happens to one thing, as events, saved plans, records and diffs have it. Every report is made from these.
 *
 * @param module empty for what belongs to no module
 * @param kind never {@link RowMark#UNKNOWN}: that is the mark of any step with a doubt
 * @param type empty for a handler or a command of a phase that runs
 * @param doubt why it only may happen; null if it is certain
 * @param remarks sentences that come before the changes
 * @param places where it is declared, or the edits behind it
 */
record ReportedStep(
        String module,
        RowMark kind,
        String type,
        String name,
        @Nullable String title,
        List<ShownChange> changes,
        @Nullable String doubt,
        List<String> remarks,
        List<String> places,
        List<String> operations) {

    /** The types that change a part of a file. Their names start with its path. */
    private static final Set<String> EDITS = Set.of("line", "block", "replace");

    /** @param id a type and a name */
    static ReportedStep of(String module, RowMark kind, String id, List<ShownChange> changes) {
        String[] words = id.split(" ", 2);
        String name = words.length > 1 ? words[1] : "";
        return new ReportedStep(module, kind, words[0], name, null, changes, null, List.of(), List.of(), List.of());
    }

    static ReportedStep running(String module, String name) {
        return of(module, RowMark.RUNS, " " + name, List.of());
    }

    ReportedStep withChanges(List<ShownChange> other) {
        return new ReportedStep(module, kind, type, name, title, other, doubt, remarks, places, operations);
    }

    ReportedStep withDoubt(@Nullable String other) {
        return new ReportedStep(module, kind, type, name, title, changes, other, remarks, places, operations);
    }

    ReportedStep withRemarks(List<String> other) {
        return new ReportedStep(module, kind, type, name, title, changes, doubt, other, places, operations);
    }

    ReportedStep withPlaces(List<String> other) {
        return new ReportedStep(module, kind, type, name, title, changes, doubt, remarks, other, operations);
    }

    ReportedStep described(@Nullable String itsTitle, List<String> itsOperations) {
        return new ReportedStep(module, kind, type, name, itsTitle, changes, doubt, remarks, places, itsOperations);
    }

    String subject() {
        return (type + " " + name).strip();
    }

    RowMark mark() {
        return doubt == null ? kind : RowMark.UNKNOWN;
    }

    boolean isEdit() {
        return EDITS.contains(type);
    }

    /** The name, without the text that follows the path of an edit. */
    String path() {
        return isEdit() ? name.split(": ", 2)[0] : name;
    }

    Optional<ShownChange> change(String what) {
        return changes.stream().filter(change -> change.what().equals(what)).findFirst();
    }

    /** Whether the thing goes, or something in it, such as the other files of a folder. */
    boolean removes() {
        return kind == RowMark.REMOVED || changes.stream().anyMatch(ReportedStep::isRemoval);
    }

    static boolean isRemoval(ShownChange change) {
        return StepKind.isGone(change.to());
    }

    List<String> diffs() {
        return DiffLines.among(changes);
    }

    /** Equal for steps that make the same difference, whatever surrounds it and wherever it is declared. */
    List<?> identity() {
        return Arrays.asList(
                module,
                kind,
                subject(),
                title,
                doubt,
                remarks,
                changes.stream().map(ChangeWords::of).toList(),
                diffs().stream().map(DiffLines::changed).toList());
    }
}
