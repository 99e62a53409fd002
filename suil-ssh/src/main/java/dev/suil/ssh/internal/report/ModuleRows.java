package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Group;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Arranges the steps that some nodes share by module. */
final class ModuleRows {

    private ModuleRows() {}

    /** @param isNew whether a module is new on a node; null if only its steps can tell */
    static Block block(
            List<String> nodes, List<ReportedStep> steps, @Nullable BiPredicate<String, String> isNew, Layout layout) {
        List<ReportedStep> needed = steps.stream()
                .filter(step -> !layout.folds() || !PlanSteps.notNeeded().equals(step.doubt()))
                .toList();
        // A phase's command after the changes stays after them.
        List<List<ReportedStep>> modules = LoopRows.groups(
                needed, step -> step.module().isEmpty() && step.kind() == RowMark.RUNS ? step : step.module(), 1);
        Set<String> settingUp = modules.stream()
                .filter(own -> layout.isBrief(own.get(0).module()))
                .filter(own -> isNew == null
                        ? ReadyRows.setsUp(own)
                        : nodes.stream()
                                .allMatch(node -> isNew.test(node, own.get(0).module())))
                .map(own -> own.get(0).module())
                .collect(Collectors.toSet());
        boolean newHost = isNew == null && settingUp.size() > 2;
        List<Group> groups = new ArrayList<>();
        Set<String> doubts = new HashSet<>();
        for (List<ReportedStep> all : modules) {
            String module = all.get(0).module();
            boolean brief = layout.isBrief(module);
            List<ReportedStep> own = (brief ? ReadyRows.effects(all) : all)
                    .stream()
                            .sorted(Comparator.comparing(step -> step.type().isEmpty()))
                            .toList();
            int inside = all.size() - own.size();
            if (settingUp.contains(module)
                    || brief && newHost && own.stream().anyMatch(step -> step.kind() == RowMark.NEW)) {
                settingUp.add(module);
                groups.addAll(ReadyRows.setUp(module, own, inside, layout));
            } else {
                List<ReportedStep> shown = own.stream()
                        .map(step -> layout.folds() ? explainedOnce(step, doubts) : step)
                        .toList();
                groups.add(group(module, LoopRows.of(shown, layout), inside));
            }
        }
        List<String> aside = new ArrayList<>();
        if (needed.size() < steps.size()) {
            aside.add(Messages.text("ModuleRows.notNeeded", Messages.count(steps.size() - needed.size(), "step")));
        }
        if (!settingUp.isEmpty()) {
            aside.add(Messages.text("ModuleRows.folded"));
        }
        return new Block(Kind.CHANGES, layout.names(nodes), "", nodes, String.join("; ", aside), groups);
    }

    /** The reason of a doubt follows a colon, and is given only in its first row. */
    private static ReportedStep explainedOnce(ReportedStep step, Set<String> reasons) {
        String[] doubt = Objects.toString(step.doubt(), "").split(": ", 2);
        return doubt.length < 2 || reasons.add(doubt[1]) ? step : step.withDoubt(doubt[0]);
    }

    /** A place that several rows have in common stands beside the module, or beside the first of them. */
    private static Group group(String module, List<Row> rows, int inside) {
        List<String> places =
                rows.stream().map(Row::aside).filter(place -> !place.isEmpty()).toList();
        boolean common = !module.isEmpty()
                && places.size() > 1
                && places.stream().distinct().count() == 1;
        List<String> aside = new ArrayList<>(common ? places.subList(0, 1) : List.of());
        if (inside > 0) {
            aside.add(Messages.text("ModuleRows.inside", Messages.count(inside, "check")));
        }
        List<Row> shown = new ArrayList<>();
        String above = common ? places.get(0) : "";
        for (Row row : rows) {
            shown.add(row.aside().equals(above) ? row.withAside("") : row);
            above = row.aside().isEmpty() ? above : row.aside();
        }
        return new Group(module, String.join("; ", aside), shown);
    }
}
