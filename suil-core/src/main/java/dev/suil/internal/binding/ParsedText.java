package dev.suil.internal.binding;

import java.net.URI;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** A type of the JDK that is written as text. It binds without Jackson's mapper. */
record ParsedText(String example, Function<String, Object> parser) {

    static final Map<Class<?>, ParsedText> TYPES = Map.ofEntries(
            type(
                    Path.class,
                    "/var/lib/app",
                    text -> text.startsWith("file:") ? Path.of(URI.create(text)) : Path.of(text)),
            type(URI.class, "https://example.com/", URI::create),
            // UUID itself fills in missing digits.
            type(
                    UUID.class,
                    "123e4567-e89b-12d3-a456-426614174000",
                    text -> UUID.fromString(text.length() == 36 ? text : "")),
            type(LocalDate.class, "2026-01-31", LocalDate::parse),
            type(LocalTime.class, "08:30", LocalTime::parse),
            type(OffsetTime.class, "08:30+01:00", OffsetTime::parse),
            type(LocalDateTime.class, "2026-01-31T08:30", text -> LocalDateTime.parse(iso(text))),
            type(OffsetDateTime.class, "2026-01-31T08:30+01:00", text -> OffsetDateTime.parse(iso(text))),
            type(ZonedDateTime.class, "2026-01-31T08:30+01:00[Europe/Paris]", text -> ZonedDateTime.parse(iso(text))),
            type(
                    Instant.class,
                    "2026-01-31T08:30:00Z",
                    text -> OffsetDateTime.parse(iso(text)).toInstant()),
            type(ZoneId.class, "Europe/Paris", ZoneId::of),
            type(Period.class, "P1Y6M", Period::parse));

    private static Map.Entry<Class<?>, ParsedText> type(
            Class<?> type, String example, Function<String, Object> parser) {
        return Map.entry(type, new ParsedText(example, parser));
    }

    /** YAML allows a space before the time and before the offset. */
    private static String iso(String text) {
        return text.replaceFirst(" (?=\\d)", "T").replace(" ", "");
    }

    Optional<Object> parse(String text) {
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
