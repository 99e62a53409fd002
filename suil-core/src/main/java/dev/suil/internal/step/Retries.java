package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;

/**
 * How a failed operation is tried again.
 *
 * @param times how many more tries follow the first
 * @param delay the pause before each of them, in whole seconds
 */
public record Retries(int times, Duration delay) {

    /** The first failure counts. */
    public static final Retries NONE = new Retries(0, Duration.ZERO);

    public Retries {
        if (times < 0 || delay.isNegative()) {
            throw new IllegalArgumentException("retries and their delay must not be negative");
        }
    }

    @JsonValue
    String json() {
        return toString();
    }
}
