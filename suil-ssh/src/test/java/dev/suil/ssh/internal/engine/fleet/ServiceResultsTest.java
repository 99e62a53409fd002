package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Run;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.ssh.LogEntry;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.records.LogLine;
import dev.suil.ssh.internal.stored.RecordedRun;
import dev.suil.ssh.report.Report;
import dev.suil.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service plans, applies, and acts on the result without reading messages. */
@Tag(Tier.VERIFY)
final class ServiceResultsTest extends WorkspaceFixture {

    private static final Run A = Run.node("a");

    @BeforeEach
    void twoNodes() throws IOException {
        write("data/common.yaml", "deployment: {}");
        write("data/roles/web.yaml", "modules: [web]", "web: {text: x}");
        write("data/nodes/a.yaml", "role: web");
        write("data/nodes/b.yaml", "role: web");
        fileAnd("");
    }

    @Test
    void approvalIsInTheRecordAndInTheLogOfTheHost() throws IOException {
        String reason = "it's \"late\"\n$HOME #5 ü";
        SuilRun run = SuilRun.of(open(), A, settings.withApproval("ann", reason));
        SavedPlan plan = stored(run.plan());
        assertThat(root.resolve("a")).doesNotExist();
        assertThat(plan.ok() && plan.changes()).isTrue();
        Report report = Report.of(plan);
        assertThat(List.of(report.text(), report.markdown(), report.html())).allMatch(text -> text.contains("+x"));

        assertThat(run.apply(plan).changed()).containsExactly("a");

        List<LogEntry> log = new ArrayList<>();
        on(A).history(Instant.EPOCH, (node, entries) -> log.addAll(entries), events::add);
        assertThat(log.get(0).approver()).contains("ann");
        assertThat(log.get(0).reason()).contains(reason);
        assertThat(List.of(
                        LogLine.parse(log.get(0).toString()).orElseThrow(),
                        RecordedRun.of(PastRuns.of(workspace).list().get(0)).record()))
                .allSatisfy(
                        one -> assertThat(one).extracting("approver", "reason").containsExactly("ann", reason));
        assertThat(LogLine.parse(log.get(0).toString()).orElseThrow().journal())
                .contains("approved by ann: it's")
                .hasLineCount(1);
    }

    @Test
    void nodeThatFailedInThePlanFailsTheApply() throws IOException {
        nodes.unreachable.add("a");
        SavedPlan plan = stored(on(Run.all()).plan());
        nodes.unreachable.clear();
        assertThat(plan.ok()).isFalse();
        assertThat(plan.failures().get("a").code()).isEqualTo(FailureCode.UNREACHABLE);

        RunResult result = on(plan.selected()).apply(plan, events::add);

        assertThat(code(result)).isEqualTo(FailureCode.NOT_PLANNED);
        assertThat(result.toJava())
                .containsEntry("ok", false)
                .containsEntry("nodes", Map.of("a", "not_reached", "b", "changed"));
        assertThat(of(RunEvent.RunEnded.class).get(0).result()).isEqualTo(result);
    }

    @Test
    void planBindsTheValuesOfAFormWithoutStoringThem() throws IOException {
        Run order = A.set("web.text", "Order #5 is late");
        SavedPlan plan = stored(on(order).plan());
        assertThat(plan.toJava().get("run").toString()).contains("web.text").doesNotContain("Order");

        assertThatThrownBy(() -> on(A).apply(plan)).hasMessageContaining("with values for web.text");
        assertThat(code(on(A.set("web.text", "other")).apply(plan))).isEqualTo(FailureCode.PLAN_DIFFERS);
        assertThat(on(order).apply(plan).ok()).isTrue();
        assertThat(root.resolve("a")).hasContent("Order #5 is late");
    }

    @Test
    void valueKeepsItsTypeAndItsText() {
        for (Object value : List.of(
                "",
                "no",
                "012",
                "a: [b",
                "!REF web.text",
                "!ENC[YWJj]",
                "!ENC[YW\nJj]\n",
                "{{ x }}\t\\\"\r\n😀",
                7L,
                true,
                List.of("a, b", 1L),
                Map.of("<<", "a.b"))) {
            assertThat(open().resolve(A.set("web.new", value))
                            .nodes()
                            .get(0)
                            .get("web", Map.class)
                            .get("new"))
                    .isEqualTo(value);
        }
        assertThatThrownBy(() -> A.set("web.new", Instant.EPOCH)).hasMessageContaining("web.new: cannot use");
        assertThatThrownBy(() -> A.set("web.a=b", "c")).hasMessageContaining("not a valid path");
    }

    @Test
    void whatContradictsThePlanIsRefused() throws IOException {
        SavedPlan plan = on(A).plan();

        assertThatThrownBy(() -> on(Run.node("b")).apply(plan)).hasMessageContaining("made for the run {node=a}");
        assertThatThrownBy(
                        () -> SuilRun.of(open(), A, settings.withDryRun(true)).apply(plan))
                .hasMessageContaining("withDryRun");
        assertThatThrownBy(() -> SuilRun.of(open(), A, settings.withForce(true)).apply(plan))
                .hasMessageContaining("'force'");
        write("data/nodes/a.yaml", "role: web", "deployment: {ssh_host: other}");
        assertThat(code(on(A).apply(plan))).isEqualTo(FailureCode.PLAN_DIFFERS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{command: exit 1, unless: exit 1}|STEP_FAILED|true",
                "{command: exit 0, unless: exit 1}|CHECK_FAILED|true",
                "{file: /proc/none/a, content: x}|WOULD_FAIL|false"
            })
    void failureHasItsCodeAndKeepsEarlierChanges(String item, FailureCode code, boolean changes) throws IOException {
        fileAnd(item);

        RunResult result = on(A).apply(events::add);

        assertThat(code(result)).isEqualTo(code);
        assertThat(ended("a").toJava()).containsEntry("code", code.toString());
        assertThat(result.changes()).isEqualTo(changes).isEqualTo(Files.exists(root.resolve("a")));
    }

    @Test
    void secondSubmissionIsLockedOutAndAStoppedRunHasItsChanges() throws IOException {
        fileAnd("{command: exit 0, unless: exit 1}");
        SuilRun first = on(A);
        List<RunResult> second = new ArrayList<>();

        RunResult stopped = first.apply(event -> {
            if (event instanceof RunEvent.OperationEnded && second.isEmpty()) {
                second.add(on(A).apply(events::add));
                first.stop();
            }
        });

        assertThat(code(second.get(0))).isEqualTo(FailureCode.LOCKED);
        assertThat(stopped.interrupted() && stopped.changes()).isTrue();
        assertThatThrownBy(first::plan).isInstanceOf(CancelledException.class);
    }

    private SuilRun on(Run run) {
        return SuilRun.of(open(), run, settings);
    }

    private static FailureCode code(RunResult result) {
        return result.failures().get("a").code();
    }

    private static SavedPlan stored(SavedPlan plan) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        plan.write(json);
        return SavedPlan.read(json.toByteArray());
    }

    private void fileAnd(String item) throws IOException {
        write(
                "modules/web/module.yaml",
                "resources: [{file: '" + root + "/{{ node.name }}', content: '{{ text }}'}, " + item + "]");
    }
}
