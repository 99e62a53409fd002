package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.PhaseRule;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.resolve.ResolvedPhase;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan is saved by a dry run, and applied exactly as it was reviewed. */
@Tag(Tier.VERIFY)
final class ReviewedPlanTest extends WorkspaceFixture {

    private static final PhaseRule CANARY =
            PhaseRule.of("canary", node -> node.name().equals("b"));

    private String mark;

    @BeforeEach
    void twoNodes() throws IOException {
        mark = "touch " + root + "/marked-{{ node.name }}";
        write("data/common.yaml", "deployment: {}");
        write("data/roles/web.yaml", "modules: [web]", "web: {port: 80}");
        write("data/nodes/a.yaml", "role: web");
        write("data/nodes/b.yaml", "role: web");
        module(mark);
    }

    @Test
    void unchangedPlanIsApplied() throws IOException {
        SavedPlan plan = plan();

        assertThat(apply(plan).nodes().values()).containsOnly(NodeResult.CHANGED);

        assertThat(root.resolve("a")).hasContent("port 80\n");
        assertThat(apply(plan).nodes().values()).as("again").containsOnly(NodeResult.UNCHANGED);
    }

    @Test
    void partOfAPlanChangesOnlyItsNodesAndTheRestCanFollow() throws IOException {
        SavedPlan plan = plan();
        SavedPlan part = new ObjectMapper()
                .readValue(new ObjectMapper().writeValueAsString(plan.only(List.of("b"))), SavedPlan.class);

        assertThat(part.nodes()).containsExactly(plan.node("b").orElseThrow());
        assertThat(plan.only(List.of("b", "a"))).isEqualTo(plan);
        assertThat(SuilRun.of(open(), Run.role("web"), settings).apply(part).nodes())
                .containsOnly(Map.entry("b", NodeResult.CHANGED));
        assertThat(root.resolve("a")).doesNotExist();
        assertThat(SuilRun.of(open(), Run.role("web"), settings).apply(plan).nodes())
                .containsOnly(Map.entry("a", NodeResult.CHANGED), Map.entry("b", NodeResult.UNCHANGED));
    }

    @Test
    void partOfAPlanLooksUpTheSameNodesAsTheWhole() throws IOException {
        write("data/roles/web.yaml", "modules: [web]", "web: {port: 80, peers: !LOOKUP {field: web.port}}");
        module(mark, "  - {file: '" + root + "/peers-{{ node.name }}', content: '{{ peers | length }}'}");

        RunResult result = SuilRun.of(open(), Run.role("web"), settings).apply(plan().only(List.of("a")));

        assertThat(result.failures()).isEmpty();
        assertThat(root.resolve("peers-a")).hasContent("2");
    }

    @Test
    void partOfAPlanNamesOnlyItsNodes() throws IOException {
        SavedPlan plan = plan();

        assertThatThrownBy(() -> plan.only(List.of("a", "c")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the plan has no node 'c'");
    }

    @Test
    void hostChangedAfterReviewIsRefusedAndNotTouched() throws IOException {
        SavedPlan plan = plan();
        Files.writeString(root.resolve("a"), "edited\n");

        assertThat(apply(plan).nodes())
                .containsEntry("a", NodeResult.FAILED)
                .containsEntry("b", NodeResult.NOT_REACHED);

        assertThat(ended("a").message())
                .isEqualTo("the node no longer matches the reviewed plan: file " + root
                        + "/a would be changed differently: the plan does not have the change '-edited'");
        assertThat(root.resolve("a")).hasContent("edited\n");
        assertThat(nodes.state("a")).as("the host is not even locked").doesNotExist();
    }

    @Test
    void dataChangedAfterReviewIsRefused() throws IOException {
        SavedPlan plan = plan();
        write("data/nodes/a.yaml", "role: web", "web: {port: 81}");

        assertThat(apply(plan).nodes()).containsEntry("a", NodeResult.FAILED);
        assertThat(root.resolve("a")).doesNotExist();
    }

    @Test
    void changedCommandIsRefusedEvenIfItLooksTheSame() throws IOException {
        SavedPlan plan = plan();
        module(mark + "; true");

        assertThat(apply(plan).nodes()).containsEntry("a", NodeResult.FAILED);
        assertThat(ended("a").message()).contains("command mark would do something else");
    }

    @Test
    void resourceAddedAfterReviewIsRefused() throws IOException {
        SavedPlan plan = plan();
        module(mark, "  - directory: " + root + "/new");

        apply(plan);

        assertThat(ended("a").message()).endsWith("directory " + root + "/new is not in the plan");
        assertThat(root.resolve("new")).doesNotExist();
    }

    @Test
    void newNodesAreNotTouchedAndRemovedNodesAreReported() throws IOException {
        SavedPlan plan = plan();
        write("data/nodes/c.yaml", "role: web");
        assertThat(apply(plan).nodes()).containsOnlyKeys("a", "b");

        Files.delete(workspace.resolve("data/nodes/b.yaml"));
        nodes.reset();
        assertThatThrownBy(() -> apply(plan))
                .isInstanceOf(SuilException.class)
                .hasMessageContaining("the node 'b' of the plan is no longer in its run");
        assertThat(nodes.connections).hasValue(0);
    }

    @Test
    void nodeThatCouldNotBePlannedIsReportedAndSkipped() throws IOException {
        nodes.unreachable.add("a");
        SavedPlan plan = plan();
        nodes.unreachable.clear();

        assertThat(plan.node("a").orElseThrow().failure().orElseThrow().message())
                .isEqualTo("a does not answer");
        assertThat(apply(plan).nodes()).containsOnlyKeys("b");
        assertThat(of(RunEvent.Notice.class))
                .filteredOn(notice -> notice.code() == NoticeCode.NOT_IN_PLAN)
                .singleElement()
                .satisfies(notice -> assertThat(notice.message()).contains("leaves out 'a'", "a does not answer"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void otherMachineIsNotContacted(boolean upToDate) throws IOException {
        if (upToDate) {
            apply(plan());
        }
        SavedPlan plan = plan(Run.node("a"));
        write("data/nodes/a.yaml", "role: web", "deployment: {ssh_host: other}");
        nodes.reset();

        assertThat(apply(plan).nodes()).containsEntry("a", NodeResult.FAILED);
        assertThat(ended("a").message()).contains("made for the machine at a, but the node is now at other");
        assertThat(nodes.connections).hasValue(0);
    }

    @Test
    void failedPlanFinishesWhatIsLeft() throws IOException {
        SavedPlan plan = failedHalfway();
        Files.createFile(root.resolve("broken"));
        assertThat(apply(plan).ok()).as("a second failure").isFalse();
        Files.delete(root.resolve("broken"));

        assertThat(apply(plan).nodes().values()).containsOnly(NodeResult.CHANGED);
        assertThat(root.resolve("last")).hasContent("x");
        assertThat(apply(plan).nodes().values()).containsOnly(NodeResult.UNCHANGED);

        Files.delete(root.resolve("last"));
        assertThat(apply(plan).ok()).as("a finished plan repairs no drift").isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "last"})
    void failedPlanDoesNotOverwriteALaterEdit(String file) throws IOException {
        SavedPlan plan = failedHalfway();
        Files.writeString(root.resolve(file), "edited\n");

        apply(plan);

        assertThat(ended("a").message()).contains("/" + file + " would be changed differently");
        assertThat(root.resolve(file)).hasContent("edited\n");
    }

    @Test
    void failedPlanDoesNotRunAnEditedStep() throws IOException {
        SavedPlan plan = failedHalfway();
        module(mark, "  - {file: " + root + "/last, content: x}");

        apply(plan);

        assertThat(ended("a").message()).contains("command mark would do something else");
    }

    @Test
    void failedPlanIsRefusedAfterAnotherApply() throws IOException {
        SavedPlan plan = failedHalfway();
        Files.createFile(root.resolve("broken"));
        SuilRun.of(open(), Run.node("a"), settings).apply(events::add);
        Files.delete(root.resolve("broken"));

        apply(plan);

        assertThat(ended("a").message()).contains("/a is no longer needed");
    }

    /** Returns a plan of three steps, whose second has failed for a cause that is gone. */
    private SavedPlan failedHalfway() throws IOException {
        module("test ! -e " + root + "/broken && " + mark, "  - {file: " + root + "/last, content: x}");
        SavedPlan plan = plan(Run.node("a"));
        Files.createFile(root.resolve("broken"));
        assertThat(apply(plan).ok()).isFalse();
        assertThat(root.resolve("a")).exists();
        Files.delete(root.resolve("broken"));
        return plan;
    }

    @Test
    void phasesOfAProgramAreKept() throws IOException {
        SavedPlan plan =
                plan(Run.all().phases(List.of(CANARY, PhaseRule.rest("others").inParallel(3))));

        assertThat(apply(plan).ok()).isTrue();
        assertThat(of(RunEvent.RunStarted.class).get(0).directory().phases())
                .containsExactly(
                        new ResolvedPhase("canary", 1, 0, List.of("b")),
                        new ResolvedPhase("others", 3, 0, List.of("a")));
    }

    @Test
    void commandsOfAProgramsPhasesMustBePassedAgain() throws IOException {
        List<PhaseRule> phases = List.of(
                CANARY, PhaseRule.rest("others").before(node -> node.name().equals("b"), "true"));
        SavedPlan plan = plan(Run.all().phases(phases));

        refused(plan.applied(), plan.settings(settings), "the phase 'others' has no 'before' command");
        assertThat(SuilRun.of(open(), plan.applied().phases(phases), plan.settings(settings))
                        .apply(events::add)
                        .ok())
                .isTrue();
    }

    @Test
    void phasesChangedAfterReviewAreRefused() throws IOException {
        String canary = "{name: canary, when: \"node.name == 'b'\"}";
        write("data/nodes/c.yaml", "role: web");
        write("data/common.yaml", "phases: [" + canary + ", {name: main}]");
        SavedPlan plan = plan();

        write("data/common.yaml", "phases: [{name: main}]");
        refused(plan.applied(), plan.settings(settings), "'b' is in the phase 'main', but the plan has it in 'canary'");
        write("data/common.yaml", "phases: [{name: main}, " + canary + "]");
        refused(plan.applied(), plan.settings(settings), "'a' would run before 'b'");
        write("data/common.yaml", "phases: [" + canary + ", {name: main, parallel: 2}]");
        refused(plan.applied(), plan.settings(settings), "'parallel' of the phase 'main' is 2");
        write("data/common.yaml", "phases: [" + canary + ", {name: main, max_failures: 1}]");
        refused(plan.applied(), plan.settings(settings), "'max_failures' of the phase 'main' is 1");
    }

    @Test
    void optionsThatWereNotReviewedAreRefused() throws IOException {
        SavedPlan plan = plan();

        refused(plan.applied(), plan.settings(settings).withHandlersLater(true), "'handlers'");
        refused(plan.applied(), plan.settings(settings).withForce(true), "'force'");
        refused(plan.applied(), plan.settings(settings).withModules(Set.of("web")), "'modules'");
        refused(plan.applied().set("deployment.confirm=no"), plan.settings(settings), "'set'");
    }

    @Test
    void planOfAShardIsAppliedToItsNodes() throws IOException {
        dryRun(Run.all());

        assertThat(apply(plan(Run.all().shard("2/2"))).nodes()).containsOnlyKeys("b");
        assertThat(apply(plan(Run.all().shard("9/9"))).ok()).isTrue();
        assertThat(root.resolve("a")).doesNotExist();
    }

    @Test
    void planWithoutNodesIsRefused() throws IOException {
        nodes.unreachable.addAll(List.of("a", "b"));
        SavedPlan plan = plan();

        refused(plan.applied(), plan.settings(settings), "the plan has no node to apply");
    }

    @Test
    void valuesOfOverridesAreNotSaved() throws IOException {
        assertThat(plan(Run.all().set("web.unused=plainpw99"))
                        .toJava()
                        .get("run")
                        .toString())
                .contains("web.unused")
                .doesNotContain("plainpw99");
    }

    @Test
    void stoppedDryRunGivesNoPlan() {
        SuilRun stopped = SuilRun.of(open(), Run.all(), settings);

        assertThatThrownBy(() -> stopped.plan(event -> stopped.stop())).isInstanceOf(CancelledException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.7.0", "0.8.1"})
    void planOfAnotherVersionIsRefusedBeforeAnyConnection(String version) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        plan().write(json);
        SavedPlan other = SavedPlan.read(json.toString(StandardCharsets.UTF_8)
                .replace(StoredFormat.VERSION, version)
                .getBytes(StandardCharsets.UTF_8));

        refused(other.applied(), other.settings(settings), "suil " + version + " saved this plan");
        refused(other.applied(), other.settings(settings).withDryRun(true), "applies only its own plans");
    }

    @Test
    void planWithoutPhasesIsApplied() throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        plan().write(json);
        String older = json.toString(StandardCharsets.UTF_8).replaceFirst(",\\s*\"phases\"[^\\]]*]", "");

        assertThat(older).doesNotContain("\"phases\"");
        assertThat(apply(SavedPlan.read(older.getBytes(StandardCharsets.UTF_8))).ok())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'only': []", "'only': 'a'", "'limit': 7", "'shard': '3/2'", "'phase': 1", "'scope': 'x'"})
    void damagedSelectionIsNotReadAsAllNodes(String field) {
        String json = "{'run': {'all': true, " + field + "}, 'modules': [], 'handlers': 'now', 'nodes': []}";

        assertThatThrownBy(() -> SavedPlan.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IOException.class);
    }

    private void refused(Run run, RunSettings with, String message) {
        nodes.reset();
        assertThatThrownBy(() -> SuilRun.of(open(), run, with).apply(events::add))
                .isInstanceOf(SuilException.class)
                .hasMessageContaining(message);
        assertThat(nodes.connections).hasValue(0);
    }

    private SavedPlan plan() throws IOException {
        return plan(Run.role("web"));
    }

    private SavedPlan plan(Run run) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        SuilRun.of(open(), run, settings).plan(events::add).write(json);
        return SavedPlan.read(json.toByteArray());
    }

    private RunResult apply(SavedPlan plan) {
        events.clear();
        return SuilRun.of(open(), plan.applied(), plan.settings(settings)).apply(events::add);
    }

    private void module(String script, String... more) throws IOException {
        write(
                "modules/web/module.yaml",
                "resources:",
                "  - file: " + root + "/{{ node.name }}",
                "    content: \"port {{ port }}\\n\"",
                "  - command: " + script,
                "    name: mark",
                "    creates: " + root + "/marked-{{ node.name }}",
                String.join("\n", more));
    }
}
