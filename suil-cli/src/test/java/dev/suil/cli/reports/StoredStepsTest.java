package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.plan.Step;
import dev.suil.plan.Step.Outcome;
import dev.suil.resource.Access;
import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.HostFiles;
import dev.suil.resource.Permissions;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.stored.RecordedNode;
import dev.suil.ssh.report.Report;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored form of steps in events, saved plans, records and diffs, on a host that is a folder. */
@Tag(Tier.VERIFY)
final class StoredStepsTest {

    @TempDir
    private Path folder;

    private Path host;
    private EmbeddedNode node;

    @Description("Lets a user publish.")
    public record PublisherType(
            String path, @Description("The user.") String who) implements ResourceType, Resource {

        private Resource file() {
            return HostFiles.file(
                    path, Bytes.of(who), new Permissions(Optional.empty(), Optional.empty(), Optional.empty()));
        }

        @Override
        public ResourceId id() {
            return new ResourceId("publisher", path);
        }

        @Override
        public Set<Fact<?, ?>> reads() {
            return file().reads();
        }

        @Override
        public Footprint footprint() {
            return file().footprint();
        }

        @Override
        public Plan plan(Facts facts, boolean force) {
            return file().plan(facts, force);
        }

        @Override
        public List<Access> access() {
            return List.of(Access.right(who, "publishes"));
        }
    }

    @BeforeEach
    void start() throws IOException {
        host = Files.createDirectory(folder.resolve("host"));
        node = EmbeddedNode.builder().root(host).start();
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void customTypeStatesItsAccessInPlansAndDiffs() throws IOException {
        OpenWorkspace old = workspace("old", "resources: [{publisher: HOST/p, who: ann}]");
        OpenWorkspace now = workspace("new", "resources: [{publisher: HOST/p, who: bob}]");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        run(old).plan().write(file);
        SavedPlan plan = SavedPlan.read(file.toByteArray());

        assertThat(plan.node("a").orElseThrow().steps()).singleElement().satisfies(step -> {
            assertThat(step.kind()).isEqualTo(Step.Kind.CREATE);
            assertThat(step.accessGiven()).extracting(Access::who).containsExactly("ann");
        });
        assertThat(Report.of(plan).text()).startsWith("Access on a\n  + ann: publishes\n");
        assertThat(Report.of(WorkspaceDiff.of(old, now), "").text()).contains("+ bob: publishes", "- ann: publishes");
    }

    @Test
    void partOfADiffOrOfAPlanKeepsItsAccess() throws IOException {
        OpenWorkspace old = workspace("old", "resources: [{firewall: ssh, ports: [22], from: [10.0.0.0/8]}]");
        OpenWorkspace now =
                workspace("new", "resources: [{firewall: ssh, ports: [22]}, {publisher: HOST/p, who: bob}]");
        WorkspaceDiff diff = WorkspaceDiff.of(old, now);
        WorkspaceDiff ports = diff.filter(one -> one.subject().startsWith("firewall "));

        assertThat(diff.filter(any -> true)).isEqualTo(diff);
        assertThat(Report.of(diff.filter(any -> true), "").text())
                .isEqualTo(Report.of(diff, "").text());
        assertThat(Report.of(ports, "").text())
                .contains("port 22 opens to everyone")
                .doesNotContain("bob");
        assertThat(ports.differences().get(0).step().accessGiven()).containsExactly(Access.port("22", ""));
        assertThat(diff.filter(any -> false).nodes()).isEmpty();

        SavedPlan plan = run(workspace("w", "resources: [{publisher: HOST/p, who: ann}]"))
                .plan();
        assertThat(Report.of(plan.only(List.of("a"))).text()).startsWith("Access on a\n  + ann: publishes\n");
    }

    @Test
    void diffHasNoPasswordInTheNameOfALine() throws IOException {
        WorkspaceDiff diff = WorkspaceDiff.of(
                workspace("old", "resources: []"),
                workspace("new", "resources: [{line: /etc/a, text: password=Tr0ub4dor}]"));

        assertThat(List.of(
                        diff.toJava().toString(),
                        diff.differences().get(0).step().toJava().toString(),
                        Report.of(diff, "").text()))
                .allSatisfy(text -> assertThat(text)
                        .contains("line /etc/a: password=[unencrypted]")
                        .doesNotContain("Tr0ub4dor"));
    }

    @Test
    void eventAndRecordHaveOneOutcomeForEachStep() throws IOException {
        OpenWorkspace workspace = workspace("w", """
                resources:
                  - {file: HOST/a, content: a}
                  - {file: HOST/b, content: b}
                  - {command: 'false', creates: HOST/never}
                  - {file: HOST/c, content: c}""");
        List<RunEvent> events = new ArrayList<>();

        assertThat(run(workspace).apply(events::add).ok()).isFalse();

        NodeRecord recorded =
                PastRuns.of(folder.resolve("w")).list().get(0).node("a").orElseThrow();
        assertThat(recorded.steps())
                .extracting(step -> step.id().toString(), step -> step.outcome().orElseThrow())
                .containsExactly(
                        tuple("file " + host + "/a", Outcome.DONE),
                        tuple("file " + host + "/b", Outcome.DONE),
                        tuple("command false", Outcome.FAILED),
                        tuple("file " + host + "/c", Outcome.NOT_REACHED));
        assertThat(events)
                .filteredOn(Events.StepsEnded.class::isInstance)
                .singleElement()
                .satisfies(event -> assertThat(
                                ((Events.StepsEnded) event).outcomes().steps())
                        .isEqualTo(((RecordedNode) recorded).outcomes().steps()));
    }

    @Test
    void secretInAFileThatAllCanReadIsARisk() throws IOException {
        for (Path above : List.of(folder, host)) {
            Files.setPosixFilePermissions(above, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.setPosixFilePermissions(
                Files.writeString(host.resolve("open"), "old"), PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(
                Files.createDirectory(host.resolve("closed")), PosixFilePermissions.fromString("rwx------"));
        OpenWorkspace workspace = workspace("w", """
                resources:
                  - {file: HOST/open, content: '{{ token }}', mode: '0644'}
                  - {file: HOST/new, content: '{{ token }}'}
                  - {file: HOST/closed/inner, content: '{{ token }}', mode: '0644'}""");

        PlannedNode plan = run(workspace).plan().nodes().get(0);

        assertThat(plan.risks())
                .as("%s", plan)
                .containsExactly(
                        "m: " + host + "/open has a secret, and every user of the host can read it (mode 0644)");
    }

    @Test
    void leftoverThatStaysIsNotedUntilAnApplyHasShownIt() throws IOException {
        run(workspace("w", "resources: [{directory: HOST/uploads}]")).apply(event -> {});
        Files.writeString(host.resolve("uploads/photo"), "");
        workspace("w", "resources: []");
        SuilCommand suil = SuilCommand.in(folder.resolve("w"), folder);

        assertThat(suil.line("suil apply --all --prune --confirm").all()).contains("uploads (stays");
        assertThat(suil.line("suil apply --all --prune --dry-run").all()).doesNotContain("uploads");
        assertThat(suil.line("suil apply --all --prune --dry-run -v").all())
                .contains("suil forget --node a 'directory ");
    }

    private static SuilRun run(OpenWorkspace workspace) {
        return SuilRun.of(workspace, Run.all(), RunSettings.defaults());
    }

    private OpenWorkspace workspace(String name, String module) throws IOException {
        Path root = folder.resolve(name);
        for (Map.Entry<String, String> file : Map.of(
                        "data/common.yaml",
                        "deployment: " + new ObjectMapper().writeValueAsString(node.deployment()),
                        "data/nodes/a.yaml",
                        "role: web\ndeployment: {workspace: ours}",
                        "data/roles/web.yaml",
                        "modules: [m]",
                        "modules/m/module.yaml",
                        module.replace("HOST", host.toString()))
                .entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue() + "\n");
        }
        return Suil.open(
                root, WorkspaceOptions.defaults().withType(PublisherType.class).withSecret("m.token", "s3cr3t-token"));
    }
}
