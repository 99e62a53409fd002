package dev.suil.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.workspace.FileTrees;
import dev.suil.testing.Expected;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares what a user sees at a terminal with the files in {@code screens/}. Times, ports and folders are replaced.
 * {@code -Dsuil.rewrite} regenerates the files.
 */
@Tag(Tier.VERIFY)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Needs(programs = "tmux")
public abstract class Screens {

    static final Path GOLDEN = Path.of("src/test/resources/screens");

    private Path folder = Path.of("");

    /** Creates the site in {@code folder}. */
    protected abstract Site site(Path folder) throws IOException;

    /** The terminal widths for the interactive mode and the live progress. */
    protected IntStream widths() {
        return IntStream.of(80);
    }

    @BeforeEach
    void make() throws IOException {
        folder = Path.of("/tmp/suil-" + ThreadLocalRandom.current().nextInt(10_000_000, 99_999_999));
        Files.createDirectory(folder);
    }

    @AfterEach
    void delete() throws IOException {
        FileTrees.delete(folder);
    }

    @ParameterizedTest
    @MethodSource("widths")
    void userPicksARoleAndReviewsAndAppliesItsChanges(int columns) throws IOException {
        try (Site site = site(folder);
                Screen screen = Screen.start(folder, columns, 30, "screen", site.workspace())) {
            screen.showing("2 of 2\nrole:");
            compare("interactive-list", screen);
            screen.send("e", "b")
                    .showing("role: eb")
                    .send("BSpace", "BSpace")
                    .send("w")
                    .showing("1 of 2");
            screen.send("Enter").showing("[q] quit\nWhat now?");
            compare("interactive-run", screen);
            for (String node : new String[] {"web-01", "web-02", "web-03"}) {
                site.put(node, "go");
            }
            screen.send("d", "Enter").showing("nothing was changed").showing("s)\n\n[d]");
            screen.send("a", "Enter").showing("Type 'yes'").send("no", "Enter").showing("nothing was applied");
            screen.send("a", "Enter").send("yes", "Enter").showing("(exit 0)");
            assertThat(screen.text()).contains("3 changed");
            screen.check("interactive-whole");
        }
    }

    @Test
    void roleWithLookupsIsShownWithWorkspaceScope() throws IOException {
        try (Site site = site(folder)) {
            Files.writeString(
                    site.workspace().resolve("data/roles/database.yaml"),
                    "modules: [motd]\nmotd:\n  webs: !LOOKUP {field: site.root, role: web}\n");
            try (Screen screen = Screen.start(folder, 80, 30, "screen", site.workspace())) {
                screen.showing("role:").send("d", "Enter").showing("What now?");

                assertThat(screen.seen())
                        .contains("$ suil apply --role database --scope workspace", "[a] apply")
                        .doesNotContain("lookup.empty");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"screen", "dumb"})
    void ctrlCCancelsAQuestionAndMovesTheCursorToANewLine(String term) throws IOException {
        try (Site site = site(folder);
                Screen screen = Screen.start(folder, 80, 30, term, site.workspace())) {
            screen.showing("web ").send("C-c").showing("\n(exit 130)");
        }
    }

    @ParameterizedTest
    @MethodSource("widths")
    void dumbTerminalAcceptsTypedChoices(int columns) throws IOException {
        try (Site site = site(folder);
                Screen screen = Screen.start(folder, columns, 30, "dumb", site.workspace())) {
            screen.showing("to quit:")
                    .send("base", "Enter")
                    .showing("What now?")
                    .send("r", "Enter");
            screen.showing("What now? r\n   1  database  1 node\n   2  web       3 nodes\nWhich role? Number, name")
                    .send("Enter")
                    .showing("(exit 0)");
            compare("interactive-dumb", screen);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 160})
    void aDryRunFitsTheTerminal(int columns) throws IOException {
        try (Site site = site(folder);
                Screen screen = Screen.start(
                        folder, columns, 50, "screen", site.workspace(), "apply", "--role", "web", "--dry-run")) {
            screen.showing("(exit 0)");
            compare("dry-run", screen);
            assertThat(screen.coloured()).contains("\u001B[32m+Welcome");
        }
    }

    @ParameterizedTest
    @MethodSource("widths")
    void oneOfThreeNodesFailsAndTheLastIsNotReached(int columns) throws IOException {
        try (Site site = site(folder);
                Screen screen = Screen.start(
                        folder,
                        columns,
                        50,
                        "screen",
                        site.workspace(),
                        "apply",
                        "--role",
                        "web",
                        "--confirm",
                        "--diff",
                        "none")) {
            screen.showing("apply  ").showing("site: run ");
            compare("run-live", screen);
            site.put("web-02", "broken");
            site.put("web-01", "go");
            screen.showing("web-02.example.com\n  motd");
            site.put("web-02", "go");
            screen.showing("(exit 1)");
            compare("run-end", screen);
        }
    }

    private void compare(String name, Screen screen) throws IOException {
        screen.check(name);
        String shown = screen.seen()
                .replace(folder.toString(), "/tmp/suil-12345678")
                // A longer duration can wrap to the next line.
                .replaceAll("\n +(?=\\(\\d)", " ")
                .replaceAll(" +\\(?(\\d+ min )?\\d+(\\.\\d+)? m?s\\b\\)? *", " TIME ")
                .replaceAll("\\d{8}T\\d{6}Z", "WHEN")
                .replaceAll(" +\n", "\n");
        Path golden = GOLDEN.resolve(name + "-" + screen.columns() + ".txt");
        if (Expected.REWRITE) {
            Files.writeString(golden, shown);
        }
        assertThat(shown).isEqualTo(Files.readString(golden));
    }
}
