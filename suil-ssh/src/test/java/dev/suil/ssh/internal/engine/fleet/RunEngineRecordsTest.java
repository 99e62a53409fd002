package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.records.RecordSchemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the run records in the workspace. */
final class RunEngineRecordsTest extends RunEngineFixture {

    @Test
    void oldRecordsArePrunedExceptTheLastSuccessOfEachNode() throws IOException {
        boolean[] broken = {false};
        inputs.node("a", null)
                .module("m", () -> broken[0] ? declare(failing("broken")) : declare(file("motd", "hello\n")));
        settings = settings.withKeep(1);
        apply();
        apply();
        assertThat(runFolders()).hasSize(1);
        broken[0] = true;
        apply();
        apply();
        assertThat(runFolders()).hasSize(2);
        assertThat(Files.list(workspace.resolve(".runs/.locks"))).hasSize(1);
    }

    @Test
    void recordsMatchTheirSchemas() throws IOException {
        inputs.node("a", null).node("b", null).module("m", () -> declare(file("motd", "hello\n"), failing("broken")));
        apply();
        RecordSchemas.check(workspace);
    }

    @Test
    void runStoppedDuringOsDetectionIsRecorded() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));
        watcher = event -> {
            if (event instanceof Events.StepStarted) {
                interruption.stop();
            }
        };

        assertThat(apply().nodes()).containsEntry("a", NodeResult.NOT_REACHED);

        assertThat(runFolders())
                .singleElement()
                .satisfies(run -> assertThat(run.resolve("run.json"))
                        .content()
                        .contains("\"interrupted\": true", "\"a\": \"not_reached\""));
    }

    private List<Path> runFolders() throws IOException {
        try (Stream<Path> folders = Files.list(workspace.resolve(".runs"))) {
            return folders.filter(folder -> !folder.getFileName().toString().startsWith("."))
                    .toList();
        }
    }
}
