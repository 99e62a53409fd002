package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunListener;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes share one file system, so the file {@code log} shows who did what, in order. */
@Tag(Tier.CI)
@Tag(Subject.APPLY)
class RunEngineOnceTest extends RunEngineFixture {

    private static final String MODULE = """
            resources:
              - command: "test ! -e ROOT/broken && echo {{ node.name }} migrates {{ version }} >>ROOT/log"
                triggers: "{{ version }}"
                once: yes
              - command: "echo {{ node.name }} switches >>ROOT/log"
                triggers: "{{ version }}"
            """;

    private static final Run WEB = Run.role("web");

    @BeforeEach
    void twoNodes() throws IOException {
        write("data/common.yaml", "deployment: {ssh_user: root, sudo: no, confirm: no}");
        write("data/roles/web.yaml", "modules: [m]\nm: {version: v1}");
        write("modules/m/module.yaml", MODULE);
        node("web-2", "");
        node("web-3", "");
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(workspace.resolve(path).getParent());
        Files.writeString(workspace.resolve(path), text.replace("ROOT", root.toString()));
    }

    private void node(String name, String data) throws IOException {
        write("data/nodes/" + name + ".yaml", "role: web\n" + data);
    }

    private Map<String, NodeResult> apply(Run run) {
        events.clear();
        nodes.reset();
        return apply(run, events::add);
    }

    private Map<String, NodeResult> apply(Run run, RunListener listener) {
        return new RunEngine(RunInputs.of(Suil.open(workspace)), run, settings, listener, interruption, false)
                .run()
                .nodes();
    }

    private List<String> log() throws IOException {
        return Files.exists(root.resolve("log")) ? Files.readAllLines(root.resolve("log")) : List.of();
    }

    @Test
    void firstNodeRunsItBeforeAnyPassesAndLaterRunsAskNoOtherHost() throws IOException {
        node("web-4", "");
        settings = settings.withParallel(3);

        assertThat(apply(WEB).values()).containsOnly(NodeResult.CHANGED);
        assertThat(log()).hasSize(4).startsWith("web-2 migrates v1");

        assertThat(apply(WEB).values()).containsOnly(NodeResult.UNCHANGED);
        assertThat(nodes.connections).hasValue(3);
        assertThat(nodes.execs).hasValue(3);

        apply(WEB.set("m.version=v2"));
        assertThat(log()).hasSize(8).element(4).isEqualTo("web-2 migrates v2");
    }

    @Test
    void phasesDecideWhoIsFirst() throws IOException {
        write("data/common.yaml", """
                deployment: {ssh_user: root, sudo: no, confirm: no}
                phases: [{name: canary, when: {node: web-3}}, {name: main}]
                """);

        apply(WEB);

        assertThat(log()).containsExactly("web-3 migrates v1", "web-3 switches", "web-2 switches");
    }

    @Test
    void newFirstNodeLearnsThatItIsDoneEvenIfTheRunnerIsGone() throws IOException {
        apply(WEB);
        Files.delete(workspace.resolve("data/nodes/web-2.yaml"));
        node("web-1", "");

        assertThat(apply(Run.node("web-1"))).containsEntry("web-1", NodeResult.CHANGED);

        assertThat(log()).containsExactly("web-2 migrates v1", "web-2 switches", "web-3 switches", "web-1 switches");
    }

    @Test
    void noNodePassesAnItemThatFailed() throws IOException {
        Files.createFile(root.resolve("broken"));
        settings = settings.withParallel(2).withKeepGoing(true);

        assertThat(apply(WEB).values()).containsOnly(NodeResult.FAILED);

        assertThat(log()).isEmpty();
        assertThat(ended("web-3").message()).contains("on web-2, and has not succeeded there");
    }

    @Test
    void laterNodeAloneFailsUnchangedUntilTheFirstHasRunIt() throws IOException {
        assertThat(apply(Run.node("web-3"))).containsEntry("web-3", NodeResult.FAILED);
        assertThat(log()).isEmpty();

        apply(Run.node("web-2"));
        apply(Run.node("web-3"));

        assertThat(log()).containsExactly("web-2 migrates v1", "web-2 switches", "web-3 switches");
    }

    @Test
    void nodeFailsUnchangedIfAHostThatMayHaveRunItCannotBeRead() throws IOException {
        nodes.unreachable.add("web-3");

        assertThat(apply(Run.node("web-2"))).containsEntry("web-2", NodeResult.FAILED);

        assertThat(log()).isEmpty();
        assertThat(ended("web-2").message()).contains("cannot know if web-3 has run it");
    }

    @Test
    void damagedRecordIsNotTakenForAnEmptyOne() throws IOException {
        apply(WEB);
        Files.writeString(nodes.state("web-2").resolve("steps"), "ran");

        assertThat(apply(Run.node("web-2"))).containsEntry("web-2", NodeResult.FAILED);

        assertThat(ended("web-2").message()).contains("steps is damaged");
    }

    @Test
    void shardWaitsForTheShardOfTheFirstNode() throws Exception {
        CompletableFuture<Boolean> waiting = new CompletableFuture<>();
        CompletableFuture<Map<String, NodeResult>> second = CompletableFuture.supplyAsync(
                () -> apply(WEB.shard("2/2"), event -> {
                    if (event instanceof RunEvent.Notice notice
                            && notice.message().startsWith("waiting until web-2")) {
                        waiting.complete(true);
                    }
                }),
                work -> new Thread(work).start()); // not in the common pool, which the other run needs
        waiting.get(1, TimeUnit.MINUTES);

        apply(WEB.shard("1/2"));

        assertThat(second.get(1, TimeUnit.MINUTES)).containsEntry("web-3", NodeResult.CHANGED);
        assertThat(log()).hasSize(3).startsWith("web-2 migrates v1");
    }

    @Test
    void dryRunShowsItOnOneNode() {
        settings = settings.withDryRun(true).withParallel(2);

        apply(WEB);

        assertThat(ended("web-2").changes()).isEqualTo(2);
        assertThat(ended("web-3").changes()).isEqualTo(1);
        assertThat(nodes.state("web-3").resolve("steps")).doesNotExist();
    }

    @Test
    void nodeWithOtherTriggersRunsItsOwnVersion() throws IOException {
        apply(WEB);
        node("web-3", "m: {version: v2}");

        apply(WEB);

        assertThat(log()).endsWith("web-3 migrates v2", "web-3 switches").hasSize(5);
    }

    @Test
    void commandNeedsNoConditionAndAFileStaysInForceOnItsNode() throws IOException {
        write("modules/m/module.yaml", """
                resources:
                  - once: yes
                    resources:
                      - command: "echo seeded >>ROOT/log"
                      - {file: "ROOT/of-{{ node.name }}", content: x}
                """);
        apply(WEB);
        Files.delete(root.resolve("of-web-2"));

        assertThat(apply(WEB)).isEqualTo(Map.of("web-2", NodeResult.CHANGED, "web-3", NodeResult.UNCHANGED));

        assertThat(log()).containsExactly("seeded");
        assertThat(root.resolve("of-web-2")).exists();
        assertThat(root.resolve("of-web-3")).doesNotExist();
        apply(WEB);
        assertThat(nodes.execs).hasValue(2);
    }

    @Test
    void optionalItemThatFailsIsNotRecordedAndHoldsNoNodeBack() throws IOException {
        write("modules/m/module.yaml", MODULE.replace("once: yes", "once: yes\n    optional: yes"));
        Files.createFile(root.resolve("broken"));
        apply(WEB);
        Files.delete(root.resolve("broken"));

        apply(WEB);

        assertThat(log()).containsExactly("web-2 switches", "web-3 switches", "web-2 migrates v1");
    }

    @Test
    void handlersOfARejectedChangeThatStaysWaitUntilItIsAccepted() throws IOException {
        write("modules/m/module.yaml", """
                resources:
                  - {command: "true", triggers: "{{ version }}", irreversible: yes}
                  - {file: ROOT/version, content: "{{ version }}", notify: [restart it, restart its worker]}
                handlers:
                  restart it: {command: "test ! -e ROOT/broken"}
                  restart its worker: {command: "echo worker >>log", chdir: ROOT}
                """);
        Files.createFile(root.resolve("broken"));

        assertThat(apply(Run.node("web-2"))).containsValue(NodeResult.FAILED);
        assertThat(apply(Run.node("web-2"))).containsValue(NodeResult.FAILED);
        assertThat(log()).isEmpty();

        Files.delete(root.resolve("broken"));
        apply(Run.node("web-2"));
        assertThat(log()).containsExactly("worker");
    }

    @Test
    void irreversibleCommandKeepsEveryNodeFromGoingBackUntilAnApplySucceeds() throws IOException {
        write("modules/m/module.yaml", """
                resources:
                  - {command: "true", name: migrate, triggers: "{{ schema }}", once: yes, irreversible: yes}
                  - {file: "ROOT/{{ node.name }}", content: "{{ version }}", notify: restart it}
                handlers:
                  restart it: {command: "! grep -q bad ROOT/{{ node.name }}"}
                """);
        write("data/roles/web.yaml", "modules: [m]\nm: {version: v1, schema: 1}");
        settings = settings.withKeepGoing(true);
        assertThat(apply(WEB).values()).as("%s", events).containsOnly(NodeResult.CHANGED);
        apply(WEB.set("m.version=bad"));
        assertThat(root.resolve("web-2")).as("%s", ended("web-2")).hasContent("v1");

        for (String version : List.of("bad", "bad-too")) {
            apply(WEB.set("m.version=" + version).set("m.schema=2"));

            for (String node : List.of("web-2", "web-3")) {
                assertThat(root.resolve(node)).as("%s", ended(node)).hasContent(version);
                assertThat(ended(node).message())
                        .contains("did not roll back, because command migrate is irreversible");
            }
        }

        apply(WEB.set("m.version=v2").set("m.schema=2"));
        apply(WEB.set("m.version=bad").set("m.schema=2"));
        assertThat(root.resolve("web-3")).hasContent("v2");
    }
}
