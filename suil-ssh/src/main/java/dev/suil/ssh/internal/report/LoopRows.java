package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.Way;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Shows the many steps of a loop or a folder as one example of each kind, with a note that counts the others. Steps with
 * different owners, groups, modes or other attributes are never of one kind. Edits of one file share a row.
 */
final class LoopRows {

    /** Fewer steps that are alike stay as they are. */
    private static final int ALIKE = 8;

    /** The same for new objects with different content, and for changed ones. */
    private static final int NEW = 20;

    private static final int CHANGED = 100;
    private static final int EDITS = 3;

    /** Each member of a loop is expected to have its own. */
    private static final Set<String> INDIVIDUAL = Set.of("uid", "gid", "comment", "target", "source");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final Layout layout;

    /** What is shown in place of a folded step: the row of the example, or nothing. */
    private final IdentityHashMap<ReportedStep, List<Row>> shown = new IdentityHashMap<>();

    private LoopRows(Layout layout) {
        this.layout = layout;
    }

    /** @param steps those of one module */
    static List<Row> of(List<ReportedStep> steps, Layout layout) {
        LoopRows rows = new LoopRows(layout);
        if (layout.folds()) {
            rows.fold(steps);
        }
        return steps.stream()
                .flatMap(step ->
                        Objects.requireNonNullElseGet(rows.shown.get(step), () -> List.of(StepRow.of(step, layout)))
                                .stream())
                .toList();
    }

    private void fold(List<ReportedStep> steps) {
        List<ReportedStep> edits = steps.stream()
                .filter(step -> step.is(StepRole.EDIT)
                        && step.changes().size() == 1
                        && step.diffs().size() == 1)
                .toList();
        groups(edits, step -> Arrays.asList(step.path(), step.title(), step.caveat()), EDITS)
                .forEach(this::join);
        List<ReportedStep> others = rest(steps).stream()
                .filter(step -> !step.is(StepRole.HANDLER)
                        && step.notes().isEmpty()
                        && step.summary().access().stream()
                                .noneMatch(one -> one.way() == Way.SUDO || one.way() == Way.RIGHT))
                .toList();
        for (List<ReportedStep> item :
                groups(others, step -> Arrays.asList(step.places(), step.type(), step.mark()), ALIKE)) {
            for (boolean named : List.of(true, false)) {
                // Without the names, these are such as folders that each belong to the user in their name.
                groups(rest(item), step -> named ? attributes(step) : withoutName(step, attributes(step)), ALIKE)
                        .forEach(this::foldByContent);
            }
        }
    }

    private void foldByContent(List<ReportedStep> steps) {
        groups(steps, this::content, ALIKE)
                .forEach(same -> fold(same, (count, names) -> Messages.text("LoopRows.same", count, names)));
        groups(rest(steps), step -> NUMBER.matcher(content(step)).replaceAll("0"), NEW)
                .forEach(similar -> fold(similar, (count, names) -> Messages.text("LoopRows.numbers", count, names)));
        groups(rest(steps), step -> "", steps.get(0).kind() == RowMark.NEW ? NEW : CHANGED)
                .forEach(other -> fold(other, (count, names) -> Messages.text("LoopRows.different", count, names)));
    }

    private void fold(List<ReportedStep> steps, BinaryOperator<String> note) {
        ReportedStep first = steps.get(0);
        List<String> names = steps.stream().skip(1).map(ReportedStep::name).toList();
        // The name of a user or a command is the change itself.
        boolean paths = first.name().startsWith("/") && first.kind() != RowMark.RUNS
                || groups(steps, step -> NUMBER.matcher(step.name()).replaceAll("0"), steps.size())
                                        .size()
                                == 1
                        && first.name().contains(" ");
        boolean unseen = steps.stream()
                .flatMap(step -> step.changes().stream())
                .anyMatch(change -> change.secret()
                        || change.diff() != null && (change.preview() != null || !DiffLines.hasLines(change.diff())));
        String count = Messages.count(names.size(), first.type());
        String named = paths ? layout.some(names) : String.join(", ", names);
        String words = unseen ? Messages.text("LoopRows.unseen", count, named) : note.apply(count, named);
        replace(steps, StepRow.of(first, layout).withNotes(List.of(words)));
    }

    /** Each diff starts from the result of the one before, so only their changed lines fit together. */
    private void join(List<ReportedStep> edits) {
        ReportedStep first = edits.get(0);
        String diff = edits.stream()
                .flatMap(step -> DiffLines.changed(step.diffs().get(0)).stream())
                .collect(Collectors.joining("\n", "@@\n", "\n"));
        ReportedStep file = ReportedStep.of(
                        StepSummary.of(
                                first.module(),
                                Messages.text("LoopRows.file"),
                                first.path(),
                                Step.Kind.CHANGE,
                                StepRole.FILE),
                        List.of(ChangeRow.of("content", null, null, diff)))
                .withRemarks(List.of(Messages.count(edits.size(), "edit")))
                .withCaveat(first.caveat())
                .withPlaces(edits.stream()
                        .flatMap(step -> step.places().stream())
                        .distinct()
                        .toList())
                .withTitle(first.title());
        replace(edits, StepRow.of(file, layout));
    }

    private void replace(List<ReportedStep> steps, Row row) {
        steps.forEach(step -> shown.put(step, List.of()));
        shown.put(steps.get(0), List.of(row));
    }

    private List<ReportedStep> rest(List<ReportedStep> steps) {
        return steps.stream().filter(step -> !shown.containsKey(step)).toList();
    }

    static <T> List<List<T>> groups(List<T> all, Function<T, ?> key, int fewest) {
        return all.size() < fewest
                ? List.of()
                : all.stream()
                        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .filter(group -> group.size() >= fewest)
                        .toList();
    }

    private static String attributes(ReportedStep step) {
        return step.changes().stream()
                .map(change -> INDIVIDUAL.contains(change.what()) && !"0".equals(change.to())
                        ? change.what()
                        : change.what() + " " + change.from() + " " + change.to() + " " + change.secret())
                .collect(Collectors.joining("\n"));
    }

    /** The lines that its row would show. */
    private String content(ReportedStep step) {

        return withoutName(
                step,
                step.changes().stream()
                        .filter(change -> !change.is(ChangeSummary.Trait.COPY))
                        .flatMap(change -> DiffLines.of(change).stream())
                        .flatMap(diff -> DiffLines.changed(diff).stream())
                        .collect(Collectors.joining("\n")));
    }

    /** Replaces the words of the step's name. A bare number stays. */
    private static String withoutName(ReportedStep step, String text) {
        if (text.isEmpty()) {
            return text;
        }
        List<String> own = WORD.matcher(step.path())
                .results()
                .map(MatchResult::group)
                .filter(word -> !NUMBER.matcher(word).matches())
                .toList();
        return WORD.matcher(text)
                .replaceAll(word -> own.contains(word.group()) ? "<" + own.indexOf(word.group()) + ">" : word.group());
    }
}
