package dev.suil.internal.types.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.Bytes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LineMatchesTest {
    @ParameterizedTest
    @CsvSource({
        "[a] k=1 [b] k=2, 'line 4, outside'",
        "[a] [b] k=2, 'line 3, outside'",
        "k=1 x k=2, '(1, 3)'",
        "k=1 #k=2, '(1, 2)'"
    })
    void doubtfulMatchIsReported(String file, String warning) {
        assertThat(warnings(file)).singleElement().asString().contains(warning);
    }

    @ParameterizedTest
    @CsvSource({"[b] k=2 [a] k=1", "x #k=1 k=2", "[a] x"})
    void clearMatchIsNot(String file) {
        assertThat(warnings(file)).isEmpty();
    }

    private static List<String> warnings(String file) {
        return LineMatches.warnings(
                new LineEdit("k=3", "^#?k=", LineEdit.Search.LAST, new Anchor("^\\[a\\]", null), false),
                TextLines.of(Bytes.of(file.replace(' ', '\n'))));
    }
}
