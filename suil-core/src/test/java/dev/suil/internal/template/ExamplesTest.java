package dev.suil.internal.template;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.template.filters.OwnFilters;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.syntax.TemplateParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each tag, filter, test and function has an example in {@code examples.tsv}. */
final class ExamplesTest {

    record Example(String kind, String name, String template, String result) {}

    static List<Example> examples() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/dev/suil/internal/template/examples.tsv")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t", -1))
                .map(cells -> new Example(cells[0], cells[1], cells[2], cells[3]))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void exampleGivesItsResult(Example example) {
        assertThat(example.template()).contains(example.name());
        assertThat(TestTemplate.render(example.template()).replace("\n", "\\n")).isEqualTo(example.result());
    }

    @Test
    void eachNameHasAnExample() throws IOException {
        assertThat(names("tag")).containsAll(TemplateParser.TAGS);
        assertThat(names("filter")).containsAll(Builtins.FILTERS.keySet()).containsAll(OwnFilters.FILTERS.keySet());
        assertThat(names("test")).containsAll(Builtins.TESTS.keySet()).containsAll(OwnFilters.TESTS.keySet());
        assertThat(names("function")).containsAll(Builtins.FUNCTIONS.keySet());
    }

    private static List<String> names(String kind) throws IOException {
        return examples().stream()
                .filter(example -> example.kind().equals(kind))
                .map(Example::name)
                .toList();
    }
}
