package dev.suil.ssh.internal.report;

import dev.suil.internal.diff.ComparedWorkspaces;
import dev.suil.internal.diff.DiffStep;
import dev.suil.internal.diff.DiffStep.Scope;
import dev.suil.internal.diff.FoundDifference;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.data.ListOrder;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report for {@code suil diff}. */
public final class DiffReport {

    /** Stands for the names in the text of a risk. */
    private static final String NAMES = "\0";

    private final Layout layout;
    private final ReportBlocks blocks;
    private final Map<ReportedStep, List<String>> handlers = new LinkedHashMap<>();
    private final ListOrder<ReportedStep> order = new ListOrder<>();

    private final NewNodeRows newNodes;
    /** The steps of each module that a node no longer has, by the node and the module. */
    private final Map<List<String>, List<ReportedStep>> dropped = new LinkedHashMap<>();
    /** Those of them whose objects go only in a run that prunes. */
    private final Set<List<String>> unpruned = new HashSet<>();
    /** The names of the objects that have each risk. */
    private final Map<Risk, Set<String>> risks = new LinkedHashMap<>();

    private record Risk(String module, String type, String text, List<String> nodes) {

        String of(Set<String> names) {
            String all = String.join(", ", names);
            return module + ": "
                    + (text.contains(NAMES)
                            ? text.replace(NAMES, " " + all + " ")
                            : text.contains(all) ? text : type + " " + all + ": " + text);
        }
    }

    private DiffReport(Layout layout) {
        this.layout = layout;
        this.blocks = new ReportBlocks(layout);
        this.newNodes = new NewNodeRows(layout);
    }

    /** @param revisions says what was compared */
    public static ChangeReport of(ComparedWorkspaces diff, String revisions, Layout layout) {
        int nodes = diff.nodes().size();
        String totals = nodes == 0
                ? Messages.text("DiffReport.same", Messages.count(diff.compared(), "node"))
                : Messages.text("DiffReport.differ", nodes, Messages.count(diff.compared(), "node"));
        int stopped = diff.problems().size() - diff.refusals().size();
        String errors = stopped == 0 ? "" : Messages.text("DiffReport.errors", Messages.count(stopped, "error"));
        String refused = diff.refusals().isEmpty()
                ? ""
                : Messages.text(
                        "DiffReport.invalid", Messages.count(diff.refusals().size(), "error"));
        return new ChangeReport(
                Messages.text("DiffReport.title", revisions, totals + errors + refused),
                Stream.concat(Stream.of(Messages.text("DiffReport.noDrift")), caveats(diff))
                        .toList(),
                new DiffReport(layout).blocks(diff));
    }

    private static Stream<String> caveats(ComparedWorkspaces diff) {
        return diff.steps().stream()
                .flatMap(step -> step.notes().caveats().stream())
                .distinct();
    }

    private List<Block> blocks(ComparedWorkspaces diff) {
        List<DiffStep> all = diff.steps();
        layout.groups().putAll(diff.groups());
        Set<List<String>> newModules = new HashSet<>();
        all.stream()
                .filter(step -> step.scope() == Scope.NEW_MODULE)
                .forEach(step -> step.difference()
                        .nodes()
                        .forEach(node ->
                                newModules.add(List.of(node, step.summary().module()))));
        blocks.newModules((node, module) -> newModules.contains(List.of(node, module)));
        all.forEach(this::add);
        dropped.forEach(
                (module, steps) -> blocks.step(module.subList(0, 1), droppedModule(steps, unpruned.contains(module))));
        order.sorted(List.copyOf(handlers.keySet()), step -> step)
                .forEach(step -> blocks.step(handlers.getOrDefault(step, List.of()), step));
        risks.forEach((risk, names) -> blocks.risk(risk.nodes(), risk.of(names), false));
        newNodes.block().ifPresent(blocks::block);
        List<Problem> refusals = diff.refusals();
        refusals.forEach(problem ->
                blocks.block(new Failure(Messages.text("DiffReport.refused"), problem.toString()).block(layout)));
        blocks.warnings(diff.warnings().stream()
                .map(warning -> warning(warning, diff.newWarnings().contains(warning)))
                .toList());
        diff.problems().stream()
                .filter(problem -> !refusals.contains(problem))
                .forEach(problem -> blocks.block(new Failure("Error", problem.toString()).block(layout)));
        return blocks.list();
    }

    private void add(DiffStep one) {
        ReportedStep step = step(one);
        List<String> nodes = one.difference().nodes();
        boolean values = step.is(StepRole.VALUES);
        boolean inherited = one.scope() == Scope.NEW_NODE && layout.folds();
        if (values || !inherited) {
            blocks.dangers(nodes, step, true);
        }
        if (inherited || layout.folds() && step.is(StepRole.NODE) && step.kind() == RowMark.NEW) {
            newNodes.add(nodes, step, one.notes().possibleRisks().size());
            return;
        }
        for (String text : one.notes().possibleRisks()) {
            // A ready module can have the same risk for each of many objects.
            String general = layout.isBrief(step.module()) && step.is(StepRole.PACKAGE)
                    ? text.replace(" " + step.name() + " ", NAMES)
                    : text;
            risks.computeIfAbsent(new Risk(step.module(), step.type(), general, nodes), any -> new LinkedHashSet<>())
                    .add(step.name());
        }
        if (one.scope() == Scope.DROPPED_MODULE && layout.folds()) {
            for (String node : nodes) {
                dropped.computeIfAbsent(List.of(node, step.module()), any -> new ArrayList<>())
                        .add(step);
                if (one.notes().needsPruning()) {
                    unpruned.add(List.of(node, step.module()));
                }
            }
        } else if (!values || layout.isBrief(step.module())) {
            blocks.step(nodes, step);
        }
        List<ReportedStep> notified = one.handlers().stream()
                .map(handler -> ReportedStep.of(handler, List.of()).withCaveat(caveat(handler, null)))
                .toList();
        order.add(notified);
        notified.stream().filter(handler -> !handler.isIdle()).forEach(handler -> blocks.dangers(nodes, handler, true));
        notified.forEach(handler ->
                handlers.computeIfAbsent(handler, any -> new ArrayList<>()).addAll(nodes));
    }

    /** One step that counts what goes with a module, and what stays. */
    private static ReportedStep droppedModule(List<ReportedStep> steps, boolean ifPruned) {
        List<ReportedStep> going = steps.stream()
                .filter(step -> step.kind() == RowMark.REMOVED && !step.is(StepRole.MODULE))
                .toList();
        int staying = (int) steps.stream()
                .filter(step -> step.kind() == RowMark.NONE && !step.remarks().isEmpty())
                .count();
        List<String> parts = new ArrayList<>();
        if (!going.isEmpty()) {
            parts.add(LoopRows.groups(going, ReadyRows::noun, 1).stream()
                    .map(same -> same.size() == 1
                            ? same.get(0).subject()
                            : Messages.count(same.size(), ReadyRows.noun(same.get(0))))
                    .collect(Collectors.joining(", ")));
        }
        if (staying > 0) {
            parts.add(Messages.text("DiffReport.staying", Messages.count(staying, "item")));
        }
        if (ifPruned) {
            parts.add(Messages.text("DiffReport.withPruning"));
        }
        String module = steps.get(0).module();
        return ReportedStep.of(
                        StepSummary.of(
                                "", Messages.text("DiffReport.module"), module, Step.Kind.REMOVE, StepRole.MODULE),
                        List.of())
                .withRemarks(parts.isEmpty() ? parts : List.of(String.join("; ", parts)))
                .withPlaces(steps.stream()
                        .flatMap(step -> step.places().stream())
                        .distinct()
                        .toList());
    }

    private static ReportedStep step(DiffStep one) {
        FoundDifference difference = one.difference();
        String source = difference.details().stream()
                .filter(detail -> detail.what().equals("source"))
                .map(detail -> Messages.text("StepRows.copy", detail.to()))
                .findFirst()
                .orElse(null);
        List<ChangeRow> changes = one.changes().stream()
                .map(change -> change.diff() == null ? change : change.withPreview(source))
                .toList();
        return ReportedStep.of(one.summary(), changes)
                .withTitle(one.notes().title())
                .withRemarks(Stream.concat(
                                one.notes().remarks().stream(),
                                one.notes().needsPruning()
                                        ? Stream.of(Messages.text("DiffReport.withPruning"))
                                        : Stream.empty())
                        .toList())
                .withCaveat(caveat(one.summary(), difference.doubt()))
                .withPlaces(difference.causes().stream()
                        .filter(cause -> !cause.old()
                                || !difference
                                        .causes()
                                        .contains(new FoundDifference.Cause(cause.file(), cause.line(), false)))
                        .map(FoundDifference.Cause::toString)
                        .toList());
    }

    private static ReportedStep.@Nullable Caveat caveat(StepSummary step, @Nullable String reason) {
        if (step.certainty() == StepSummary.Certainty.RECHECKED) {
            return new ReportedStep.Caveat(Messages.text("StepRows.holds"), null);
        }
        String words = switch (step.kind()) {
            case CREATE -> Messages.text("DiffReport.mayCome");
            case REMOVE -> Messages.text("DiffReport.mayGo");
            case RUN -> Messages.text("DiffReport.mayRun");
            default -> Messages.text("DiffReport.mayChange");
        };
        return step.certainty() == StepSummary.Certainty.CERTAIN ? null : new ReportedStep.Caveat(words, reason);
    }

    private static String warning(Problem warning, boolean ofNew) {
        String line = warning.toString().lines().findFirst().orElse("");
        if (!ofNew
                && warning.code() != ProblemCode.WORKSPACE_UNUSED_FILE
                && warning.code() != ProblemCode.WORKSPACE_UNUSED_KEY) {
            return Messages.text("DiffReport.inOld", line);
        }
        return (warning.other() == null ? line : line + " (" + warning.other() + ")")
                + (warning.hint() == null ? "" : "\n" + warning.hint());
    }
}
