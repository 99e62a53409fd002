package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.write.GroupReports;
import dev.suil.resource.Operation;
import dev.suil.ssh.internal.shell.Outcome.Progress;
import dev.suil.ssh.internal.shell.Outcome.Rest;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What suil and the host's own journal learn from a shortcut that fails. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class GroupReportsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        exit 1                                          | 0 | FAILED   | planned 1 11 12, failed 1
        suil_finished 1; exit 1                         | 1 | FAILED   | done 1, planned 11 12, failed 11
        suil_finished 1; seq 100000; exit 1             | 1 | FAILED   | done 1, planned 11 12, failed 11
        suil_finished 1; echo suil: finished 2; exit 1  | 1 | FAILED   | done 1, planned 11 12, failed 11
        suil_finished 2; exit 75                        | 2 | DECLINED | done 1 11, planned 12
        suil_finished 2; suil_part_failed; exit 75      | 2 | FAILED   | done 1 11, planned 12, failed 12
        suil_finished 2; suil_part_failed; exit 200     | 2 | FAILED   | done 1 11, planned 12, failed 12
        suil_finished 1; suil_finished 2; kill -KILL $$ | 2 | UNKNOWN  | done 1, done 11
        suil_finished 3; exit 1                         | 2 | FAILED   | done 1 11 12, planned 12, failed 12
        """)
    void bothKnowHowFarItHasCome(String script, int finished, Rest rest, String journal) throws Exception {
        Request request = new Request(
                0,
                Request.Kind.SHORTCUT,
                Operation.of("three", GroupReports.FUNCTIONS + script),
                Duration.ofMinutes(1),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new Request.Entries(List.of(1, 11, 12), "sent", true));
        for (String shell : ShellConnection.shells().toList()) {
            Path state = Files.createTempDirectory(folder, "state");
            try (ApplyChannel channel = ApplyChannel.open(
                    new ShellConnection(shell, "/bin/sh", state), new Elevation(false, null, null), "me")) {
                channel.send(request);

                assertThat(channel.await(number -> {}).progress()).as(shell).isEqualTo(new Progress(finished, rest));
            }
            assertThat(Files.readString(state.resolve("journal")).strip().replaceAll("\n+", ", "))
                    .as(shell)
                    .isEqualTo("sent, " + journal);
        }
    }
}
