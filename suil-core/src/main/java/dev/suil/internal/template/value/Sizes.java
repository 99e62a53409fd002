package dev.suil.internal.template.value;

import dev.suil.internal.support.text.Messages;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Refuses values that are too large to work with. A template can put one list into another many times over, which takes
 * little memory. Printing or comparing the result would take years.
 */
public final class Sizes {

    public static final int MOST_CHARACTERS = 64 * 1024 * 1024;

    private static final int MOST_DIGITS = 4000;

    private static final int MOST_ITEMS = 1024 * 1024;

    /** The limit for the items at all depths. An item that occurs twice counts twice. */
    private static final long MOST_NESTED_ITEMS = 8L * MOST_ITEMS;

    private static final int CHARACTERS_PER_ITEM = 32;

    private Sizes() {}

    public static IllegalArgumentException tooLarge() {
        return new IllegalArgumentException(Messages.text("Sizes.tooLarge"));
    }

    /** Checks a new text or list, without looking into its items. */
    public static void checkLength(@Nullable Object value) {
        if (value instanceof CharSequence text
                ? text.length() > MOST_CHARACTERS
                : value instanceof Collection<?> list && list.size() > MOST_ITEMS) {
            throw tooLarge();
        }
    }

    public static void checkDigits(int digits) {
        if (digits > MOST_DIGITS) {
            throw tooLarge();
        }
    }

    /** Checks a value before something visits all that is in it. */
    public static void checkContent(@Nullable Object value) {
        if (!(value instanceof String)) {
            left(value, MOST_NESTED_ITEMS);
        }
    }

    private static long left(@Nullable Object value, long allowed) {
        long left = allowed - 1;
        if (value instanceof String text) {
            left -= text.length() / CHARACTERS_PER_ITEM;
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                left = left(entry.getValue(), left(entry.getKey(), left));
            }
        } else if (value instanceof Collection<?> items) {
            for (Object item : items) {
                left = left(item, left);
            }
        }
        if (left < 0) {
            throw tooLarge();
        }
        return left;
    }
}
