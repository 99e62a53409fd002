package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events.ResourcePlanned;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests modules that probe a node before they declare their resources. */
final class RunEngineProbesTest extends RunEngineFixture {

    private Fact<?, Boolean> there;

    /** A module that declares a file if another one exists. */
    @BeforeEach
    void module() {
        there = CommandChecks.exists(root.resolve("there").toString());
        inputs.node("a", null).probing("m", Set.of(there), this::declarations);
    }

    private Declarations declarations(NodeContext node) {
        return node.facts().get(there) ? declare(file("wanted", "1\n")) : declare();
    }

    @Test
    void moduleDeclaresResourcesBasedOnProbeResults() throws IOException {
        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
        assertThat(root.resolve("wanted")).doesNotExist();

        Files.createFile(root.resolve("there"));
        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);
        assertThat(root.resolve("wanted")).hasContent("1\n");
    }

    @Test
    void dryRunProbesToo() throws IOException {
        Files.createFile(root.resolve("there"));
        settings = settings.withDryRun(true);

        assertThat(apply().nodes()).containsEntry("a", NodeResult.WOULD_CHANGE);
        assertThat(of(ResourcePlanned.class)).hasSize(1);
        assertThat(root.resolve("wanted")).doesNotExist();
    }

    @Test
    void moduleProbesShareTheFirstExecOnAKnownNode() throws IOException {
        Files.createFile(root.resolve("there"));
        apply();
        nodes.reset();

        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
        // one for the probe and its answers, one for the file that is declared as a result
        assertThat(nodes.execs.get()).isEqualTo(2);
    }

    @Test
    void modulesWithoutProbesNeedNoExtraExec() throws IOException {
        Files.createFile(root.resolve("there"));
        inputs.module("n", () -> declare(file("other", "2\n")));
        apply();
        nodes.reset();

        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
        assertThat(nodes.execs.get()).isEqualTo(2);
        assertThat(nodes.connections.get()).isEqualTo(1);
    }
}
