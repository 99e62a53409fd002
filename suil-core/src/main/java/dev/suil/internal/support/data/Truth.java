package dev.suil.internal.support.data;

import dev.suil.data.Entries;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which values are true, for {@code when} in modules, for phases and for templates. These values are false:
 * absent, null, {@code false}, zero, everything that is empty, and the words {@code no}, {@code off} and {@code false}
 * in upper or lower case. All others are true. Quotes make no difference: {@code "0"} and {@code 0} are the same. A
 * secret is always true, because its plain text is not known here.
 */
public final class Truth {

    private static final Set<String> FALSE_TEXTS = Set.of("", "0", "no", "off", "false");

    private Truth() {}

    /** Whether {@code value} is true. Pass null for an absent value. */
    public static boolean of(@Nullable Written value) {
        if (value == null) {
            return false;
        } else if (value instanceof Scalar scalar) {
            return of(scalar);
        } else if (Contents.isList(value)) {
            return !Contents.items(value).isEmpty();
        } else if (value instanceof Tagged tagged) {
            return of(tagged.value());
        }
        Entries<? extends Written> entries = Contents.entries(value);
        return entries == null || !entries.isEmpty();
    }

    /** Whether a plain Java value from data or from a template is true. */
    public static boolean ofObject(@Nullable Object value) {
        if (value == null) {
            return false;
        } else if (value instanceof Boolean is) {
            return is;
        } else if (value instanceof BigDecimal number) {
            return number.signum() != 0;
        } else if (value instanceof Number number) {
            return number.doubleValue() != 0;
        } else if (value instanceof CharSequence text) {
            return ofText(text.toString());
        } else if (value instanceof Collection<?> collection) {
            return !collection.isEmpty();
        } else if (value instanceof Map<?, ?> map) {
            return !map.isEmpty();
        } else if (value instanceof Written written) {
            return of(written);
        }
        return true;
    }

    /** Whether {@code text} is true. */
    public static boolean ofText(String text) {
        return !FALSE_TEXTS.contains(text.toLowerCase(Locale.ROOT));
    }

    /** Parses a boolean word, for options that accept only booleans. Returns null for any other word. */
    public static @Nullable Boolean ofWord(String text) {
        return switch (text.length() > 5 ? "" : text.toLowerCase(Locale.ROOT)) {
            case "yes", "on", "true" -> true;
            case "no", "off", "false" -> false;
            default -> null;
        };
    }

    private static boolean of(Scalar scalar) {
        return switch (scalar.type()) {
            case NULL -> false;
            case BOOLEAN -> scalar.isTrue();
            case INTEGER, FLOAT -> !isZero(scalar.text());
            case TEXT -> ofText(scalar.text());
        };
    }

    /** Recognizes any spelling of zero: {@code 0}, {@code -0}, {@code 0x00}, {@code 0o0}, {@code .0}, {@code 0.0e7}. */
    private static boolean isZero(String number) {
        String digits = number.startsWith("-") || number.startsWith("+") ? number.substring(1) : number;
        if (digits.startsWith("0x") || digits.startsWith("0o")) {
            digits = digits.substring(2);
        } else {
            int exponent = digits.toLowerCase(Locale.ROOT).indexOf('e');
            digits = exponent < 0 ? digits : digits.substring(0, exponent);
        }
        return digits.chars().allMatch(c -> c == '0' || c == '.');
    }
}
