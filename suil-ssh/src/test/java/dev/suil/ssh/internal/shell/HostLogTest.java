package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.stored.Probe;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests writing and reading the files in {@code /var/lib/suil}, using real shells. */
@Tag(Tier.VERIFY)
final class HostLogTest {

    private static final String SHELLS = "dev.suil.ssh.internal.shell.ShellConnection#shells";
    private static final int LIMIT = 1 << 20;
    private static final HostMemory MEMORY = new HostMemory(
            Map.of("web", "sha256:1"), Map.of("web", Set.of("file /srv/it's \\n $HOME")), Set.of(), Map.of(), true);

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource(SHELLS)
    void memorySurvivesARoundTrip(String shell) throws Exception {
        assertThat(probe(shell).memory()).isEqualTo(HostMemory.NONE);

        try (ApplyChannel channel = open(shell)) {
            channel.remember(MEMORY);
        }

        assertThat(probe(shell).memory()).isEqualTo(MEMORY);
        assertThat(folder).isDirectoryNotContaining("glob:**.new");
        assertThat(mode("state.json")).isEqualTo("rw-------");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void corruptHostStateIsIgnoredAndReported(String shell) throws Exception {
        Files.writeString(folder.resolve("state.json"), "{\"digests\": ");
        assertThat(probe(shell).memory()).isEqualTo(HostMemory.NONE);
        assertThat(probe(shell).damage()).contains("/var/lib/suil/state.json");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void stateAndJournalAreReadWholeAboveTheLimitOfAResponse(String shell) throws Exception {
        String name = "n".repeat(60_000);
        String value = "v".repeat(21 << 20);
        Files.writeString(
                folder.resolve("state.json"),
                HostMemory.NONE.withReceived(Map.of(name, value)).json());
        Files.writeString(folder.resolve("journal"), "planned 1\n" + value);

        Probe probe = probe(shell);

        assertThat(probe.memory().received().equals(Map.of(name, value))).isTrue();
        assertThat(probe.journal().length()).isEqualTo("planned 1\n".length() + value.length());
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void stateThatCouldNotBeReadAgainIsNotWritten(String shell) throws Exception {
        Set<String> nodes = IntStream.range(0, 5_000).mapToObj(i -> "n" + i).collect(Collectors.toSet());
        Map<String, Set<String>> lookups =
                IntStream.range(0, 2_001).boxed().collect(Collectors.toMap(i -> "m.l" + i, i -> nodes));

        try (ApplyChannel channel = open(shell)) {
            channel.remember(MEMORY);
            assertThatThrownBy(() -> channel.remember(new HostMemory(Map.of(), Map.of(), Set.of(), lookups, false)))
                    .hasMessageContaining("too large to be read again");
        }

        assertThat(probe(shell).memory()).isEqualTo(MEMORY);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void applyFailsIfHostStateCannotBeWritten(String shell) throws Exception {
        Files.createDirectories(folder.resolve("state.json.new/x"));

        try (ApplyChannel channel = open(shell)) {
            assertThatThrownBy(() -> channel.remember(MEMORY))
                    .isInstanceOf(ApplyRefusedException.class)
                    .hasMessageContaining("cannot write to /var/lib/suil");
        }
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void theLogDropsItsOldestEntriesBeforeItExceedsOneMebibyte(String shell) throws Exception {
        String entry = "{\"time\":\"2026-01-01T00:00:00Z\",\"x\":\"" + "x".repeat(985) + "\"}\n";
        assertThat(LIMIT % entry.length()).isZero();
        Files.writeString(folder.resolve("log"), entry.repeat(LIMIT / entry.length()));

        try (ApplyChannel channel = open(shell)) {
            for (int i = 0; i < 3; i++) {
                channel.log("{\"time\":\"2026-12-0" + (i + 1) + "T00:00:00Z\"}", "web changed 1 resource");
            }
        }

        assertThat(folder.resolve("log"))
                .satisfies(log -> assertThat(Files.size(log)).isLessThan(LIMIT).isGreaterThan(LIMIT / 2));
        List<String> lines = Files.readAllLines(folder.resolve("log"));
        assertThat(lines).allMatch(line -> line.startsWith("{\"time\":") && line.endsWith("}"));
        assertThat(lines.get(lines.size() - 1)).contains("2026-12-03");
        assertThat(mode("log")).isEqualTo("rw-------");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void truncatedEntryDoesNotDamageTheNext(String shell) throws Exception {
        String full = "{\"time\":\"2026-01-01T00:00:00Z\"}\n".repeat(LIMIT / 30);
        for (String before : List.of("", full)) {
            Files.writeString(folder.resolve("log"), before + "{\"time\":\"2026-01");

            try (ApplyChannel channel = open(shell)) {
                channel.log("{\"time\":\"2026-12-01T00:00:00Z\"}", "web changed 1 resource");
            }

            List<String> lines = Files.readAllLines(folder.resolve("log"));
            assertThat(lines.subList(lines.size() - 2, lines.size()))
                    .containsExactly("{\"time\":\"2026-01", "{\"time\":\"2026-12-01T00:00:00Z\"}");
        }
    }

    private ApplyChannel open(String shell) throws Exception {
        return ApplyChannel.open(connection(shell), new Elevation(false, null, null), "me");
    }

    private Probe probe(String shell) throws Exception {
        return Probe.parse(Reading.read(
                connection(shell), new Elevation(false, null, null), Probe.sections(), Duration.ofSeconds(30)));
    }

    private ShellConnection connection(String shell) {
        return new ShellConnection(shell, "/bin/sh", folder);
    }

    private String mode(String file) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file)));
    }
}
