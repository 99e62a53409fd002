package dev.suil.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimesTest {
    private final Times berlin = Times.of(Map.of("TZ", "Europe/Berlin"));

    @ParameterizedTest
    @CsvSource({
        "2026-12-01T23:15:00.5Z, 2026-12-02 00:15:00 +01:00",
        "2026-07-01T08:15:00Z, 2026-07-01 10:15:00 +02:00",
        "yesterday, yesterday"
    })
    void recordedTimeIsShownInLocalTime(String recorded, String shown) {
        assertThat(berlin.exact(recorded)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-02",
                "2026-12-02 00:00",
                "2026-12-01 18:00:00 -05:00",
                "2026-12-01 23:00:00 UTC",
                "2026-12-01T23:00:00Z"
            })
    void enteredTimeIsLocalUnlessItHasAnOffset(String typed) {
        assertThat(berlin.parse(typed)).isEqualTo(Instant.parse("2026-12-01T23:00:00Z"));
    }
}
