package dev.suil.internal.types;

import static dev.suil.internal.types.Fixtures.SUM;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.types.TypeCases.Sample;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how sources parse valid, truncated and invalid answers. */
class SourcesTest {

    static List<Sample<?, ?>> samples() {
        return TypeCases.collect(TypeCases::samples);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void validAnswerIsParsed(Sample<?, ?> sample) {
        assertThat(sample.parse(sample.output().getBytes(UTF_8))).isEqualTo(sample.meaning());
    }

    @ParameterizedTest
    @MethodSource("samples")
    void truncatedAnswerIsNeverTreatedAsAbsence(Sample<?, ?> sample) {
        byte[] whole = sample.output().getBytes(UTF_8);
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatExceptionOfType(FactException.class).as(length + " bytes").isThrownBy(() -> sample.parse(part));
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void unexpectedAnswerIsRefusedAndNotEchoed(Sample<?, ?> sample) {
        for (String other : List.of("sh: stat: not found\n", "s3cret\n\n", "\u0000\n", sample.output() + "s3cret\n")) {
            assertThatExceptionOfType(FactException.class)
                    .as(other)
                    .isThrownBy(() -> sample.parse(other.getBytes(UTF_8)))
                    .withMessageNotContaining("s3cret");
        }
    }

    @Test
    void shownFactsHoldNeitherContentNorPasswords() {
        for (Sample<?, ?> sample : samples()) {
            assertThat(shown(sample)).doesNotContain("abc", "YWJj", "password");
        }
    }

    private static <K, V> String shown(Sample<K, V> sample) {
        return sample.meaning().values().stream()
                .map(value -> String.valueOf(sample.source().shown(value)).replace(SUM, ""))
                .toList()
                .toString();
    }
}
