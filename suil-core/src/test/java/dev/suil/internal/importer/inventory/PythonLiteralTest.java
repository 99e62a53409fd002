package dev.suil.internal.importer.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PythonLiteralTest {

    private static final Origin PLACE = new Origin("hosts", 3, 7);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "80 | INTEGER | 80",
                "-5 | INTEGER | -5",
                "1_000 | INTEGER | 1000",
                "0x10 | INTEGER | 16",
                "0b11 | INTEGER | 3",
                "1.10 | FLOAT | 1.10",
                ".5 | FLOAT | 0.5",
                "True | BOOLEAN | true",
                "None | NULL | null",
                "5  # five | INTEGER | 5",
                "'a b' | TEXT | a b",
                "'a' \"b\" | TEXT | ab",
                "'it\\'s' | TEXT | it's",
                "'\\x41\\u00e9\\q' | TEXT | Aé\\q"
            })
    void literalHasItsType(String text, Scalar.Type type, String value) {
        assertThat(PythonLiteral.read(text, PLACE)).isEqualTo(new Scalar(type, value, PLACE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yes",
                "true",
                "null",
                "0644",
                "07",
                "192.0.2.1",
                "192.0.2.0/24",
                "1.2.3",
                "2024-01-01",
                "10j",
                "1L",
                "--1",
                "-",
                "a b",
                "'open",
                "'a' + 'b'",
                "[1, 2",
                "[a]",
                "{'a': 1",
                "{1, 2}",
                "{{ x }}",
                "1 2",
                "a=b",
                ""
            })
    void everythingElseIsAString(String text) {
        assertThat(PythonLiteral.read(text, PLACE)).isEqualTo(Scalar.text(text, PLACE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "[] | []",
                "[1, 'two', [None],] | [1, two, [null]]",
                "(1, 2) | [1, 2]",
                "(1,) | [1]",
                "(1) | 1",
                "{} | {}",
                "{'a': {'b': 1}, 2: True, 'a': 3} | {a: 3, 2: true}"
            })
    void collectionsContainLiterals(String text, String shown) {
        Value value = PythonLiteral.read(text, PLACE);

        assertThat(value).hasToString(shown);
        assertThat(value.origin()).isEqualTo(PLACE);
    }
}
