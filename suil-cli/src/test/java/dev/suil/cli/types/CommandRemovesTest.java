package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command with {@code removes} runs only while that path exists. */
@Tag(Tier.VERIFY)
final class CommandRemovesTest extends PruningHost {

    private static String cleaning(String more) {
        return "{command: 'rm HOST/old.1; echo ran >>HOST/log', name: clean, " + more + "}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"removes: HOST/old.1", "removes: HOST/old.*", "removes: HOST/old.1, once: yes"})
    void runsUntilThePathIsGone(String fields) throws IOException {
        Files.createFile(host.resolve("old.1"));
        resources(cleaning(fields));

        assertThat(suil(4, "apply --all --dry-run --detailed-exit-code")).contains("command clean");
        apply();
        suil(0, "apply --all --dry-run --detailed-exit-code");
        suil(0, "apply --all --confirm --force");

        assertThat(host.resolve("log")).hasContent("ran");
    }

    @Test
    void failsIfThePathStays() throws IOException {
        Files.createFile(host.resolve("old.1"));
        resources("{command: 'true', removes: HOST/old.1}");

        assertThat(suil(1, "apply --all --confirm")).contains("still differs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HOST/old.1", "HOST/old.*"})
    void runsIfAnEarlierChangeMakesThePath(String path) throws IOException {
        resources("{command: touch HOST/old.1 HOST/new, creates: HOST/new}", cleaning("removes: " + path));

        assertThat(suil(0, "apply --all --dry-run --json")).containsPattern("\"run clean\"],\"undecided\":true");
        apply();

        assertThat(host.resolve("log")).hasContent("ran");
    }

    @Test
    void doesNotRunIfAnEarlierChangeRemovesThePath() throws IOException {
        Files.createFile(host.resolve("old.1"));
        resources("{file: HOST/old.1, absent: yes}", cleaning("removes: HOST/old.1"));

        apply();

        assertThat(host.resolve("log")).doesNotExist();
    }

    @Test
    void eitherPathShowsThatItIsDone() throws IOException {
        Files.createFile(host.resolve("old.1"));
        resources(cleaning("removes: HOST/old.1, creates: HOST"), "{command: 'false', removes: HOST/a, creates: /b}");

        assertThat(apply()).contains("unchanged");
    }

    @Test
    void purgeLeavesThePathToTheCommand() throws IOException {
        Files.writeString(Files.createDirectory(host.resolve("etc")).resolve("old"), "data");
        resources("{directory: HOST/etc, purge: yes}", "{command: mv HOST/etc/old HOST/new, removes: HOST/etc/old}");

        apply();

        assertThat(host.resolve("new")).hasContent("data");
    }
}
