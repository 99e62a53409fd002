package dev.suil.internal.support.data;

import dev.suil.data.Scalar;
import dev.suil.data.Written;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The words {@code yes}, {@code no}, {@code on} and {@code off} without quotes. YAML 1.2 reads them as strings, but
 * people mean booleans. See {@link Scalar#word}.
 */
public final class BareWords {

    private static final Set<String> SPELLINGS =
            Set.of("yes", "Yes", "YES", "no", "No", "NO", "on", "On", "ON", "off", "Off", "OFF");

    private BareWords() {}

    /** Whether {@code text} is such a word if it has no quotes. */
    public static boolean is(String text) {
        return text.length() <= 3 && SPELLINGS.contains(text);
    }

    /** The meaning of {@code value}; null unless it is such a word and was written without quotes. */
    public static @Nullable Boolean truth(@Nullable Written value) {
        return value instanceof Scalar scalar && scalar.word() ? Truth.ofWord(scalar.text()) : null;
    }
}
