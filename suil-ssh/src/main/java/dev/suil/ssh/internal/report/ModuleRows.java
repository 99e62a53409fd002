package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Arranges the steps that some nodes share by module. */
final class ModuleRows {

    private final Layout layout;
    private final List<Group> groups = new ArrayList<>();
    /** The reasons of caveats that a row has given. */
    private final Set<String> reasons = new HashSet<>();

    private ModuleRows(Layout layout) {
        this.layout = layout;
    }

    /**
     * @param isNew whether a module is new on a node; null if only its steps can tell
     * @param above gives the text that earlier blocks show of a module
     */
    static Block block(
            List<String> nodes,
            List<ReportedStep> steps,
            @Nullable BiPredicate<String, String> isNew,
            UnaryOperator<String> above,
            Layout layout) {
        // A phase's command after the changes stays after them.
        List<List<ReportedStep>> modules = LoopRows.groups(
                steps.stream().filter(step -> !layout.folds() || !step.isIdle()).toList(),
                step -> step.module().isEmpty() && step.kind() == RowMark.RUNS ? step : step.module(),
                1);
        Set<String> settingUp = modules.stream()
                .filter(own -> layout.isBrief(own.get(0).module()))
                .filter(own -> isNew == null
                        ? ReadyRows.setsUp(own)
                        : nodes.stream()
                                .allMatch(node -> isNew.test(node, own.get(0).module())))
                .map(own -> own.get(0).module())
                .collect(Collectors.toSet());
        boolean newHost = isNew == null && settingUp.size() > 2;
        ModuleRows rows = new ModuleRows(layout);
        for (List<ReportedStep> all : modules) {
            String module = all.get(0).module();
            boolean brief = layout.isBrief(module);
            List<ReportedStep> real =
                    all.stream().filter(step -> !step.is(StepRole.VALUES)).toList();
            List<ReportedStep> own = real.stream()
                    .flatMap(step -> (brief ? ReadyRows.effect(step) : rows.unlessSilent(step)).stream())
                    .sorted(Comparator.comparing(step -> step.is(StepRole.HANDLER)))
                    .toList();
            int inside = real.size() - own.size();
            int first = rows.groups.size();
            if (settingUp.contains(module)
                    || brief && newHost && own.stream().anyMatch(step -> step.kind() == RowMark.NEW)) {
                settingUp.add(module);
                rows.groups.addAll(ReadyRows.setUp(module, own, inside, layout));
            } else {
                rows.add(module, own, inside, brief);
            }
            all.stream()
                    .filter(step -> step.is(StepRole.VALUES))
                    .forEach(values -> rows.addHidden(values, first, above.apply(module)));
        }
        List<String> aside = new ArrayList<>();
        // An item that was only to be read again has never been a row.
        int needless = (int) steps.stream()
                .filter(step -> layout.folds()
                        && step.isIdle()
                        && step.summary().certainty() != StepSummary.Certainty.RECHECKED)
                .count();
        if (needless > 0) {
            aside.add(Messages.text("ModuleRows.notNeeded", Messages.count(needless, "step")));
        }
        if (!settingUp.isEmpty()) {
            aside.add(Messages.text("ModuleRows.folded"));
        }
        return new Block(Kind.CHANGES, layout.names(nodes), "", nodes, String.join("; ", aside), rows.groups);
    }

    /** Empty for an edit that neither changes the host nor has a value to show. */
    private Optional<ReportedStep> unlessSilent(ReportedStep step) {
        boolean silent = layout.folds()
                && step.kind() == RowMark.NONE
                && !step.is(StepRole.HANDLER)
                && step.remarks().isEmpty()
                && StepRow.shown(step, layout).isEmpty();
        return silent ? Optional.empty() : Optional.of(step);
    }

    private void add(String module, List<ReportedStep> steps, int inside, boolean brief) {
        List<Row> rows = LoopRows.of(steps.stream().map(this::explainedOnce).toList(), layout);
        // A place that several rows have in common stands beside the module, or beside the first of them.
        List<String> places =
                rows.stream().map(Row::aside).filter(place -> !place.isEmpty()).toList();
        boolean common = !module.isEmpty()
                && places.size() > 1
                && places.stream().distinct().count() == 1;
        List<String> aside = new ArrayList<>(common ? places.subList(0, 1) : List.of());
        if (inside > 0) {
            aside.add(
                    brief
                            ? Messages.text("ModuleRows.inside", Messages.count(inside, "check"))
                            : Messages.text("ModuleRows.silent", Messages.count(inside, "edit")));
        }
        List<Row> shown = new ArrayList<>();
        String above = common ? places.get(0) : "";
        for (Row row : rows) {
            shown.add(row.aside().equals(above) ? row.withAside("") : row);
            above = row.aside().isEmpty() ? above : row.aside();
        }
        if (!shown.isEmpty() || inside > 0) {
            groups.add(new Group(module, String.join("; ", aside), shown));
        }
    }

    /** The reason of a caveat is given only in its first row. */
    private ReportedStep explainedOnce(ReportedStep step) {
        ReportedStep.Caveat caveat = step.caveat();
        return !layout.folds() || caveat == null || caveat.reason() == null || reasons.add(caveat.reason())
                ? step
                : step.withCaveat(new ReportedStep.Caveat(caveat.words(), null));
    }

    /** Adds the values of the commit that the rows of their module, from group {@code first} on, do not show. */
    private void addHidden(ReportedStep values, int first, String above) {
        String visible = above + text(groups.stream().skip(first));
        List<ChangeRow> hidden = values.changes().stream()
                .filter(change -> !isIn(visible, change))
                .toList();
        if (hidden.isEmpty()) {
            return;
        }
        Row row = StepRow.of(values.withChanges(hidden), layout);
        if (groups.size() == first) {
            groups.add(new Group(values.module(), "", List.of(row)));
            return;
        }
        Group last = groups.remove(groups.size() - 1);
        List<Row> rows = new ArrayList<>(last.rows());
        if (last.module().isEmpty()) {
            // The one row of a new module gets them below it.
            Row module = rows.remove(rows.size() - 1);
            rows.add(new Row(module.mark(), module.subject(), module.parts(), row.diffs(), row.parts(), row.aside()));
        } else {
            rows.add(row);
        }
        groups.add(new Group(last.module(), last.aside(), rows));
    }

    /** A switch shows by its name, and any other value by its text. */
    private static boolean isIn(String text, ChangeRow change) {
        String key = change.what().substring(change.what().lastIndexOf('.') + 1);
        return Objects.requireNonNull(change.items()).added().stream()
                .flatMap(String::lines)
                .map(value -> BareWords.is(value) || value.equals("{}") ? key : value.strip())
                .allMatch(word -> Pattern.compile("(?<![\\p{L}\\p{N}])" + Pattern.quote(word) + "(?![\\p{L}\\p{N}])")
                        .matcher(text)
                        .find());
    }

    /** What a reader sees of these rows in the shortest format. */
    static String text(Stream<Group> all) {
        return all.flatMap(group -> group.rows().stream())
                .flatMap(row -> Stream.of(
                                Stream.of(row.subject()),
                                row.parts().stream(),
                                row.notes().stream(),
                                row.diffs().stream()
                                        .flatMap(diff -> DiffLines.shortened(diff.text()).stream())
                                        .filter(line -> line.startsWith("+")))
                        .flatMap(part -> part))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
