package dev.suil.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.command.Commands;
import dev.suil.cli.documents.ExampleWorld;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the output at several widths with the output on a very wide screen. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.VERIFY)
final class WidthTest {
    @SuppressWarnings("NullAway.Init") // set before all tests
    private ExampleWorld world;

    @BeforeAll
    void start(@TempDir Path scratch) throws Exception {
        world = ExampleWorld.in(scratch);
    }

    @AfterAll
    void stop() throws IOException {
        if (world != null) {
            world.close();
        }
    }

    static TestWorkspace withProblems() {
        return TestWorkspace.empty()
                .common("deployment: {}")
                .role("web", "modules: [site]")
                .node("web-01.example.com", "role: web")
                .module(
                        "site",
                        "module.yaml",
                        "resources:",
                        "  - {file: /a, content: " + "ab ".repeat(40) + ", zzz: 1}");
    }

    static Stream<String> commands() {
        return Stream.concat(
                Commands.NAMES.stream().map(name -> "help " + name),
                Stream.of(
                        "help",
                        "nonsense",
                        "apply --all",
                        "config --all nginx.port",
                        "explain --all nginx.port --all-layers",
                        "runs",
                        "runs show",
                        "runs diff",
                        "history",
                        "modules",
                        "nodes",
                        "schema",
                        "secrets list",
                        "validate"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyWordStaysWholeAndNoLineOverflows(String command) {
        List<String> words = words(run(command, 9999));
        for (int columns : new int[] {40, 80, 160}) {
            String text = run(command, columns);

            assertThat(words(text)).as(text).isEqualTo(words);
            assertThat(text.lines())
                    .as("only a single word may be wider than %d columns", columns)
                    .allMatch(line -> line.length() <= columns || !line.strip().contains(" "));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"config --all --json", "config --node web-01.example.com nginx", "runs show --html"})
    void dataIsNeverWrapped(String command) {
        assertThat(run(command, 20)).isEqualTo(run(command, 9999));
    }

    @Test
    void helpFits80ColumnsWithoutATerminal() {
        assertThat(world.suil().run("help", "apply").out()).isEqualTo(run("help apply", 80));
    }

    @Test
    void caretStaysBelowItsWordOnANarrowScreen(@TempDir Path folder) throws IOException {
        withProblems().writeTo(folder);
        List<String> lines = SuilCommand.in(folder, folder)
                .with("COLUMNS", "50")
                .run("validate")
                .err()
                .lines()
                .dropWhile(line -> !line.contains("zzz: 1"))
                .toList();

        assertThat(lines.get(1).indexOf('^')).isEqualTo(lines.get(0).indexOf("zzz"));
    }

    @Test
    void annotationsForGitHubAreNotWrapped(@TempDir Path folder) throws IOException {
        withProblems().writeTo(folder);
        SuilCommand suil = SuilCommand.in(folder, folder).with("GITHUB_ACTIONS", "true");

        assertThat(suil.with("COLUMNS", "50").run("validate")).isEqualTo(suil.run("validate"));
    }

    private String run(String command, int columns) {
        return world.suil()
                .with("COLUMNS", "" + columns)
                .line("suil " + command)
                .all();
    }

    /**
     * The words without line continuation marks. They are sorted, because wrapped table cells interleave their words.
     */
    private static List<String> words(String text) {
        return Pattern.compile("[\\s\\\\|]+").splitAsStream(text).sorted().toList();
    }
}
