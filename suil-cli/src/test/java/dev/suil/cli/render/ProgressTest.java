package dev.suil.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.suil.Run;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.plan.Step;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.ProgressJson;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.event.EndedRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.report.Diffs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class ProgressTest {

    private static final Duration TOOK = Duration.ofMillis(1234);
    private static final ChangeRow DIFF = ChangeRow.of("content", null, null, "@@ -1 +1 @@\n-old\n+new\n");
    private static final ChangeRow MODE = ChangeRow.of("mode", "0600", "0644", null);
    private static final ChangeRow SECRET = ChangeRow.secret("content");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private CiSections sections = CiSections.NONE;

    @Test
    void applyOfOneFileAndAReloadTakesSixLinesBesideItsDiff() {
        report(
                0,
                false,
                new Events.PhaseStarted("main", List.of("a")),
                new Events.NodeStarted("a"),
                planned(DIFF, MODE),
                new Events.HandlerPlanned("a", "nginx", "reload nginx", false),
                next(),
                new Events.Notice("a", "the code of nginx has changed", NoticeCode.CODE_CHANGED),
                operation("a", "write /etc/motd", 0, "", TOOK),
                new Events.NodeEnded("a", NodeResult.CHANGED, 1, null, null, TOOK, null, null),
                recorded(Map.of("a", NodeResult.CHANGED)));

        assertThat(out() + err()).isEqualTo("""
                a
                  nginx
                    ~ file /etc/motd  mode: 0600 -> 0644                  modules/nginx/module.yaml:3
                      -old
                      +new
                    > reload nginx

                1 changed (1.2 s), recorded in .runs/1
                """);
    }

    @Test
    void beforeAndAfterCommandsAreShownWithTheirHosts() {
        report(
                0,
                false,
                new Events.CommandPlanned("a", "before", List.of("lb-01", "lb-02"), "drain a"),
                planned(MODE),
                new Events.CommandPlanned("a", "after", List.of("lb-01", "lb-02"), "enable a"),
                next());

        assertThat(out())
                .startsWith("a\n  > before the change, on lb-01, lb-02: drain a\n  nginx\n")
                .endsWith("\n  > after the change, on lb-01, lb-02: enable a\n");
    }

    @Test
    void undecidedStepIsMarkedAndReportedIfItRuns() {
        RunEvent.ResourcePlanned perhaps = resourcePlanned(
                "a", "nginx", new ResourceId("file", "/etc/motd"), null, List.of(MODE), List.of("x"), true, null);
        report(
                0,
                false,
                new Events.NodeStarted("a"),
                perhaps,
                new Events.HandlerPlanned("a", "nginx", "reload nginx", true),
                next(),
                operation("a", "write /etc/motd", 0, "", TOOK));

        assertThat(out()).isEqualTo("""
                a
                  nginx
                    ? file /etc/motd  decided during the apply, mode: 0600 -> 0644
                    ? reload nginx  decided during the apply
                """);
        assertThat(err()).isEqualTo("  write /etc/motd (1.2 s)\n");
    }

    @Test
    void slowStepHasALineThatNamesItsNodeIfOthersRunToo() {
        Duration slow = Duration.ofSeconds(6);
        report(
                0,
                false,
                new Events.NodeStarted("a"),
                planned(MODE),
                next(),
                operation("a", "install x", 0, "", slow),
                new Events.NodeStarted("b"),
                operation("a", "install y", 0, "", slow));

        assertThat(err()).isEqualTo("  install x (6.0 s)\na: install y (6.0 s)\n");
    }

    @Test
    void runningStepIsReportedAfterTenSecondsAndThenOnceAMinute() {
        ProgressText text = text(0, new Colours(false), Integer.MAX_VALUE, Diffs.SHORT, false);
        text.on(new Events.OperationStarted("a", "app", "file /x", "write /x"));
        text.on(new Events.TransferProgressed("a", "app", "file /x", "write /x", 30L << 20, 100L << 20));
        IntStream.range(0, 119).forEach(second -> text.tick());

        assertThat(err().lines()).hasSize(2).startsWith("a: write /x: 30 of 100 MiB (30%) (running for 10 s)");
    }

    @Test
    void secretChangeHidesOldAndNewValues() {
        report(0, false, planned(SECRET), next());

        assertThat(out()).contains("content differs (secret)");
    }

    @Test
    void narrowTerminalPutsDetailsBelowAndKeepsTheEndOfAChangedLine() {
        RunListener listener = text(0, new Colours(false), 36, Diffs.SHORT, false);
        String diff = "@@ -1 +1,2 @@\n " + "same ".repeat(9) + "\n+allow from 192.0.2.1 192.0.2.2 and all\n";
        listener.on(planned(ChangeRow.of("content", null, null, diff), MODE));
        listener.on(next());

        assertThat(out()).isEqualTo("""
                a
                  nginx
                    ~ file /etc/motd
                        modules/nginx/module.yaml:3
                        mode: 0600 -> 0644
                       same same same same same …
                      +allow from 192.0.2.1
                        192.0.2.2 and all
                """);
    }

    @Test
    void nodesWithTheSamePlanShareALineInAnApplyAndABlockInADryRun() {
        for (boolean dryRun : List.of(false, true)) {
            out.reset();
            fleet(dryRun, CiSections.NONE, node -> List.of(planned(node, MODE)));

            assertThat(out())
                    .containsOnlyOnce("/etc/motd")
                    .contains(
                            dryRun
                                    ? "30 nodes: n0, n1, n2 and 27 more\n"
                                    : "29 nodes: n1, n2, n3 and 26 more: as on n0\n");
        }
    }

    @Test
    void fleetWithNothingToDoNeedsOnlyItsWarningsAndTheSummary() {
        fleet(false, CiSections.NONE, node -> List.of(new Events.Notice(node, "old", NoticeCode.NOT_IN_FORCE)));

        assertThat(err()).isEqualTo("n0: warning: old\n29 nodes: n1, n2, n3 and 26 more: warning: old\n");
        assertThat(out().strip()).isEqualTo("30 unchanged: nothing to do (1.2 s), recorded in .runs/1");
    }

    @Test
    void dryRunGivesOneCommandForAllNodesThatNeedConsent() {
        fleet(
                true,
                CiSections.NONE,
                node -> node.matches("n[01]")
                        ? List.of(new Events.Notice(
                                node, "agree: suil apply --node " + node + " --prune", NoticeCode.NEEDS_REVIEW))
                        : List.of());

        assertThat(err()).isEqualTo("n0, n1: agree: suil apply --node n0 --node n1 --prune\n");
    }

    @Test
    void quietRunNamesTheRisksOfEachNode() {
        RunListener text = text(-1, new Colours(false), Integer.MAX_VALUE, Diffs.SHORT, false);
        for (String node : List.of("a", "b")) {
            text.on(new Events.RiskPlanned(node, "m", "data goes"));
            text.on(planned(node, MODE));
            text.on(new Events.StepStarted(node, Events.Stage.APPLY));
        }

        assertThat(out()).isEqualTo("Risks on a\n  m: data goes\n\nRisks on b\n  m: data goes\n");
    }

    @Test
    void logIsNeverSilentForMoreThanAMinute() {
        ProgressText text = text(0, new Colours(false), Integer.MAX_VALUE, Diffs.SHORT, false);
        text.on(new Events.NodeEnded("a", NodeResult.UNCHANGED, 0, null, null, TOOK, null, null));
        IntStream.range(0, 119).forEach(second -> text.tick());

        assertThat(err()).isEqualTo("1 node done so far\n");
    }

    @Test
    void buildLogCanCollapseChangesButNoRisk() {
        fleet(
                true,
                CiSections.of(Map.of("GITHUB_ACTIONS", "true"), Clock.systemUTC()),
                node -> node.equals("n0")
                        ? List.of(new Events.RiskPlanned(node, "(checkout)", "it is behind"), planned(node, MODE))
                        : List.of());

        assertThat(out())
                .startsWith("Risks on n0\n  it is behind\n\n::group::n0\nn0\n")
                .contains("3\n::endgroup::\n");
    }

    @Test
    void longNoticeIsTruncatedUnlessFullOutputIsRequested() {
        RunEvent notice = new Events.Notice("a", "many:" + "\n  one".repeat(3000), NoticeCode.OTHER);

        report(0, false, notice);
        assertThat(err())
                .startsWith("a: many:\n  one\n")
                .hasLineCount(11)
                .endsWith("  ... and 2991 more; -v shows all\n");
        err.reset();
        report(1, false, notice);
        assertThat(err()).hasLineCount(3001);
    }

    @Test
    void longDiffIsTruncatedUnlessFullOutputIsRequested() {
        String lines = IntStream.range(0, 100)
                .mapToObj(i -> "+line " + i + " of many\n")
                .collect(Collectors.joining());
        ChangeRow change = ChangeRow.of("content", null, null, "@@ -0,0 +1,100 @@\n" + lines);

        RunListener shortly = text(0, new Colours(false), 80, Diffs.SHORT, false);
        shortly.on(planned(change));
        shortly.on(next());

        assertThat(out()).contains("+line 39 of many\n      ... 60 more lines, which --diff full shows\n");
        out.reset();
        RunListener fully = text(0, new Colours(false), 80, Diffs.FULL, false);
        fully.on(planned(change));
        fully.on(next());
        assertThat(out()).contains("+line 99 of many").doesNotContain("more lines");
    }

    @Test
    void coloursAreUsedOnlyOnATerminal() {
        report(0, false, planned(DIFF), next());
        assertThat(out()).doesNotContain("\u001B");

        report(0, true, planned(DIFF), next());
        assertThat(out()).contains("\u001B[32m+new\u001B[0m").contains("\u001B[31m-old\u001B[0m");
    }

    @Test
    void failureGivesItsReasonPlaceStateAndNextCommandOnce() {
        String message = "file /etc/motd (modules/nginx/module.yaml:3:5): 'write /etc/motd' failed with status 1: full";
        report(
                0,
                false,
                planned(MODE),
                resourcePlanned(
                        "a",
                        "nginx",
                        new ResourceId("file", "/x"),
                        null,
                        List.of(MODE),
                        List.of("chmod /x"),
                        false,
                        null),
                next(),
                operation("a", "write /etc/motd", 1, "writing\nfull\n", TOOK),
                new Events.StepsEnded(
                        "a",
                        PlanSummary.NONE.ended(
                                List.of(StepSummary.of("nginx", "file", "/x", Step.Kind.CHANGE, StepRole.FILE)
                                        .with(Step.Outcome.NOT_REACHED)),
                                new PlanSummary.Failed(
                                        "'write /etc/motd' failed with status 1: full",
                                        "file /etc/motd (modules/nginx/module.yaml:3:5)"))),
                new Events.NodeEnded(
                        "a",
                        NodeResult.FAILED,
                        0,
                        message + "\nthe host undid it",
                        "free some space",
                        TOOK,
                        FailureCode.OTHER,
                        null),
                recorded(Map.of("a", NodeResult.FAILED, "b", NodeResult.NOT_REACHED)));

        assertThat(err()).isEqualTo("""

                a failed: 'write /etc/motd' failed with status 1: full
                  | writing
                  | full
                  in file /etc/motd (modules/nginx/module.yaml:3:5)
                  the host undid it
                  not reached: file /x
                  free some space
                """);
        assertThat(out()).endsWith("""

                1 failed, 1 not reached (1.2 s), recorded in .runs/1
                Fix the cause, then: suil apply --failed-of last --confirm
                """);
    }

    @Test
    void equalFailuresShareABlockAtTheEndAndAreAnnouncedIfTheRunGoesOn() {
        report(
                0,
                false,
                new Events.NodeEnded(
                        "b", NodeResult.FAILED, 0, "no route to host", "check the name", TOOK, FailureCode.OTHER, null),
                planned(MODE),
                next(),
                new Events.NodeEnded(
                        "c", NodeResult.FAILED, 0, "no route to host", "check the name", TOOK, FailureCode.OTHER, null),
                ended(NodeResult.FAILED));

        assertThat(err()).isEqualTo("""
                b failed; the reason follows at the end

                b, c failed: no route to host
                  nothing was changed
                  check the name
                """);
    }

    @Test
    void quietShowsOnlyFailuresAndTheSummary() {
        report(
                -1,
                false,
                new Events.PhaseStarted("main", List.of("a")),
                new Events.NodeStarted("a"),
                planned(DIFF),
                new Events.NodeEnded("a", NodeResult.CHANGED, 1, null, null, TOOK, null, null),
                ended(NodeResult.CHANGED));

        assertThat(err()).isEmpty();
        assertThat(out()).isEqualTo("1 changed (1.2 s)\n");
    }

    @Test
    void unchangedModuleAndQuickOperationAreShownOnlyOnRequest() {
        RunEvent[] events = {new Events.ModuleUnchanged("a", "m", true), operation("a", "write /x", 0, "", TOOK)};
        report(0, false, events);
        assertThat(err()).isEmpty();

        report(1, false, events);
        assertThat(err()).isEqualTo("a: m: nothing to do\na: nginx: write /x (1.2 s)\n");
    }

    @ParameterizedTest
    @CsvSource({
        "UNCHANGED, 1 unchanged: nothing to do",
        "CHANGED, 1 changed (",
        "WOULD_CHANGE, 1 would change",
        "FAILED, 1 failed",
        "NOT_REACHED, 1 not reached",
        "INTERRUPTED, 1 interrupted"
    })
    void summaryCountsNodesByResult(NodeResult result, String text) {
        report(0, false, ended(result));

        assertThat(out()).startsWith(text);
    }

    @Test
    void factsRunReportsNodesAsRead() {
        RunListener listener = text(0, new Colours(false), Integer.MAX_VALUE, Diffs.SHORT, true);

        listener.on(new Events.NodeEnded("a", NodeResult.UNCHANGED, 0, null, null, TOOK, null, null));
        listener.on(ended(NodeResult.UNCHANGED));

        assertThat(out()).isEqualTo("1 read (1.2 s)\n");
    }

    @ParameterizedTest
    @MethodSource("events")
    void everyEventIsOneLineOfJsonThatNamesItsKind(RunEvent event) throws IOException {
        new ProgressJson(print(out)).on(event);

        assertThat(out()).endsWith("}\n").containsOnlyOnce("\n");
        JsonNode json = new JsonMapper().readTree(out());
        assertThat(json.get("event").asText().replace("_", ""))
                .isEqualToIgnoringCase(event.getClass().getSimpleName());
        Arrays.stream(event.getClass().getRecordComponents())
                .filter(component -> component.getName().equals("node"))
                .forEach(component -> assertThat(json.get("node").asText()).isEqualTo("a"));
    }

    static List<RunEvent> events() {
        return List.of(
                new Events.PhaseStarted("main", List.of("a")),
                new Events.PhaseEnded("main"),
                new Events.NodeStarted("a"),
                new Events.StepStarted("a", Events.Stage.FACTS_AGAIN),
                new Events.StepEnded("a", Events.Stage.FACTS_AGAIN, TOOK),
                new Events.Notice("a", "a lock is waited for", NoticeCode.OTHER),
                new Events.ModuleUnchanged("a", "m", true),
                planned(DIFF, SECRET),
                new Events.HandlerPlanned("a", "m", "reload nginx", false),
                new Events.OperationStarted("a", "m", "file /x", "write /x"),
                new Events.OperationEnded("a", "m", "file /x", "write /x", 1, "one\ntwo\n", TOOK),
                new Events.NodeEnded("a", NodeResult.FAILED, 1, "lost", null, TOOK, FailureCode.OTHER, null),
                ended(NodeResult.UNCHANGED));
    }

    private void fleet(boolean dryRun, CiSections inLog, Function<String, List<RunEvent>> events) {
        sections = inLog;
        RunListener listener = text(0, new Colours(false), Integer.MAX_VALUE, Diffs.SHORT, false);
        listener.on(new Events.RunStarted(
                new ResolvedRun(Run.all(), List.of(), List.of(), List.of(), List.of(), List.of(), null), dryRun));
        Map<String, NodeResult> nodes = new LinkedHashMap<>();
        for (int i = 0; i < 30; i++) {
            String node = "n" + i;
            nodes.put(node, NodeResult.UNCHANGED);
            listener.on(new Events.NodeStarted(node));
            events.apply(node).forEach(listener::on);
            listener.on(new Events.NodeEnded(node, NodeResult.UNCHANGED, 0, null, null, TOOK, null, null));
        }
        listener.on(recorded(nodes));
    }

    private static RunEvent operation(String node, String summary, int status, String output, Duration took) {
        return new Events.OperationEnded(node, "nginx", "file /etc/motd", summary, status, output, took);
    }

    private static RunEvent recorded(Map<String, NodeResult> nodes) {
        return new Events.RunEnded(
                new EndedRun(Run.all(), nodes, false, List.of(), Map.of(), List.of()),
                Optional.of(Path.of("/w/.runs/1")),
                TOOK);
    }

    private static RunEvent.ResourcePlanned planned(ChangeRow... changes) {
        return planned("a", changes);
    }

    private static RunEvent.ResourcePlanned planned(String node, ChangeRow... changes) {
        return resourcePlanned(
                node,
                "nginx",
                new ResourceId("file", "/etc/motd"),
                new Origin("modules/nginx/module.yaml", 3, 5),
                List.of(changes),
                List.of("write /etc/motd"),
                false,
                null);
    }

    private static RunEvent.RunEnded ended(NodeResult result) {
        return new Events.RunEnded(
                new EndedRun(Run.all(), Map.of("a", result), false, List.of(), Map.of(), List.of()),
                Optional.empty(),
                TOOK);
    }

    private void report(int verbosity, boolean colours, RunEvent... events) {
        RunListener listener = text(verbosity, new Colours(colours), Integer.MAX_VALUE, Diffs.SHORT, false);
        for (RunEvent event : events) {
            listener.on(event);
        }
    }

    private ProgressText text(int verbosity, Colours colours, int width, Diffs diffs, boolean readingOnly) {
        return new ProgressText(
                new ProgressText.Target(print(out), colours),
                new ProgressText.Target(print(err), new Colours(false)),
                new ProgressText.View(null, width, diffs, Path.of("/w"), sections, "--confirm"),
                verbosity,
                readingOnly);
    }

    /** The event that starts the node's next step. By then, all its changes are known. */
    private static RunEvent next() {
        return new Events.StepStarted("a", Events.Stage.APPLY);
    }

    private static PrintStream print(ByteArrayOutputStream target) {
        return new PrintStream(target, false, StandardCharsets.UTF_8);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private static RunEvent.ResourcePlanned resourcePlanned(
            String node,
            String module,
            ResourceId id,
            Origin place,
            List<ChangeRow> changes,
            List<String> operations,
            boolean undecided,
            String title) {
        StepSummary step = StepSummary.of(module, id.type(), id.name(), Step.Kind.CHANGE, StepRole.OTHER)
                .with(undecided ? StepSummary.Certainty.UNDECIDED : StepSummary.Certainty.CERTAIN, null);
        return new Events.ResourcePlanned(
                node, module, new PlanRow(step, changes, Objects.toString(place, null), title, operations));
    }
}
