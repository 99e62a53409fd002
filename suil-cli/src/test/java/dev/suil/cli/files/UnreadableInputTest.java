package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UnreadableInputTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"(, )", "[, ]", "'not ', ''", "'', ' + 1'", "'', .a", "'', ' | trim'"})
    void deepExpressionIsAnErrorWithItsPlace(String before, String after) {
        for (int depth : List.of(600, 20_000)) {
            String content = "{{ " + before.repeat(depth) + "node" + after.repeat(depth) + " }}";
            SmallSite site = SmallSite.in(folder)
                    .with("modules/m/module.yaml", "resources:\n  - file: /a\n    content: '" + content + "'\n");

            assertThat(site.refused("validate")).contains("module.yaml:3", "nested too deeply");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"// the role", "/* the role */"})
    void commentInJsonIsNamed(String comment) {
        SmallSite site = SmallSite.in(folder)
                .with(
                        "data/nodes/b.json",
                        "{\"m\": {\"share\": \"\\\"//a\"},\n  " + comment + "\n  \"role\": \"web\"}");

        assertThat(site.refused("validate")).contains("b.json:2:3", "JSON has no comments");
    }
}
