package dev.suil.cli.render;

import java.time.Duration;

/** Formats durations for users. */
final class Durations {

    private Durations() {}

    /** For example, {@code 12 ms}, {@code 1.2 s} or {@code 3 min 5 s}. */
    static String text(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 1000) {
            return millis + " ms";
        } else if (millis < 60_000) {
            long tenths = (millis + 50) / 100;
            return tenths / 10 + "." + tenths % 10 + " s";
        }
        return millis / 60_000 + " min " + millis / 1000 % 60 + " s";
    }
}
