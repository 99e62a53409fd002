package dev.suil.internal.types.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.suil.internal.support.problem.FactException;
import dev.suil.resource.Command;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the output of commands in a real shell. */
@Tag(Tier.VERIFY)
final class CommandOutputTest {

    @Test
    void eachCommandGetsExactlyItsOwnOutput() throws IOException {
        assertThat(read("printf 'a\\n\\n'", "true", "printf 'é\\0\\r\\n0'", "echo lost; exit 3", "if", "echo last"))
                .extracting(CommandOutput.Output::text)
                .containsExactly("a\n\n", "", "é\0\r\n0", null, null, "last\n");
    }

    @Test
    void commandDoesNotLearnWhereItsOutputEnds() throws IOException {
        assertThat(read("printf '\\n0\\n%s\\n' \"$suil_end\"", "echo next"))
                .extracting(CommandOutput.Output::text)
                .containsExactly("\n0\n\n", "next\n");
    }

    @Test
    void endlessOutputIsRefusedByName() {
        assertThatThrownBy(() -> read("echo fine", "yes", "echo fine too"))
                .isInstanceOf(FactException.class)
                .hasMessageContaining("'yes' prints more than");
    }

    @Test
    void endlessLineIsRefusedByName() {
        assertThatThrownBy(() -> read("echo fine", "cat /dev/zero", "echo fine too"))
                .hasMessageContaining("'cat /dev/zero' prints more than");
    }

    @Test
    void limitIsForEachCommand() throws IOException {
        assertThat(read("head -c 900000 /dev/zero", "head -c 900001 /dev/zero"))
                .extracting(output -> String.valueOf(output.text()).length())
                .containsExactly(900_000, 900_001);
    }

    /** The job prints once the shell that started it is gone, and the second command waits until it has. */
    @Test
    void backgroundJobDoesNotWriteIntoTheNextOutput(@TempDir Path folder) throws IOException {
        String job = "{ while kill -0 $PPID; do :; done; echo late; echo >%s/done; } &".formatted(folder);
        String next = "until [ -e %s/done ]; do :; done; echo next".formatted(folder);

        assertThat(read(job, next, "true & exit 3"))
                .extracting(CommandOutput.Output::text)
                .containsExactly("late\n", "next\n", null);
    }

    /** The job waits for a pipe that nobody writes to before the read has ended. */
    @ParameterizedTest
    @CsvSource({"cat pipe & echo started, started' takes longer than", "sh start.sh, keeps its output open"})
    @Needs(linux = true)
    void backgroundJobDoesNotOutlastTheLimit(String start, String message, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("start.sh"), "cat pipe &\n");
        String line = "cd %s; mkfifo pipe; %s".formatted(folder, start);
        try {
            assertTimeoutPreemptively(
                    Duration.ofMinutes(1),
                    () -> assertThatThrownBy(() -> readWithin(2, line, "echo next"))
                            .isInstanceOf(FactException.class)
                            .hasMessageContainingAll(message, "background job"));
        } finally {
            read(": <>%s/pipe".formatted(folder));
        }
    }

    @ParameterizedTest
    @CsvSource({"cat pipe >/dev/null 2>&1 & echo started", "sh start.sh"})
    void backgroundJobWithItsOwnOutputRunsOn(String start, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("start.sh"), "cat pipe >/dev/null &\necho started\n");
        try {
            assertThat(read("cd %s; mkfifo pipe; %s".formatted(folder, start), "echo next"))
                    .extracting(CommandOutput.Output::text)
                    .containsExactly("started\n", "next\n");
        } finally {
            // This waits for the job to open its end.
            assertThat(read("echo >%s/pipe".formatted(folder)).get(0).text()).isEmpty();
        }
    }

    private static List<CommandOutput.Output> read(String... lines) throws IOException {
        return readWithin(30, lines);
    }

    private static List<CommandOutput.Output> readWithin(int seconds, String... lines) throws IOException {
        List<Command> commands =
                Stream.of(lines).map(line -> new Command(List.of(line), true)).toList();
        Process shell = new ProcessBuilder("sh").start();
        try (OutputStream script = shell.getOutputStream()) {
            script.write(CommandOutput.INSTANCE
                    .script(commands)
                    .replace("suil_seconds=30", "suil_seconds=" + seconds)
                    .getBytes(StandardCharsets.UTF_8));
        }
        byte[] printed = shell.getInputStream().readAllBytes();
        return List.copyOf(CommandOutput.INSTANCE.parse(printed, commands).values());
    }
}
