package dev.suil.ssh.internal.report;

import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.step.NodeGroup;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step.Outcome;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.report.ChangeReport.Kind;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.stored.RecordedNode;
import dev.suil.ssh.internal.stored.RecordedRun;
import dev.suil.ssh.internal.stored.StoredRecord;
import dev.suil.ssh.internal.stored.StoredRows;
import dev.suil.ssh.report.Diffs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report for a past run. */
public final class RunReport {

    private final RecordedRun run;
    private final List<String> nodes;
    private final Layout layout;

    /**
     * @param nodes the nodes to show
     * @param verbose whether to add the steps and the operations of each node
     */
    public RunReport(PastRun run, List<String> nodes, Path workspace, int width, Diffs diffs, boolean verbose) {
        this.run = RecordedRun.of(run);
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
        for (RecordedNode recorded :
                nodes.stream().flatMap(name -> run.recorded(name).stream()).toList()) {
            StoredRecord node = recorded.record();
            layout.groups()
                    .put(
                            node.node(),
                            Objects.requireNonNullElse(recorded.outcomes().group(), new NodeGroup("", node.role())));
            add(recorded, blocks);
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

    private static Block times(StoredRecord node) {
        List<Row> rows = new ArrayList<>();
        node.steps().forEach(step -> rows.add(Row.of(RowMark.NONE, "step " + step.step(), step.took() + " ms")));
        node.operations()
                .forEach(one -> rows.add(Row.of(RowMark.RUNS, one.summary(), one.outcome(), one.took() + " ms")
                        .withNotes(
                                one.outcome().equals("done")
                                        ? List.of()
                                        : one.output().lines().map("| "::concat).toList())
                        .withAside(StepSummaries.shown(one.module()))));
        return Block.of(Kind.CHANGES, Messages.text("RunReport.operations", node.node()), List.of(node.node()), rows);
    }

    /** The message, and what else the record says of the failure. */
    private static String message(StoredRecord node, String message) {
        Stream<String> remaining = node.remaining().stream()
                .filter(left -> !message.contains(left.resource()))
                .map(left ->
                        Messages.text("RunReport.stillDiffers", left.resource(), String.join(", ", left.differs())));
        Stream<String> problems = node.problems().stream().filter(problem -> !message.contains(problem));
        return message + Stream.concat(remaining, problems).map("\n"::concat).collect(Collectors.joining());
    }

    private static void add(RecordedNode recorded, ReportBlocks blocks) {
        StoredRecord node = recorded.record();
        PlanSummary summary = recorded.outcomes();
        Set<String> sent =
                node.planned().stream().map(StoredRecord.Planned::resource).collect(Collectors.toSet());
        List<ReportedStep> steps = StoredRows.of(node, summary).stream()
                .sorted(Comparator.comparing(row -> row.step().role() == StepRole.HANDLER))
                .map(row -> step(row, sent.contains(row.step().resource()), node.leftovers()))
                .toList();
        steps.forEach(step -> blocks.step(List.of(node.node()), step));
        // A step that has failed, or whose outcome is unknown, may have done a part of its work.
        List<ReportedStep> made = steps.stream()
                .filter(step -> step.summary().outcome() != Outcome.NOT_REACHED
                        && step.summary().outcome() != Outcome.TAKEN_BACK)
                .toList();
        blocks.dangers(node.node(), summary, made, node.leftovers());
        blocks.leftovers(node.node(), summary, node.leftovers());
        if (node.message() != null) {
            Map<String, String> places = new HashMap<>();
            node.planned()
                    .forEach(one ->
                            Optional.ofNullable(one.place()).ifPresent(place -> places.put(one.resource(), place)));
            blocks.failure(
                    node.node(),
                    new Failure(
                            node.result(),
                            message(node, node.message()),
                            node.hint(),
                            summary,
                            places,
                            recorded.operations()));
        }
    }

    /** @param sent false for a handler, and for an undecided step that was never sent */
    private static ReportedStep step(PlanRow row, boolean sent, List<PlannedLeftover> leftovers) {
        Outcome outcome = Objects.requireNonNullElse(row.step().outcome(), Outcome.UNKNOWN);
        ReportedStep step = sent ? PlanSteps.of(row, leftovers) : ReportedStep.of(row.step(), List.of());
        return outcome == Outcome.DONE ? step : step.withCaveat(new ReportedStep.Caveat(Failure.words(outcome), null));
    }
}
