package dev.suil.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the tests of the screens with folders as hosts. */
final class ScreensTest extends Screens {

    @Override
    protected Site site(Path folder) throws IOException {
        return Site.in(folder);
    }

    @ParameterizedTest
    @CsvSource({"80, help apply, 0", "160, help apply, 0", "80, validate, 3", "160, validate, 3"})
    void helpAndProblemsFitTheTerminal(int columns, String command, int exit, @TempDir Path folder) throws IOException {
        WidthTest.withProblems().writeTo(folder);
        try (Screen screen = Screen.start(folder, columns, 50, "screen", folder, command.split(" "))) {
            screen.showing("(exit " + exit + ")");

            assertThat(screen.overflowing()).isEmpty();
            assertThat(screen.text().lines()).anyMatch(line -> line.length() > columns * 2 / 3);
        }
    }
}
