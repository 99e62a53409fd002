package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class DifferencesTest {

    @Test
    void eachIntendedDifferenceIsInTheChangelog() throws IOException {
        assertThat(Differences.intended())
                .hasSize((int) Files.readAllLines(Differences.INTENDED).stream()
                        .filter(line -> line.matches("[^#\\s].*"))
                        .count())
                .allSatisfy(one ->
                        assertThat(Path.of("../docs", one.page())).content().contains(one.words()));
    }

    @Test
    void keyThatIsLostOrHasAnotherTypeIsMissed() {
        String old = "{\"event\": \"a\", \"list\": [{\"port\": 1, \"name\": null}]}\n{\"event\": \"b\", \"took\": 1}";

        assertThat(Differences.keys(old.replace("null", "\"x\", \"more\": 2"))).containsAll(Differences.keys(old));
        assertThat(Differences.keys(old.replace("\"port\": 1", "\"port\": \"1\"")))
                .contains("a.list[].port")
                .doesNotContain("a.list[].port as NUMBER");
        assertThat(Differences.keys(old.replace("name", "other"))).doesNotContain("a.list[].name");
    }
}
