package dev.suil.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.internal.stored.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which shard records count as one run. Each shard has two nodes. */
final class PastRunsTest {

    @TempDir
    private Path workspace;

    @Test
    void repeatedShardStaysInItsRunAndKeepsItsChanges() throws IOException {
        shard("07:00:00", 1, "unchanged", "unchanged");
        shard("07:00:01", 2, "unchanged", "unchanged");
        shard("08:00:00", 1, "changed", "not_reached");
        shard("08:00:01", 2, "changed", "changed");
        shard("08:07:00", 1, "unchanged", "changed");

        assertThat(runs())
                .containsExactly("changed changed changed changed", "unchanged unchanged unchanged unchanged");
    }

    @Test
    void rerunningAllShardsOfAFailedRunStartsANewRun() throws IOException {
        shard("08:00:00", 1, "changed", "changed");
        shard("08:00:01", 2, "changed", "failed");
        shard("08:01:00", 2, "unchanged", "changed");
        shard("08:01:01", 1, "unchanged", "unchanged");

        assertThat(runs()).containsExactly("unchanged unchanged unchanged changed", "changed changed changed failed");
    }

    @Test
    void workerWithOnlyItsOwnRecordsListsEachRun() throws IOException {
        shard("07:00:00", 1, "changed", "changed");
        shard("08:00:00", 1, "unchanged", "unchanged");

        assertThat(runs()).containsExactly("unchanged unchanged", "changed changed");
    }

    private List<String> runs() {
        return PastRuns.of(workspace).list().stream()
                .map(run ->
                        String.join(" ", RecordedRun.of(run).record().nodes().values()))
                .toList();
    }

    private void shard(String time, int index, String first, String second) throws IOException {
        Path folder = workspace.resolve(".runs/20240101T" + time.replace(":", "") + "Z-" + index + "of2");
        Files.writeString(
                Files.createDirectories(folder).resolve("run.json"), """
                {"run": {"all": true, "shard": "%2$d/2"}, "by": "eve", "interrupted": false,
                 "started": "2024-01-01T%1$sZ", "ended": "2024-01-01T%1$sZ",
                 "phases": [{"name": "main", "nodes": ["n%2$da", "n%2$db"]}],
                 "nodes": {"n%2$da": "%3$s", "n%2$db": "%4$s"}}
                """.formatted(time, index, first, second));
    }
}
