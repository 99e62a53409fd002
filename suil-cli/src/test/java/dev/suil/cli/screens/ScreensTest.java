package dev.suil.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the screen tests with folders as hosts. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
final class ScreensTest extends Screens {

    private static final String BROKEN = "\\b(u|un|unb|unbr|unbro|unbrok|unbroke)\\b";

    @Override
    protected Site site(Path folder) throws IOException {
        return Site.in(folder);
    }

    @Override
    protected IntStream widths() {
        return IntStream.of(80, 160);
    }

    /** Other tests compare these files with the terminal. A broken word would be missing from the wide screen. */
    @ParameterizedTest
    @ValueSource(
            strings = {"dry-run", "interactive-dumb", "interactive-list", "interactive-run", "run-end", "run-live"})
    void narrowScreenHasNoBrokenWord(String name) throws IOException {
        assertThat(words(name + "-80.txt")).isSubsetOf(words(name + "-160.txt"));
    }

    private static List<String> words(String file) throws IOException {
        return List.of(Files.readString(GOLDEN.resolve(file)).split("[\\s…]+"));
    }

    @ParameterizedTest
    @MethodSource("widths")
    void liveProgressOfLongCommandsTakesOneLineForEachNode(int columns, @TempDir Path folder) throws IOException {
        try (Site site = site(folder)) {
            Files.writeString(
                    site.workspace().resolve("modules/site/module.yaml"),
                    "resources: [{command: 'true " + "unbroken ".repeat(20)
                            + "; mkdir {{ root }}/www; sh {{ root }}/wait', creates: '{{ root }}/www/ready'}]");
            String[] apply = {"apply", "--role", "web", "--confirm", "--parallel", "3", "--module", "site"};
            try (Screen screen = Screen.start(folder, columns, 50, "screen", site.workspace(), apply)) {
                screen.showing(Pattern.compile("(  web-0\\d.example.com +apply .* run true .*\n){3}"));
                for (String node : Site.NAMES) {
                    site.put(node, "go");
                }
                screen.check("parallel-live");
                assertThat(screen.seen()).doesNotContainPattern(BROKEN);

                screen.showing("(exit 0)").check("parallel-end");
                assertThat(screen.seen()).doesNotContain("  apply ").doesNotContainPattern(BROKEN);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"80, help apply, 0", "160, help apply, 0", "80, validate, 3", "160, validate, 3"})
    void helpAndProblemsFitTheTerminal(int columns, String command, int exit, @TempDir Path folder) throws IOException {
        WidthTest.withProblems().writeTo(folder);
        try (Screen screen = Screen.start(folder, columns, 50, "screen", folder, command.split(" "))) {
            screen.showing("(exit " + exit + ")");

            screen.check(command.replace(' ', '-'));
            assertThat(screen.text().lines()).anyMatch(line -> line.length() > columns * 2 / 3);
        }
    }
}
