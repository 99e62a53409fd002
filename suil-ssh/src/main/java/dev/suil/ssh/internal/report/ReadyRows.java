package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows what a ready module does to a host, and only counts how it does that. */
final class ReadyRows {

    /** The type of the step that lists the edited data of a module. */
    static final String SETTINGS = "settings";

    /** The fields and the types that only check. */
    private static final Set<String> CHECKS =
            Set.of("validate", "unless", "only_if", "template", "when", "risk", "assert", "order");

    /** These stay rows while a module sets a host up, because the user has named each. */
    private static final Pattern NAMED = Pattern.compile("user|group|authorized_key|(postgresql|mariadb)_.*");

    /** So many changed settings are only counted while a module sets a host up. */
    private static final int MANY = 8;

    /** A line of a diff that only stands for what a template does with facts that are not saved. */
    private static final Pattern LOGIC = Pattern.compile("(?m)^[-+ ](<(each|else|end|[^<>\n]*facts\\.[^<>\n]*)>)+\n");

    private ReadyRows() {}

    /** Whether the module seems to be new on the host: it brings its package, or adds files while it changes much. */
    static boolean setsUp(List<ReportedStep> steps) {
        List<ReportedStep> created =
                steps.stream().filter(step -> step.mark() == RowMark.NEW).toList();
        return created.stream()
                        .anyMatch(step ->
                                step.type().equals("package") || step.subject().equals(Access.FIREWALL))
                || created.stream().anyMatch(step -> step.type().equals("file"))
                        && (steps.stream().anyMatch(ReadyRows::rewrites)
                                || steps.stream()
                                                .filter(step -> step.type().equals("sysctl"))
                                                .count()
                                        >= MANY);
    }

    /** The steps that have an effect. The edited settings are named only if no other step shows what they do. */
    static List<ReportedStep> effects(List<ReportedStep> steps) {
        List<ReportedStep> all =
                steps.stream().flatMap(step -> effect(step).stream()).toList();
        List<ReportedStep> others =
                all.stream().filter(step -> !step.type().equals(SETTINGS)).toList();
        return others.stream().allMatch(step -> step.type().isEmpty()) ? all : others;
    }

    /** The step without the module's own checks and scripts, which hold none of the user's commands; empty if nothing else is left. */
    static Optional<ReportedStep> effect(ReportedStep step) {
        boolean script = step.type().matches("command|handler");
        List<ShownChange> changes = step.changes().stream()
                .filter(change -> !CHECKS.contains(change.what())
                        && !(script && change.what().matches("command|name")))
                .filter(change -> step.kind() == RowMark.CHANGED
                        || !change.what().matches("(groups_)?exact|password_expire_max|end_processes"))
                .flatMap(change -> withoutLogic(change).stream())
                .toList();
        ReportedStep effect = step.withChanges(changes);
        boolean inside = CHECKS.contains(step.type())
                || script && step.kind() == RowMark.REMOVED
                || changes.isEmpty()
                        && (step.kind() == RowMark.CHANGED && !step.changes().isEmpty()
                                || script && step.doubt() != null && !isDueCommand(step))
                || step.type().equals("directory") && step.kind() == RowMark.NEW && step.doubt() != null;
        return inside ? Optional.empty() : Optional.of(effect);
    }

    /** It runs unless an earlier step does its work, and can be the user's migration. */
    private static boolean isDueCommand(ReportedStep step) {
        return step.type().equals("command")
                && Messages.text("PlanSteps.undecided").equals(step.doubt());
    }

    private static Optional<ShownChange> withoutLogic(ShownChange change) {
        String diff = change.diff();
        if (diff == null || !LOGIC.matcher(diff).find()) {
            return Optional.of(change);
        }
        String rest = LOGIC.matcher(diff).replaceAll("");
        return DiffLines.changed(rest).isEmpty()
                ? Optional.empty()
                : Optional.of(new ShownChange(change.what(), null, null, rest, change.secret(), change.preview()));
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
                                && !step.type().matches("package|service")));
        List<String> parts = new ArrayList<>();
        List<ReportedStep> counted = kept.getOrDefault(false, List.of());
        LoopRows.groups(counted, step -> rewrites(step) ? step.name() : noun(step), 1).stream()
                .sorted(Comparator.comparing(same -> !same.get(0).type().equals("package")))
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
                .filter(step -> step.type().equals("package") && step.kind() == RowMark.NEW)
                .flatMap(step -> Stream.of(step.name().split(", ", -1)))
                .toList();
        return installed.isEmpty()
                ? same.size() == 1 && first.type().matches("file|service|")
                        ? first.subject()
                        : Messages.count(same.size(), noun(first))
                : "package " + String.join(" ", installed);
    }

    private static String noun(ReportedStep step) {
        return switch (step.type()) {
            case "" -> "handler";
            case "firewall" -> "firewall rule";
            case "sysctl" -> "kernel setting";
            default -> step.isEdit() ? "edit" : step.type();
        };
    }

    private static boolean isNamed(ReportedStep step) {
        return NAMED.matcher(step.type()).matches();
    }

    /** Whether it replaces a file that a package has brought. */
    private static boolean rewrites(ReportedStep step) {
        return step.kind() == RowMark.CHANGED
                && step.type().equals("file")
                && step.diffs().stream()
                        .anyMatch(diff -> DiffLines.signed(diff, '-').size() > DiffLines.SHORT_LINES);
    }
}
