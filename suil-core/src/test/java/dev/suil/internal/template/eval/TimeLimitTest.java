package dev.suil.internal.template.eval;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TimeLimitTest {
    @Test
    void onlyCpuTimeEndsTheRendering() {
        TimeLimit limit = new TimeLimit();

        assertThat(limit.isOver(SECONDS.toNanos(100))).isFalse();
        assertThat(limit.isOver(SECONDS.toNanos(108))).isFalse();
        assertThat(limit.isOver(SECONDS.toNanos(110))).isTrue();
    }
}
