package dev.suil.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandTest {

    @Test
    void commandWithinTheArgumentSizeLimitIsAccepted() {
        assertThat(new Command(List.of("x".repeat(99_000)), true).isolated()).hasSizeGreaterThan(99_000);
    }

    /** A quote character takes four bytes when escaped, and other characters can also take up to four. */
    @ParameterizedTest
    @ValueSource(strings = {"x", "'", "\u00fc", "\u65e5"})
    void oversizedCommandIsRefusedBeforeConnecting(String letter) {
        int length = letter.equals("x") ? 200_000 : 60_000;

        for (boolean shell : new boolean[] {true, false}) {
            assertThatThrownBy(() -> new Command(List.of(letter.repeat(length)), shell))
                    .hasMessageContaining("put a longer script into a file");
        }
    }
}
