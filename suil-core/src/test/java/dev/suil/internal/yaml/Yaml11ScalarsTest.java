package dev.suil.internal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.problem.Problem;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class Yaml11ScalarsTest {

    @ParameterizedTest
    @CsvSource({
        "yes, BOOLEAN, true",
        "Off, BOOLEAN, false",
        "TRUE, BOOLEAN, true",
        "yEs, TEXT, yEs",
        "y, TEXT, y",
        "'\"yes\"', TEXT, yes",
        "80, INTEGER, 80",
        "+1, INTEGER, 1",
        "1_000, INTEGER, 1000",
        "0x1F, INTEGER, 31",
        "0b11, INTEGER, 3",
        "0644, INTEGER, 0644",
        "12:30, INTEGER, 12:30",
        "00:1a:2b, TEXT, 00:1a:2b",
        "0o17, TEXT, 0o17",
        "1.10, FLOAT, 1.10",
        ".5, FLOAT, 0.5",
        "1e3, TEXT, 1e3",
        "1.0e+3, FLOAT, 1.0E+3",
        "192.0.2.1, TEXT, 192.0.2.1",
        "2024-01-02, TEXT, 2024-01-02",
        "~, NULL, ~"
    })
    void unquotedScalarsAreParsedAsInAnsible(String text, Scalar.Type type, String value) {
        assertThat(value(text)).isEqualTo(new Scalar(type, value, Origin.file("x")));
    }

    @Test
    void ansibleTagsMarkStrings() {
        assertThat(value("!unsafe 5")).isEqualTo(Scalar.text("5", Origin.file("x")));
        assertThat(value("!vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  3031\n"))
                .isEqualTo(Scalar.text("$ANSIBLE_VAULT;1.1;AES256\n3031\n", Origin.file("x")));
    }

    @Test
    void unknownTagListsTheAnsibleTags() {
        ReadFile read = YamlReader.readAnsible("a: !valt x".getBytes(StandardCharsets.UTF_8), "x");

        assertThat(read.problems())
                .singleElement()
                .extracting(Problem::hint)
                .asString()
                .contains("'!vault'");
    }

    private static Object value(String text) {
        ReadFile read = YamlReader.readAnsible(("a: " + text).getBytes(StandardCharsets.UTF_8), "x");
        assertThat(read.problems()).isEmpty();
        return ((Mapping) java.util.Objects.requireNonNull(read.root()))
                .entries()
                .value(0);
    }
}
