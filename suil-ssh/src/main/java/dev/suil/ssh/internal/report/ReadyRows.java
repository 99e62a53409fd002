package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows what a ready module does to a host, and only counts how it does that. */
final class ReadyRows {

    /** So many changed settings are only counted while a module sets a host up. */
    private static final int MANY = 8;

    /** A line of a diff that only stands for what a template does with facts that are not saved. */
    private static final Pattern LOGIC = Pattern.compile("(?m)^[-+ ](<(each|else|end|[^<>\n]*facts\\.[^<>\n]*)>)+\n");

    private ReadyRows() {}

    /** Whether the module seems to be new on the host: it brings its package, or adds files while it changes much. */
    static boolean setsUp(List<ReportedStep> steps) {
        List<ReportedStep> created =
                steps.stream().filter(step -> step.mark() == RowMark.NEW).toList();
        return created.stream().anyMatch(step -> step.is(StepRole.PACKAGE) || step.is(StepRole.FIREWALL))
                || created.stream().anyMatch(step -> step.is(StepRole.FILE))
                        && (steps.stream().anyMatch(ReadyRows::rewrites)
                                || steps.stream()
                                                .filter(step -> step.is(StepRole.KERNEL_SETTING))
                                                .count()
                                        >= MANY);
    }

    /** The step without the module's own checks and scripts; empty if nothing else is left. */
    static Optional<ReportedStep> effect(ReportedStep step) {
        List<ChangeRow> changes = step.changes().stream()
                .filter(change -> !change.is(ChangeSummary.Trait.METHOD))
                .flatMap(change -> withoutLogic(change).stream())
                .toList();
        boolean inside = step.is(StepRole.CHECK)
                || step.kind() == RowMark.NONE
                        && (step.is(StepRole.COMMAND) || step.remarks().isEmpty())
                || changes.isEmpty()
                        && step.kind() == RowMark.CHANGED
                        && !step.changes().isEmpty()
                || step.is(StepRole.COMMAND)
                        && step.title() == null
                        && step.caveat() != null
                        && step.caveat().reason() != null
                || step.is(StepRole.FOLDER) && step.kind() == RowMark.NEW && step.caveat() != null;
        return inside ? Optional.empty() : Optional.of(step.withChanges(changes));
    }

    private static Optional<ChangeRow> withoutLogic(ChangeRow change) {
        String diff = change.diff();
        if (diff == null || !LOGIC.matcher(diff).find()) {
            return Optional.of(change);
        }
        String rest = LOGIC.matcher(diff).replaceAll("");
        return DiffLines.changed(rest).isEmpty()
                ? Optional.empty()
                : Optional.of(change.withLines(lines -> lines.equals(diff) ? rest : lines));
    }

    /** One row for a module that sets a host up, and a row for each step that a reader must still see. */
    static List<Group> setUp(String module, List<ReportedStep> steps, int inside, Layout layout) {
        boolean few =
                steps.stream().filter(step -> step.kind() == RowMark.CHANGED).count() < MANY;
        Map<Boolean, List<ReportedStep>> kept = steps.stream()
                .collect(Collectors.partitioningBy(step -> isNamed(step)
                        || few
                                && step.kind() == RowMark.CHANGED
                                && !rewrites(step)
                                && !step.is(StepRole.PACKAGE)
                                && !step.is(StepRole.SERVICE)));
        List<String> parts = new ArrayList<>();
        List<ReportedStep> counted = kept.getOrDefault(false, List.of());
        LoopRows.groups(counted, step -> rewrites(step) ? step.name() : noun(step), 1).stream()
                .sorted(Comparator.comparing(same -> !same.get(0).is(StepRole.PACKAGE)))
                .forEach(same -> parts.add(words(same)));
        if (inside > 0) {
            parts.add(Messages.count(inside, "check"));
        }
        RowMark mark = counted.stream().anyMatch(ReadyRows::rewrites) && few ? RowMark.CHANGED : RowMark.NEW;
        List<Row> rows = LoopRows.of(kept.getOrDefault(true, List.of()), layout);
        Row summary = Row.of(mark, module, String.join(", ", parts));
        return rows.isEmpty()
                ? List.of(new Group("", "", List.of(summary)))
                : List.of(new Group(
                        module,
                        "",
                        parts.isEmpty()
                                ? rows
                                : Stream.concat(
                                                rows.stream(),
                                                Stream.of(Row.of(mark, "setup", String.join(", ", parts))))
                                        .toList()));
    }

    private static String words(List<ReportedStep> same) {
        ReportedStep first = same.get(0);
        if (rewrites(first)) {
            return first.name() + " (" + DiffLines.count(first.diffs().get(0)) + ")";
        }
        List<String> installed = same.stream()
                .filter(step -> step.is(StepRole.PACKAGE) && step.kind() == RowMark.NEW)
                .map(step -> step.name().replace(",", ""))
                .toList();
        return installed.isEmpty()
                ? same.size() == 1
                                && (first.is(StepRole.FILE) || first.is(StepRole.SERVICE) || first.is(StepRole.HANDLER))
                        ? first.subject()
                        : Messages.count(same.size(), noun(first))
                : first.type() + " " + String.join(" ", installed);
    }

    static String noun(ReportedStep step) {
        return switch (step.summary().role()) {
            case HANDLER -> "handler";
            case FIREWALL, FIREWALL_RULE -> "firewall rule";
            case KERNEL_SETTING -> "kernel setting";
            case EDIT -> "edit";
            default -> step.type();
        };
    }

    /** A ready module gives a title to each step that runs a command of the user. */
    private static boolean isNamed(ReportedStep step) {
        return step.is(StepRole.NAMED) || step.title() != null;
    }

    /** Whether it replaces a file that a package has brought. */
    private static boolean rewrites(ReportedStep step) {
        return step.kind() == RowMark.CHANGED
                && step.is(StepRole.FILE)
                && step.diffs().stream()
                        .anyMatch(diff -> DiffLines.signed(diff, '-').size() > DiffLines.SHORT_LINES);
    }
}
