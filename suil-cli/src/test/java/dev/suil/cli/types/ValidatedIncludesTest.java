package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A file with {@code validate} may include others by a relative path, as nginx does with {@code snippets/}. */
@Tag(Tier.VERIFY)
final class ValidatedIncludesTest extends PruningHost {

    private static final String FILE = "{file: HOST/etc/main, content: '%s', validate: 'sh -e %%s'}";
    private static final String BESIDE = "cd \"${0%/*}\"; ";

    private Path folder;

    @BeforeEach
    void writeTheOtherFiles() throws IOException {
        folder = Files.createDirectories(host.resolve("etc/snippets")).getParent();
        Files.writeString(folder.resolve("snippets/good"), ". ./params\n");
        Files.writeString(folder.resolve("snippets/bad"), "echo unknown directive >&2; exit 1\n");
        Files.writeString(folder.resolve("params"), "true\n");
    }

    @Test
    void includesAreFound() throws IOException {
        resources(FILE.formatted(BESIDE + ". ./snippets/good"));

        apply();

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("main", "params", "snippets");
        assertThat(folder.resolve("params")).hasContent("true");
    }

    @Test
    void faultInAnIncludeIsShown() throws IOException {
        resources(FILE.formatted(BESIDE + ". ./snippets/bad"));

        assertThat(suil(1, "apply --all --confirm")).contains("unknown directive");

        assertThat(folder.resolve("main")).doesNotExist();
    }

    @Test
    void checkThatWritesBesideTheFileChangesNothingOnTheHost() throws IOException {
        resources(FILE.formatted(BESIDE + "echo new >params"));

        apply();

        assertThat(folder.resolve("params")).hasContent("true");
    }

    @Test
    void checkThatFailsAndNamesItsOutputChangesNothingOnTheHost() throws IOException {
        resources(FILE.formatted(BESIDE + "echo new >params; echo params, line 3 is wrong >&2; exit 1"));

        assertThat(suil(1, "apply --all --confirm")).contains("line 3 is wrong");

        assertThat(folder.resolve("params")).hasContent("true");
    }

    @Test
    void nameInsideAnotherWordDoesNotRepeatTheCheck() throws IOException {
        resources(FILE.formatted("echo ran >>HOST/runs; echo unknown proxy_params in snippets.conf >&2; exit 1"));

        suil(1, "apply --all --confirm");

        assertThat(host.resolve("runs")).hasContent("ran");
    }

    @Test
    void checkThatEditsAnIncludeChangesNothingOnTheHost() throws IOException {
        resources(FILE.formatted(BESIDE + ". ./params; echo new >params"));

        apply();

        assertThat(folder.resolve("params")).hasContent("true");
    }
}
