package dev.suil.ssh.internal.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.ssh.PlanRecorder;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plan is saved by a dry run, and applied exactly as it was reviewed. */
final class ReviewedPlanTest extends WorkspaceFixture {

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
    void hostChangedAfterReviewIsRefusedAndNotTouched() throws IOException {
        SavedPlan plan = plan();
        Files.writeString(root.resolve("a"), "edited\n");

        assertThat(apply(plan).nodes())
                .containsEntry("a", NodeResult.FAILED)
                .containsEntry("b", NodeResult.NOT_REACHED);

        assertThat(ended("a").message())
                .isEqualTo("the node no longer matches the reviewed plan: file " + root
                        + "/a would be changed differently");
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

        assertThat(plan.node("a").orElseThrow().message()).isEqualTo("a does not answer");
        assertThat(apply(plan).nodes()).containsOnlyKeys("b");
    }

    private SavedPlan plan() throws IOException {
        PlanRecorder recorder = new PlanRecorder(workspace, settings, events::add);
        SuilRun.of(open(), Run.role("web"), settings.withDryRun(true)).apply(recorder);
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        recorder.plan().write(json);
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
