package dev.suil.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class TestNamesTest {

    @Test
    void misspeltNamesAreFoundAmongRightOnes() throws IOException {
        String right =
                "CompletionTest, *ModelTest,dev.suil.testing.SampleTest#pattern*+larger*,**/Sample?est.java,!Gone";

        assertThat(TestNames.unknown(Path.of(".."), right + ",SampelTest,SampleTest#patern*"))
                .containsExactly("SampelTest", "SampleTest#patern*");
    }
}
