package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.event.Events.CommandEnded;
import dev.suil.ssh.internal.event.Events.NodeEnded;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests running a command on every node, using real shells. */
@Tag(Tier.VERIFY)
final class EachHostTest {

    @TempDir
    Path folder;

    private final StubInputs inputs = new StubInputs();
    private final List<RunEvent> events = new ArrayList<>();
    private ShellNodes nodes;
    private RunSetup settings;

    @BeforeEach
    void threeNodes() {
        nodes = new ShellNodes(folder);
        settings = RunSetup.defaults().withConnector(nodes).withTimeout(Duration.ofSeconds(30));
        inputs.node("a", null).node("b", null).node("c", null);
    }

    @Test
    void everyNodeRunsTheCommandAndItsOutputIsReported() {
        RunResult result = run("echo said; echo warned >&2");

        assertThat(result.ok()).isTrue();
        assertThat(result.nodes()).containsOnlyKeys("a", "b", "c").containsValue(NodeResult.UNCHANGED);
        assertThat(of(CommandEnded.class)).hasSize(3).allSatisfy(ended -> {
            assertThat(ended.status()).isZero();
            assertThat(ended.output()).contains("said\n").contains("warned\n");
        });
    }

    @Test
    void failedNodeFailsTheRunButDoesNotStopOtherNodes() {
        nodes.unreachable.add("a");

        RunResult result = run("exit 3");

        assertThat(result.ok()).isFalse();
        assertThat(result.nodes().values()).containsOnly(NodeResult.FAILED);
        assertThat(of(CommandEnded.class)).extracting(CommandEnded::node).containsExactlyInAnyOrder("b", "c");
        assertThat(of(NodeEnded.class)).hasSize(3).anySatisfy(ended -> {
            assertThat(ended.node()).isEqualTo("a");
            assertThat(ended.message()).contains("a does not answer");
        });
        assertThat(of(NodeEnded.class))
                .filteredOn(ended -> ended.node().equals("c"))
                .singleElement()
                .satisfies(ended -> assertThat(ended.message()).isEqualTo("the command exited with status 3"));
    }

    @Test
    void commandTimeoutIsEnforcedAndReported() {
        settings = settings.withTimeout(Duration.ofSeconds(1));

        RunResult result = run("sleep 600");

        assertThat(result.nodes().values()).containsOnly(NodeResult.FAILED);
        assertThat(of(NodeEnded.class)).allSatisfy(ended -> {
            assertThat(ended.message()).contains("took longer than 1 s");
            assertThat(ended.hint()).contains("--timeout");
        });
    }

    @Test
    @Timeout(60)
    void interruptionDoesNotWaitForAnUnresponsiveNode() {
        CountDownLatch never = new CountDownLatch(1);
        Interruption interruption = new Interruption();
        settings = settings.withConnector((node, host) -> {
            interruption.stop();
            try {
                never.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new IllegalStateException("nobody was waiting");
        });

        RunResult result = run("true", interruption);

        assertThat(result.interrupted()).isTrue();
        assertThat(result.nodes().values()).contains(NodeResult.INTERRUPTED).doesNotContain(NodeResult.FAILED);
        assertThat(of(NodeEnded.class))
                .allSatisfy(ended -> assertThat(ended.message()).isEqualTo("interrupted before it was connected"));
        never.countDown();
    }

    private RunResult run(String script) {
        return run(script, new Interruption());
    }

    private RunResult run(String script, Interruption interruption) {
        return hosts(interruption).exec(RunSetup.defaults().command(script, null));
    }

    private EachHost hosts(Interruption interruption) {
        return new EachHost(inputs, inputs.provisional(Run.all(), Map.of()), settings, events::add, interruption);
    }

    private <T extends RunEvent> List<T> of(Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
