package dev.suil.ssh.internal.report;

import dev.suil.internal.step.StepKind;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.OperationEnded;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The report for a past run. */
public final class RunReport {

    /** A step of these types has not run unless it has an operation. Others can share that of an earlier step. */
    private static final Set<String> ALONE = Set.of("service", "command", "wait_for", "http");

    private static final String HANDLER = "handler ";

    private RunReport() {}

    /** @param nodes the nodes to show */
    public static List<Block> blocks(PastRun run, List<String> nodes, Layout layout) {
        ReportBlocks blocks = new ReportBlocks(layout);
        nodes.stream().flatMap(name -> run.node(name).stream()).forEach(node -> {
            add(node, blocks);
            if (layout.verbose()) {
                blocks.block(times(node));
            }
        });
        return blocks.list();
    }

    private static Block times(NodeRecord node) {
        List<Row> rows = new ArrayList<>();
        node.steps().forEach(step -> rows.add(Row.of(RowMark.NONE, "step " + step.step(), step.took() + " ms")));
        node.operations()
                .forEach(one -> rows.add(Row.of(RowMark.RUNS, one.summary(), one.outcome(), one.took() + " ms")
                        .withNotes(
                                one.outcome().equals("done")
                                        ? List.of()
                                        : one.output().lines().map("| "::concat).toList())
                        .withAside(PlanSteps.module(one.module()))));
        return Block.of(Kind.CHANGES, Messages.text("RunReport.operations", node.node()), List.of(node.node()), rows);
    }

    private static void add(NodeRecord node, ReportBlocks blocks) {
        Set<String> started =
                node.operations().stream().map(NodeRecord.Operation::resource).collect(Collectors.toSet());
        Set<String> done = node.operations().stream()
                .filter(operation -> operation.outcome().equals("done"))
                .map(NodeRecord.Operation::resource)
                .collect(Collectors.toCollection(HashSet::new));
        // A handler that has failed runs again with the old files.
        node.operations().stream()
                .filter(one -> node.message() != null && !one.outcome().equals("done"))
                .forEach(one -> done.remove(one.resource()));
        List<PlannedNode.Handler> handlers = node.operations().stream()
                .filter(one -> one.resource().startsWith(HANDLER))
                .map(one ->
                        new PlannedNode.Handler(one.module(), one.resource().substring(HANDLER.length()), false, null))
                .toList();
        List<PlannedNode.Resource> resources = node.planned().stream()
                .map(one -> new PlannedNode.Resource(
                        one.module(), one.resource(), one.place(), one.changes(), List.of(), false, null, one.title()))
                .toList();
        PlannedNode plan = new PlannedNode(
                node.node(),
                node.phase(),
                node.result(),
                node.message(),
                List.of(),
                resources,
                handlers,
                node.risks(),
                node.leftovers());
        List<ReportedStep> steps = PlanSteps.of(plan);
        List<ReportedStep> made = new ArrayList<>();
        boolean ran = false;
        for (int i = 0; i < steps.size(); i++) {
            ReportedStep step = steps.get(i);
            String id = i < resources.size() ? resources.get(i).resource() : HANDLER + step.name();
            ran = started.contains(id)
                    ? done.contains(id)
                    : (ran || node.message() == null)
                            && !ALONE.contains(step.type())
                            && step.kind() != RowMark.RUNS
                            && step.changes().stream().noneMatch(change -> StepKind.isUnknown(change.from()));
            if (ran) {
                made.add(step);
            }
            String doubt = node.message() == null && !started.contains(id)
                    ? PlanSteps.notNeeded()
                    : Messages.text("RunReport.notDone");
            blocks.step(List.of(node.node()), ran ? step : step.withDoubt(doubt));
        }
        blocks.dangers(plan, made);
        blocks.leftovers(plan);
        if (node.message() != null) {
            List<OperationEnded> operations = node.operations().stream()
                    .map(one -> new OperationEnded(
                            node.node(),
                            one.module(),
                            one.resource(),
                            one.summary(),
                            Objects.requireNonNullElse(one.status(), -1),
                            one.output(),
                            Duration.ofMillis(one.took())))
                    .toList();
            Map<String, String> planned = new LinkedHashMap<>();
            resources.forEach(one -> planned.put(one.resource(), Objects.toString(one.place(), "")));
            blocks.failure(node.node(), new Failure(node.result(), node.message(), node.hint(), planned, operations));
        }
    }
}
