package dev.suil.cli.render;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;

/** Reads and formats times in the user's time zone. Records and JSON always use UTC. */
public record Times(ZoneId zone) {
    /** Uses the zone that {@code TZ} names, or else the zone of this machine. */
    public static Times of(Map<String, String> env) {
        String name = env.getOrDefault("TZ", "").replaceFirst("^:", "");
        return new Times(ZoneId.getAvailableZoneIds().contains(name) ? ZoneId.of(name) : ZoneId.systemDefault());
    }

    /** A recorded time, such as {@code 2026-12-01 09:15:00 +01:00}. */
    String exact(String recorded) {
        return format(recorded, "uuuu-MM-dd HH:mm:ss xxx").replace("+00:00", "UTC");
    }

    /** A recorded time for a list, such as {@code 2026-12-01 09:15}. */
    String brief(String recorded) {
        return format(recorded, "uuuu-MM-dd HH:mm");
    }

    private String format(String recorded, String pattern) {
        try {
            return Instant.parse(recorded).atZone(zone).format(DateTimeFormatter.ofPattern(pattern, Locale.ROOT));
        } catch (DateTimeException e) {
            return recorded; // the record was edited by hand
        }
    }

    /**
     * Reads a date with an optional time and offset, as suil prints it or in ISO 8601.
     *
     * @throws DateTimeException if it is not valid
     */
    public Instant parse(String text) {
        String iso = text.replace("UTC", "Z").replaceFirst(" ", "T").replace(" ", "");
        if (!iso.contains("T")) {
            return LocalDate.parse(iso).atStartOfDay(zone).toInstant();
        }
        return iso.matches(".*T.*[Z+-].*")
                ? OffsetDateTime.parse(iso).toInstant()
                : LocalDateTime.parse(iso).atZone(zone).toInstant();
    }
}
