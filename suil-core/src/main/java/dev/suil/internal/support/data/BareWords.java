package dev.suil.internal.support.data;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The words {@code yes}, {@code no}, {@code on} and {@code off} without quotes. YAML 1.2 reads them as strings, but
 * people mean booleans. The reader returns one fixed {@link String} object for each spelling, so the word stays an
 * ordinary string for everybody, and can still be told from a quoted one wherever it is passed on.
 */
public final class BareWords {

    private static final Map<String, String> SPELLINGS = Stream.of(
                    "yes", "Yes", "YES", "no", "No", "NO", "on", "On", "ON", "off", "Off", "OFF")
            .collect(Collectors.toUnmodifiableMap(word -> word, word -> String.valueOf(word.toCharArray())));

    private BareWords() {}

    /** The string for {@code text}, which was written without quotes. */
    public static String of(String text) {
        return text.length() > 3 ? text : SPELLINGS.getOrDefault(text, text);
    }

    /** The meaning of {@code value}; null unless it is such a word and was written without quotes. */
    @SuppressWarnings({"ReferenceEquality", "StringEquality"}) // the object is the mark
    public static @Nullable Boolean truth(@Nullable Object value) {
        return value instanceof String text && text.length() <= 3 && SPELLINGS.get(text) == text
                ? Truth.ofWord(text)
                : null;
    }

    /** {@code value} as if it was written in quotes. */
    public static @Nullable Object quoted(@Nullable Object value) {
        return value instanceof String text && truth(text) != null ? String.valueOf(text.toCharArray()) : value;
    }
}
