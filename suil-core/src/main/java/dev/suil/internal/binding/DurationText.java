package dev.suil.internal.binding;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a length of time: {@code 30s}, {@code 1h30m}, {@code PT30S}, or a number of seconds. */
final class DurationText {

    private static final Pattern PART = Pattern.compile("\\G(\\d{1,12}(?:\\.\\d{1,9})?) ?(ms|s|m|h|d|w) ?");
    private static final Map<String, Long> MILLISECONDS =
            Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L, "w", 604_800_000L);

    private DurationText() {}

    /** Null if {@code text} is none of these. */
    static @Nullable Duration parse(String text) {
        try {
            return text.startsWith("P") ? Duration.parse(text) : withUnits(text.matches("[0-9.]+") ? text + "s" : text);
        } catch (DateTimeParseException | ArithmeticException e) {
            return null;
        }
    }

    private static @Nullable Duration withUnits(String text) {
        BigDecimal milliseconds = BigDecimal.ZERO;
        int end = 0;
        for (Matcher part = PART.matcher(text); part.find(); end = part.end()) {
            long unit = Objects.requireNonNull(MILLISECONDS.get(part.group(2)));
            milliseconds = milliseconds.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
        }
        return end == 0 || end < text.length()
                ? null
                : Duration.ofNanos(milliseconds.movePointRight(6).toBigInteger().longValueExact());
    }
}
