package dev.suil.ssh.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.step.PlanSummary;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunFolderTest {

    private static final Instant TIME = Instant.parse("2026-12-01T08:15:00.5Z");
    private static final Mapping NOTHING = new Mapping(Entries.empty(), Origin.file("x"));

    @TempDir
    Path workspace;

    @Test
    void duplicateTimestampGetsASuffix() throws IOException {
        assertThat(Stream.of(1, 2, 3).map(i -> create().path().getFileName().toString()))
                .containsExactly("20261201T081500Z", "20261201T081500Z-2", "20261201T081500Z-3");
    }

    @Test
    void foldersAndFilesArePrivate() throws IOException {
        RunFolder folder = create();
        folder.write(record("a", "changed", null), PlanSummary.NONE, NOTHING);

        try (Stream<Path> all = Files.walk(workspace.resolve(".runs"))) {
            assertThat(all)
                    .allSatisfy(path -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------"));
        }
        try (Stream<Path> files = Files.list(folder.path().resolve("a"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("config.yaml", "record.json");
        }
    }

    @Test
    void lastLookupsComeFromTheNewestRunThatReachedTheNode() throws IOException {
        create().write(record("a", "changed", Set.of("a")), PlanSummary.NONE, NOTHING);
        create().write(record("a", "failed", Set.of("a", "b")), PlanSummary.NONE, NOTHING);
        create().write(record("a", "failed", null), PlanSummary.NONE, NOTHING);

        assertThat(new LastLookups(workspace).of("a")).isEqualTo(Map.of("m.peers", Set.of("a", "b")));
    }

    @Test
    void futureDatedRunIsNotTreatedAsTheLatest() throws IOException {
        Instant now = Instant.now();
        for (Instant time : List.of(
                now.minus(Duration.ofDays(2)), now.plus(Duration.ofDays(3650)), now.minus(Duration.ofDays(1)))) {
            RunFolder.create(workspace, time, null, "test").close();
        }

        assertThat(RunFolders.newestFirst(workspace))
                .extracting(folder -> folder.getFileName().toString().substring(0, 8))
                .containsExactly(day(now, -1), day(now, -2), day(now, 3650));
    }

    private static String day(Instant now, int days) {
        return now.plus(Duration.ofDays(days)).toString().substring(0, 10).replace("-", "");
    }

    @Test
    void nodeWithoutARecordHasNoLookups() {
        assertThat(new LastLookups(workspace).of("a")).isEmpty();
    }

    @Test
    void truncatedRecordIsSkipped() throws IOException {
        create().write(record("a", "changed", Set.of("a")), PlanSummary.NONE, NOTHING);
        RunFolder damaged = create();
        damaged.write(record("a", "changed", Set.of("b")), PlanSummary.NONE, NOTHING);
        Files.writeString(damaged.path().resolve("a/record.json"), "{\"result\": ");

        assertThat(new LastLookups(workspace).of("a")).containsEntry("m.peers", Set.of("a"));
    }

    @Test
    void damagedRecordDoesNotPreventPruning() throws IOException {
        for (String result : List.of("failed", "changed", "failed")) {
            try (RunFolder folder = create()) {
                folder.write(record("a", result, null), PlanSummary.NONE, NOTHING);
            }
        }
        Files.writeString(RunFolders.newestFirst(workspace).get(1).resolve("a/record.json"), "{\"result\": ");

        assertThat(RunRetention.prune(workspace, 1)).isEqualTo(2);
        assertThat(RunFolders.newestFirst(workspace)).hasSize(1);
    }

    @Test
    void failureToRecordANodeLeavesNoFiles() throws IOException {
        RunFolder folder = create();
        folder.write(record("a", "changed", null), PlanSummary.NONE, NOTHING);

        assertThatThrownBy(() -> folder.write(record("a", "failed", null), PlanSummary.NONE, NOTHING))
                .isInstanceOf(IOException.class);
        assertThat(folder.path()).isDirectoryContaining("glob:**/a").isDirectoryNotContaining("glob:**/.*");
    }

    @Test
    void lockIsExclusiveAndNamesItsHolder() throws IOException {
        Optional<NodeLock> first = NodeLock.take(workspace, "a", "alice");

        assertThat(first).isPresent();
        assertThat(NodeLock.take(workspace, "a", "bob")).isEmpty();
        assertThat(NodeLock.holder(workspace, "a")).isEqualTo("alice");
        assertThat(NodeLock.take(workspace, "b", "bob")).isPresent();
        first.orElseThrow().close();
        assertThat(NodeLock.take(workspace, "a", "bob")).isPresent();
    }

    private RunFolder create() {
        try {
            return RunFolder.create(workspace, TIME, null, "me");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static StoredRecord record(String node, String result, @Nullable Set<String> peers) {
        return new StoredRecord(
                node,
                "web",
                "main",
                result,
                null,
                null,
                TIME.toString(),
                5,
                null,
                List.of("a", "b"),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of("m", List.of("file /etc/motd")),
                Map.of("m", "sha256:1"),
                peers == null ? null : Map.of("m.peers", peers),
                null,
                List.of(),
                List.of(),
                null);
    }
}
