package dev.suil.ssh.internal.report;

import dev.suil.internal.step.StepKind;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.OperationEnded;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.report.Diffs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report for a past run. */
public final class RunReport {

    /** Steps of these types can share the operation of the step before. */
    private static final Set<String> JOINED = Set.of("package", "sysctl", "file", "firewall");

    private static final String HANDLER = "handler ";

    private final PastRun run;
    private final List<String> nodes;
    private final Layout layout;

    /**
     * @param nodes the nodes to show
     * @param verbose whether to add the steps and the operations of each node
     */
    public RunReport(PastRun run, List<String> nodes, Path workspace, int width, Diffs diffs, boolean verbose) {
        this.run = run;
        this.nodes = nodes;
        this.layout = Layout.of(workspace, width, diffs, verbose);
    }

    /** @param heading the title, and the sentences that go with it */
    public String text(List<String> heading, Colours colours) {
        return new ReportText(layout, colours).of(report(heading));
    }

    public String markdown(List<String> heading) {
        return ReportMarkdown.of(report(heading));
    }

    /** @param appendix HTML that follows the report */
    public String html(List<String> heading, String appendix) {
        return ReportHtml.of(report(heading), appendix);
    }

    private ChangeReport report(List<String> heading) {
        ReportBlocks blocks = new ReportBlocks(layout);
        for (NodeRecord node :
                nodes.stream().flatMap(name -> run.node(name).stream()).toList()) {
            add(node, blocks);
            if (layout.verbose()) {
                blocks.block(times(node));
            }
        }
        List<String> lines = new ArrayList<>(heading);
        for (String result : List.of("unchanged", "not_reached", "interrupted")) {
            List<String> same = nodes.stream()
                    .filter(node -> result.equals(run.record().nodes().get(node)))
                    .toList();
            if (!same.isEmpty()) {
                lines.add(result.replace('_', ' ') + ": " + layout.names(same));
            }
        }
        lines.replaceAll(TerminalSanitizer::inLine);
        return new ChangeReport(lines.get(0), lines.subList(1, lines.size()), blocks.list());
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

    private static boolean isCertain(ReportedStep step) {
        return step.kind() != RowMark.RUNS
                && !step.type().equals("service")
                && step.changes().stream().noneMatch(change -> StepKind.isUnknown(change.from()));
    }

    /** Only the message of a record says what was taken back. */
    private static boolean isTakenBack(ReportedStep step, String message) {
        return message.lines()
                .map(String::strip)
                .anyMatch(line -> line.startsWith(Messages.text("Confirmation.undone", ""))
                        || Stream.of(Messages.text("WentBack.restored", ""), Messages.text("WentBack.removed", ""))
                                .anyMatch(start -> line.startsWith(start)
                                        && List.of(line.substring(start.length())
                                                        .split(", | and ", -1))
                                                .contains(step.path())));
    }

    /** The message, and what else the record says of the failure. */
    private static String message(NodeRecord node, String message) {
        Stream<String> remaining = node.remaining().stream()
                .filter(left -> !message.contains(left.resource()))
                .map(left ->
                        Messages.text("RunReport.stillDiffers", left.resource(), String.join(", ", left.differs())));
        Stream<String> problems = node.problems().stream().filter(problem -> !message.contains(problem));
        return message + Stream.concat(remaining, problems).map("\n"::concat).collect(Collectors.joining());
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
        String message = node.message();
        Set<String> joined = new HashSet<>();
        boolean finished = message == null && !node.result().equals("interrupted");
        boolean ran = false;
        for (int i = 0; i < steps.size(); i++) {
            ReportedStep step = steps.get(i);
            String id = i < resources.size() ? resources.get(i).resource() : HANDLER + step.name();
            boolean joins = finished
                    || ran
                            && steps.get(i - 1).module().equals(step.module())
                            && steps.get(i - 1).type().equals(step.type())
                            && JOINED.contains(step.type());
            ran = started.contains(id) ? done.contains(id) : joins && isCertain(step);
            String doubt;
            if (ran) {
                if (!started.contains(id)) {
                    joined.add(id);
                }
                doubt = message != null && isTakenBack(step, message) ? Messages.text("RunReport.takenBack") : null;
            } else if (started.contains(id)) {
                doubt = "failed";
            } else {
                doubt = finished ? PlanSteps.notNeeded() : Messages.text("RunReport.notDone");
            }
            if (doubt == null) {
                made.add(step);
            }
            blocks.step(List.of(node.node()), step.withDoubt(doubt));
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
            blocks.failure(
                    node.node(),
                    new Failure(
                            node.result(), message(node, node.message()), node.hint(), planned, joined, operations));
        }
    }
}
