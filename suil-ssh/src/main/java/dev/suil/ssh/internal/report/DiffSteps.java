package dev.suil.ssh.internal.report;

import dev.suil.diff.Difference;
import dev.suil.internal.check.diff.EditsWithoutEffect;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.report.ChangeWords.Items;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a difference between two workspaces as a step. */
final class DiffSteps {

    private DiffSteps() {}

    static boolean isOfNode(Difference difference) {
        return difference.module().isEmpty() && difference.subject().equals("node");
    }

    static ReportedStep of(Difference difference, Layout layout) {
        RowMark kind = switch (difference.kind()) {
            case ADDED -> RowMark.NEW;
            case CHANGED -> RowMark.CHANGED;
            case REMOVED -> RowMark.REMOVED;
        };
        ReportedStep step = ReportedStep.of(
                        difference.module(), kind, PlanSteps.name(difference.subject()), changes(difference, layout))
                .withPlaces(difference.causes().stream()
                        .filter(one -> !one.old()
                                || !difference.causes().contains(new Difference.Cause(one.file(), one.line(), false)))
                        .map(Difference.Cause::toString)
                        .toList());
        String doubt = difference.doubt();
        if (layout.isBrief(step.module())
                && Messages.text("ModuleComparison.otherQuestions").equals(doubt)) {
            // What a ready module asks its host is one of its checks. The edited data says the rest.
            List<ShownChange> data = step.changes().stream()
                    .filter(one -> !one.what().startsWith("how facts."))
                    .toList();
            return step.type().equals("module")
                    ? ReportedStep.of(step.module(), kind, data.isEmpty() ? "assert" : ReadyRows.SETTINGS, data)
                            .withPlaces(step.places())
                    : step;
        } else if (doubt != null) {
            String may = switch (difference.kind()) {
                case ADDED -> Messages.text("DiffSteps.mayCome");
                case CHANGED -> Messages.text("DiffSteps.mayChange");
                case REMOVED -> Messages.text("DiffSteps.mayGo");
            };
            return step.withDoubt(may + ": " + doubt);
        } else if (kind == RowMark.REMOVED && difference.details().isEmpty()) {
            return step.withRemarks(List.of(
                    isOfNode(difference)
                            ? Messages.text("DiffSteps.nodeGone")
                            : Messages.text("LeftoverText.undeclared")));
        }
        return step.withRemarks(difference.details().stream()
                .filter(DiffSteps::isNote)
                .map(note -> String.valueOf(note.to()))
                .toList());
    }

    private static boolean isNote(Difference.Detail detail) {
        return detail.what().equals(EditsWithoutEffect.DETAIL);
    }

    /** The changed fields, in the form that they have in a plan. */
    private static List<ShownChange> changes(Difference difference, Layout layout) {
        // A source that the commit adds or edits is part of what is reviewed.
        Optional<String> source = difference.details().stream()
                .filter(one ->
                        one.what().equals("source") && one.from() == null && difference.kind() == Difference.Kind.ADDED)
                .map(one -> String.valueOf(one.to()))
                .filter(name -> difference.causes().stream()
                        .noneMatch(cause -> cause.file().contains("/files/" + name)))
                .findFirst()
                .filter(name -> layout.folds());
        List<ShownChange> changes = new ArrayList<>();
        for (Difference.Detail one : difference.details()) {
            ShownChange change = new ShownChange(one.what(), one.from(), one.to(), one.diff(), false);
            if (one.what().equals("key") && difference.subject().startsWith("authorized_key ")) {
                Items keys = Items.of(change);
                keys.removed().forEach(key -> changes.add(new ShownChange("key", key(key, layout), null, null, false)));
                keys.added().forEach(key -> changes.add(new ShownChange("key", null, key(key, layout), null, false)));
                changes.addAll(keys.size() == 0 ? List.of(change) : List.of());
            } else if (one.what().equals("content") && source.isPresent()) {
                changes.add(new ShownChange(
                        "content",
                        one.from(),
                        one.to(),
                        one.diff(),
                        false,
                        Messages.text("ShownChanges.copy", source.get())));
            } else if (!isNote(one)
                    && !(one.what().equals("absent") && difference.kind() == Difference.Kind.REMOVED)
                    && !(one.what().equals("source") && source.isPresent())) {
                changes.add(change);
            }
        }
        return changes;
    }

    private static String key(String line, Layout layout) {
        return layout.folds() ? Access.key(line) : line;
    }
}
