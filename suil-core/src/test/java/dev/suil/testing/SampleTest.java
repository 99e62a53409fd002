package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;

final class SampleTest {

    private static final List<Integer> ROWS = IntStream.range(0, 100).boxed().toList();

    @Test
    void largerSampleOfTheSameSeedContainsTheSmallerOne() {
        List<Integer> few = Sample.draw(ROWS, 3, new Random(1));

        assertThat(few).hasSize(3).isNotEqualTo(Sample.draw(ROWS, 3, new Random(2)));
        assertThat(Sample.draw(ROWS, 9, new Random(1))).hasSize(9).isSorted().containsAll(few);
        assertThat(Sample.draw(ROWS, Sample.ALL, new Random(1))).isEqualTo(ROWS);
    }

    @Test
    void patternChoosesRowsOrListsThem() {
        List<Arguments> rows = List.of(Arguments.of("sshd", "trixie"), Arguments.of("nginx", "trixie"));

        assertThat(Sample.matching(rows, Pattern.compile("nginx tri"))).containsExactly(rows.get(1));
        assertThatThrownBy(() -> Sample.matching(rows, Pattern.compile("ngnix")))
                .hasMessageContaining("[sshd trixie, nginx trixie]");
    }
}
