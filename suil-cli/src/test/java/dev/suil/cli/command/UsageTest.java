package dev.suil.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.process.ExitCode;
import dev.suil.cli.testing.SuilCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UsageTest {

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "aply",
                "-x",
                "-C",
                "-C /nowhere config --all",
                "config",
                "config --role",
                "config --role web --node a.example.com",
                "config --role web --all",
                "config --all --scope everything",
                "config --all --origins app.port",
                "config --all one two",
                "apply --all --parallel 0",
                "apply --all --confirm --parallel many",
                "apply --all --role=web",
                "apply --al",
                "help aply",
                "init here",
                "encrypt one two"
            })
    void usageErrorExitsWith2AndPrintsOnlyToStandardError(String line) {
        SuilCommand.Result result = run(line);

        assertThat(result.exit()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).isNotBlank().doesNotContain("\tat ");
        assertThat(result.out()).isEmpty();
    }

    @Test
    void unknownCommandGetsASuggestion() {
        assertThat(run("aply").err()).contains("'aply'").contains("did you mean 'apply'?");
    }

    @ParameterizedTest
    @CsvSource({
        "apply web, unexpected argument 'web', --role web",
        "exec --role web ls -la, unknown option '-la', -- ls -la",
        "--role web config, unknown option '--role', suil config --role web",
        "config web, no nodes are selected, --role ROLE"
    })
    void commonMistakeShowsWhatToWrite(String line, String message, String hint) {
        assertThat(run(line).err()).contains(message).contains(hint);
    }

    @Test
    void unknownOptionGetsASuggestion() {
        assertThat(run("config --rol web").err()).contains("'--rol'").contains("did you mean '--role'?");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandHasHelpAndALineInTheOverview(String name) {
        SuilCommand.Result asked = run("help " + name);

        assertThat(asked.exit()).isEqualTo(ExitCode.OK);
        assertThat(asked.out()).startsWith("Usage: suil " + name).contains("--help");
        assertThat(run(name + " --help").out()).isEqualTo(asked.out());
        assertThat(run("--help").out()).containsPattern("(?m)^  " + name + " +\\S");
    }

    static List<String> commands() {
        return Commands.NAMES;
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "-V", "-v --version", "-vqC . --version"})
    void theVersionIsPrinted(String line) {
        SuilCommand.Result result = run(line);

        assertThat(result.exit()).isEqualTo(ExitCode.OK);
        assertThat(result.out()).matches("suil \\d+\\.\\d+\\.\\d+\\S*\n");
    }

    private SuilCommand.Result run(String line) {
        return SuilCommand.in(folder, folder).run(line.isEmpty() ? new String[0] : line.split(" "));
    }
}
