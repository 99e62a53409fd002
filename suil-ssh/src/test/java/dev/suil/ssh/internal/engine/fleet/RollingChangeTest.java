package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the {@code before} and {@code after} commands that run on load balancers when a web server changes. */
@Tag(Tier.VERIFY)
final class RollingChangeTest extends WorkspaceFixture {

    private Path log;

    @BeforeEach
    void twoWebsBehindTwoBalancers() throws IOException {
        log = root.resolve("log");
        phase("echo drain {{ node.name }} >>" + log, "echo enable {{ node.name }} >>" + log);
        write("data/roles/web.yaml", "modules: [web]", "web: {version: 1}");
        write("data/roles/lb.yaml", "modules: []");
        module("");
        for (String node : new String[] {"lb-01", "web-01", "web-02"}) {
            write("data/nodes/" + node + ".yaml", "role: " + node.replaceAll("-.*", ""));
        }
    }

    @Test
    void eachChangedNodeIsDrainedAndEnabled() {
        assertThat(apply(Run.role("web")).ok()).isTrue();

        assertThat(log).hasContent("drain web-01\nenable web-01\ndrain web-02\nenable web-02\n");
        assertThat(root.resolve("web-02")).hasContent("version 1\n");
    }

    @Test
    void aNodeWithNothingToChangeIsLeftInService() throws IOException {
        apply(Run.role("web"));
        Files.delete(log);
        Files.delete(root.resolve("web-02"));

        apply(Run.role("web"));

        assertThat(log).hasContent("drain web-02\nenable web-02\n");
    }

    @Test
    void oneBalancerConnectionServesAllNodes() {
        apply(Run.role("web"));

        assertThat(nodes.connections)
                .as("one to the balancer, and two to each of two web servers: to change it, and to confirm that")
                .hasValue(5);
    }

    @Test
    void aDryRunShowsTheCommandsAndRunsNone() {
        dryRun(Run.role("web"));

        assertThat(of(Events.CommandPlanned.class))
                .extracting(event -> event.node() + " " + event.when() + " " + event.on() + " " + event.command())
                .contains("web-01 before [lb-01] echo drain web-01 >>" + log);
        assertThat(log).doesNotExist();
    }

    @Test
    void failedBeforeCommandLeavesTheNodeUnchangedAndInService() throws IOException {
        write("data/nodes/lb-02.yaml", "role: lb");
        phase(
                "echo drain {{ node.name }} >>" + log + "; [ $(grep -c drain " + log
                        + ") = 1 ] || { echo no; exit 4; }",
                "echo enable {{ node.name }} >>" + log);

        assertThat(apply(Run.role("web")).nodes())
                .containsEntry("web-01", NodeResult.FAILED)
                .containsEntry("web-02", NodeResult.NOT_REACHED);

        assertThat(ended("web-01").message())
                .startsWith("before (data/common.yaml:3:")
                .contains(": 'before on lb-02: echo drain web-01")
                .endsWith("' failed with status 4: no");
        assertThat(root.resolve("web-01")).doesNotExist();
        assertThat(log)
                .as("the node is enabled on lb-01 again")
                .hasContent("drain web-01\ndrain web-01\nenable web-01\n");
    }

    @Test
    void afterCommandStaysPendingUntilAnApplySucceeds() throws IOException {
        module("  - command: 'false'", "    unless: test -e " + root + "/fixed");

        assertThat(apply(Run.node("web-01")).ok()).isFalse();
        assertThat(log).hasContent("drain web-01\n");
        assertThat(of(RunEvent.Notice.class))
                .extracting(RunEvent.Notice::message)
                .contains("'after' of phase main is pending: it runs once an apply of this node succeeds");

        Files.createFile(root.resolve("fixed"));
        assertThat(dryRun(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.WOULD_CHANGE);
        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.CHANGED);
        assertThat(log).as("nothing differs any more").hasContent("drain web-01\nenable web-01\n");
        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.UNCHANGED);
    }

    @Test
    void failedAfterCommandStopsTheRunDespiteAllowedFailures() throws IOException {
        phase("echo drain {{ node.name }} >>" + log, "test -e " + root + "/fixed && echo enable >>" + log);
        settings = settings.withKeepGoing(true);

        assertThat(apply(Run.role("web")).nodes())
                .containsEntry("web-01", NodeResult.FAILED)
                .containsEntry("web-02", NodeResult.NOT_REACHED);
        assertThat(ended("web-01").message()).contains("after (data/common.yaml:");

        Files.createFile(root.resolve("fixed"));
        assertThat(apply(Run.node("web-01")).ok()).isTrue();
        assertThat(log).hasContent("drain web-01\nenable\n");
    }

    @Test
    void unreachableBalancerFailsTheNodeBeforeAnyChange() {
        nodes.unreachable.add("lb-01");

        assertThat(apply(Run.node("web-01")).nodes()).containsEntry("web-01", NodeResult.FAILED);

        assertThat(ended("web-01").message()).contains("cannot run on lb-01: lb-01 does not answer");
        assertThat(root.resolve("web-01")).doesNotExist();
    }

    @Test
    void mistakesAreReportedBeforeAnythingConnects() throws IOException {
        apply(Run.role("web"));
        nodes.reset();
        phase("drain {{ node.nam }}", "enable {{ wbe.version }}");

        assertThatThrownBy(() -> apply(Run.role("web")))
                .isInstanceOf(SuilException.class)
                .hasMessageContaining("data/common.yaml:3:")
                .hasMessageContaining("data/common.yaml:4:");
        assertThat(nodes.connections).hasValue(0);
    }

    private void phase(String before, String after) throws IOException {
        write(
                "data/common.yaml",
                "phases:",
                "  - name: main",
                "    before: {on: {role: lb}, command: '" + before + "'}",
                "    after: {on: {role: lb}, command: '" + after + "'}");
    }

    private void module(String... more) throws IOException {
        write(
                "modules/web/module.yaml",
                "resources:",
                "  - file: " + root + "/{{ node.name }}",
                "    content: \"version {{ version }}\\n\"",
                String.join("\n", more));
    }
}
