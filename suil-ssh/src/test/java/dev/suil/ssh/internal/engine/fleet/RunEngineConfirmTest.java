package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.resource.Operation;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.OperationEnded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An apply is kept only if suil can log in again after it. */
final class RunEngineConfirmTest extends RunEngineFixture {

    @BeforeEach
    void confirming() throws IOException {
        inputs.confirm = Duration.ofSeconds(60);
        inputs.node("a", null);
        Files.writeString(root.resolve("keys"), "old\n");
    }

    @Test
    void confirmationTakesOneExtraLoginAndLeavesNoFiles() throws IOException {
        inputs.node("b", null).module("m", () -> declare(file("keys", "new\n")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(root.resolve("keys")).hasContent("new\n");
        assertThat(nodes.connections)
                .as("one to change a, one to confirm, one to find b as declared")
                .hasValue(3);
        assertThat(undo("a")).isEmpty();
    }

    @Test
    void aLockOutIsUndoneAndNoMoreNodesStart() throws IOException {
        Path noted = root.resolve("noted");
        inputs.node("b", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(declared(file("keys", "new\n"), "note"), declared(file("more", "new\n"))),
                                Map.of("note", Operation.of("note", "cat " + root.resolve("keys") + " >>" + noted))));
        watcher = event -> {
            if (event instanceof OperationEnded) {
                nodes.refusing.add("a");
            }
        };
        settings = settings.withKeepGoing(true);

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED).containsEntry("b", NodeResult.NOT_REACHED);

        assertThat(root.resolve("keys")).hasContent("old\n");
        assertThat(root.resolve("more")).doesNotExist();
        assertThat(noted).as("the handler runs for the undone change too").hasContent("new\nold\n");
        assertThat(ended("a").message())
                .contains("the next run cannot log in: a refuses every key")
                .contains("the host undid them")
                .contains("logging in still fails");
        assertThat(ended("a").changes()).isZero();
        assertThat(undo("a")).isEmpty();
    }

    @Test
    void aFailedApplyIsConfirmedToo() throws IOException {
        inputs.module("m", () -> declare(file("keys", "new\n"), failing("broken")));
        watcher = event -> {
            if (event instanceof OperationEnded ended && ended.status() != 0) {
                nodes.refusing.add("a");
            }
        };

        apply();

        assertThat(root.resolve("keys")).hasContent("old\n");
        assertThat(ended("a").message()).contains("command broken", "status 3", "the next run cannot log in");
    }

    @Test
    void nextApplyConfirmsAnInterruptedApply() throws IOException {
        inputs.module("m", () -> declare(file("keys", "new\n")));
        watcher = event -> {
            if (event instanceof Events.StepStarted step && step.step() == Events.Stage.FACTS_AGAIN) {
                nodes.cut();
            }
        };
        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);
        assertThat(undo("a")).isNotEmpty();

        watcher = event -> {};
        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);

        assertThat(undo("a")).isEmpty();
        assertThat(root.resolve("keys")).hasContent("new\n");
    }

    @Test
    void changesThatTheHostUndidAreNotReportedAsStillDifferent() {
        inputs.module("m", () -> declare(file("keys", "new\n")));
        watcher = event -> {
            if (event instanceof Events.StepStarted step && step.step() == Events.Stage.FACTS_AGAIN) {
                assertThatNoException().isThrownBy(() -> letTheHostGiveUp("a"));
            }
        };

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);

        assertThat(root.resolve("keys")).hasContent("old\n");
        assertThat(ended("a").message()).startsWith("the host undid this apply by itself");
    }

    /** Kills the apply shell and restarts the host's watcher with a one-second timeout. */
    private void letTheHostGiveUp(String node) throws IOException, InterruptedException {
        ProcessBuilder host = new ProcessBuilder("sh", "-ec", """
                read -r watcher <"$(echo "$SUIL_NODE_STATE"/undo.*/watcher)"
                shell=$(tr '\\0' '\\n' <"/proc/$watcher/cmdline" | tail -n 2 | head -n 1)
                kill -KILL "$shell" "$watcher"
                sh "$SUIL_NODE_STATE"/undo.*/undo.sh watch "$shell" 1
                """);
        host.environment().put("SUIL_NODE_STATE", nodes.state(node).toString());
        assertThat(host.start().waitFor()).isZero();
    }

    /** Lists the host's undo files. */
    private List<String> undo(String node) throws IOException {
        try (Stream<Path> state = Files.list(nodes.state(node))) {
            return state.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("undo") || name.startsWith("suil-undo") || name.startsWith("kept"))
                    .toList();
        }
    }
}
