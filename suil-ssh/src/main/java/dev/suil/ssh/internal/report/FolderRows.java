package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeSummary.Trait;
import dev.suil.internal.step.FolderSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Shows the many steps of a copied folder as one, with counts. A step with a risk or with access keeps its row. */
final class FolderRows {

    /** So many changed files keep their diffs beside the counts. */
    private static final int FEW = 5;

    /** Fewer changed files are no reason for a fold. */
    private static final int MANY_CHANGED = 20;

    private static final Set<String> USUAL_MODES = Set.of("0644", "0755");

    private final FolderSummary folder;

    /** What stands in place of a folded step: the row of the folder, or nothing. */
    private final IdentityHashMap<ReportedStep, List<ReportedStep>> shown;

    private FolderRows(FolderSummary folder, IdentityHashMap<ReportedStep, List<ReportedStep>> shown) {
        this.folder = folder;
        this.shown = shown;
    }

    static List<ReportedStep> of(List<ReportedStep> steps, List<FolderSummary> folders, Layout layout) {
        if (!layout.folds() || folders.isEmpty()) {
            return steps;
        }
        IdentityHashMap<ReportedStep, List<ReportedStep>> shown = new IdentityHashMap<>();
        Map<String, FolderRows> byStep = new HashMap<>();
        for (FolderSummary folder : folders) {
            FolderRows rows = new FolderRows(folder, shown);
            folder.steps().forEach(id -> byStep.put(id, rows));
        }
        List<ReportedStep> own = steps.stream()
                .filter(step -> byStep.containsKey(step.summary().resource())
                        && !step.isIdle()
                        && !layout.isBrief(step.module()))
                .toList();
        LoopRows.groups(own, step -> Arrays.asList(byStep.get(step.summary().resource()), step.caveat()), 1)
                .forEach(same -> Objects.requireNonNull(
                                byStep.get(same.get(0).summary().resource()))
                        .fold(same));
        return steps.stream()
                .flatMap(step -> shown.getOrDefault(step, List.of(step)).stream())
                .toList();
    }

    private void fold(List<ReportedStep> steps) {
        Optional<ReportedStep> itself = steps.stream()
                .filter(step -> folder.isItself(step.summary()))
                .filter(step -> step.kind() == RowMark.REMOVED ? isPlain(step) : !step.removes() || folder.purged() > 0)
                .findFirst();
        List<ReportedStep> plain = steps.stream()
                .filter(step -> !step.summary().name().equals(folder.path()) && isPlain(step))
                .toList();
        int added = files(plain, RowMark.NEW);
        int changed = files(plain, RowMark.CHANGED);
        int removed = files(plain, RowMark.REMOVED) + (itself.isPresent() ? folder.purged() : 0);
        if (added + removed < FolderSummary.MANY && changed < MANY_CHANGED) {
            return;
        }
        List<String> counts = new ArrayList<>();
        if (added > 0) {
            counts.add(Messages.text("FolderRows.new", added));
        }
        if (changed > 0) {
            counts.add(Messages.text("FolderRows.changed", changed));
        }
        if (removed > 0) {
            counts.add(Messages.text("FolderRows.removed", removed));
        }
        modes(plain).forEach(mode -> counts.add(Messages.text("FolderRows.mode", mode)));
        List<ReportedStep> folded = plain.stream()
                .filter(step -> changed > FEW
                        || step.kind() != RowMark.CHANGED
                        || step.diffs().stream().noneMatch(DiffLines::hasLines))
                .toList();
        Stream.concat(folded.stream(), itself.stream()).forEach(step -> shown.put(step, List.of()));
        ReportedStep first = steps.get(0);
        List<ReportedStep> here = new ArrayList<>(shown.getOrDefault(first, List.of(first)));
        here.add(
                0,
                itself.map(FolderRows::withoutPurge)
                        .orElseGet(() -> unchanged(first))
                        .withRemarks(counts));
        shown.put(first, here);
    }

    /** Whether the step only brings, rewrites or deletes its path. */
    private static boolean isPlain(ReportedStep step) {
        if (!step.summary().access().isEmpty() || !step.summary().risks().isEmpty()) {
            return false;
        }
        return switch (step.kind()) {
            case NEW -> true;
            case REMOVED -> step.changes().stream().allMatch(change -> change.is(Trait.REMOVAL));
            case CHANGED ->
                !step.changes().isEmpty()
                        && step.changes().stream().allMatch(change -> change.aspect() == StepChange.Aspect.CONTENT);
            default -> false;
        };
    }

    private static int files(List<ReportedStep> steps, RowMark kind) {
        return (int) steps.stream()
                .filter(step -> step.kind() == kind && !FolderSummary.isFolder(step.summary()))
                .count();
    }

    /** The modes of new files that the item has asked for. */
    private static Stream<String> modes(List<ReportedStep> steps) {
        return steps.stream()
                .filter(step -> step.is(StepRole.FILE))
                .flatMap(step -> step.changes().stream())
                .filter(change -> change.aspect() == StepChange.Aspect.MODE)
                .flatMap(change -> Stream.ofNullable(change.to()))
                .filter(mode -> !USUAL_MODES.contains(mode))
                .distinct();
    }

    private static ReportedStep withoutPurge(ReportedStep step) {
        return step.withChanges(step.changes().stream()
                .filter(change -> !change.is(Trait.REMOVAL))
                .toList());
    }

    /** The row of a folder that has no step of its own. */
    private ReportedStep unchanged(ReportedStep first) {
        return ReportedStep.of(folder.asStep(first.module()), List.of())
                .withCaveat(first.caveat())
                .withPlaces(first.places())
                .withTitle(first.title());
    }
}
