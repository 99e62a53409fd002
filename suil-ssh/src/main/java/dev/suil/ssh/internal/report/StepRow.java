package dev.suil.ssh.internal.report;

import dev.suil.internal.step.StepKind;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Titles;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.report.Diffs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Words one step. */
final class StepRow {

    private StepRow() {}

    static Row of(ReportedStep step, Layout layout) {
        List<String> parts = new ArrayList<>(step.remarks());
        Optional.ofNullable(step.doubt()).ifPresent(parts::add);
        List<String> diffs = new ArrayList<>();
        for (ShownChange change : step.changes()) {
            if (isSaidByMark(step, change)) {
                continue;
            }
            List<String> own = showsLines(step, change, layout) ? DiffLines.among(List.of(change)) : List.of();
            diffs.addAll(own);
            String diff = change.diff();
            if (diff == null
                    || own.isEmpty()
                    || !change.what().equals("content")
                    || !DiffLines.note(diff).isEmpty()
                    || step.diffs().size() > 1) {
                boolean open = step.doubt() != null && StepKind.isUnknown(change.from());
                String words =
                        step.kind() == RowMark.NEW || open || step.kind() == RowMark.REMOVED && change.from() == null
                                ? ChangeWords.wanted(change)
                                : ChangeWords.of(change);
                if (step.kind() == RowMark.CHANGED
                        && step.doubt() != null
                        && change.from() == null
                        && change.to() != null) {
                    words = change.what() + ": " + change.to(); // the old value was not read
                }
                parts.add(own.isEmpty() && isCopy(change) ? words + ", " + change.preview() : words);
            }
        }
        List<String> notes =
                layout.verbose() ? step.operations().stream().map("> "::concat).toList() : List.of();
        return new Row(
                step.mark(), Titles.beside(step.subject(), step.title()), parts, diffs, notes, place(step, layout));
    }

    static String place(ReportedStep step, Layout layout) {
        return layout.some(step.places().stream()
                .filter(place -> !layout.folds() || !place.startsWith("builtin:"))
                .toList());
    }

    /** Whether the change only says that the thing comes, goes or runs. */
    private static boolean isSaidByMark(ReportedStep step, ShownChange change) {
        String what = change.what();
        boolean presence = what.equals(step.type())
                || what.equals(step.name())
                || what.matches("(.* )?type") && !step.type().startsWith("selinux_")
                || what.matches("state|exists|ready|role|database");
        if (change.diff() != null
                || change.secret()
                || Objects.toString(change.preview(), "").startsWith("@@")) {
            return false;
        }
        return switch (step.kind()) {
            case NEW ->
                change.from() == null && isImplied(step, change)
                        || StepKind.isMissing(change.from())
                                && (presence && String.valueOf(change.to()).matches("[a-z]+")
                                        || isInstalled(step, change));
            case REMOVED ->
                presence
                        && ReportedStep.isRemoval(change)
                        && (StepKind.isUnknown(change.from())
                                || !String.valueOf(change.from()).contains(" "));
            case RUNS ->
                presence && !Messages.text("CommandResource.otherTriggers").equals(change.from());
            default -> false;
        };
    }

    /** Whether a value of a new thing is empty, is in its name, or belongs to a file that suil keeps it in. */
    private static boolean isImplied(ReportedStep step, ShownChange change) {
        return "".equals(change.to())
                || step.isEdit() && step.name().endsWith(": " + change.to())
                || step.type().matches("cron|firewall") && change.what().matches("mode|owner|group");
    }

    private static boolean isInstalled(ReportedStep step, ShownChange change) {
        return "installed".equals(change.to())
                && step.changes().size() == step.name().split(", ", -1).length;
    }

    /** A change with a diff has a preview only if it copies a file of the module. */
    private static boolean isCopy(ShownChange change) {
        return change.diff() != null && change.preview() != null;
    }

    private static boolean showsLines(ReportedStep step, ShownChange change, Layout layout) {
        if (!layout.folds() || layout.diffs() == Diffs.NONE) {
            return layout.diffs() != Diffs.NONE;
        }
        boolean script = layout.isBrief(step.module())
                && step.kind() == RowMark.NEW
                && (step.name().endsWith(".sh") || DiffLines.isScript(Objects.toString(change.diff(), "")));
        // The files of the firewall are suil's own, and the line of a sysctl repeats its value.
        return !isCopy(change)
                && !script
                && !step.subject().equals(Access.FIREWALL)
                && !(step.type().equals("sysctl") && step.change("value").isPresent());
    }
}
