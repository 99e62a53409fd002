package dev.suil.internal.support.problem;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** Tells a typo in a name from the name of something else, such as {@code dc2} or {@code zone-b}. */
public final class NameTypos {
    private static final Pattern SEPARATORS = Pattern.compile("[-_. ]+");
    private static final Pattern DIGITS = Pattern.compile("\\d+");

    private NameTypos() {}

    /** For a name that nothing uses. It may also be shortened, spelt out, or lack its domain. */
    public static boolean mayMean(String written, String meant) {
        return meant.startsWith(written + ".")
                || differ(
                        written,
                        meant,
                        (shorter, longer) -> longer.length() >= 3
                                && (Suggest.rank(shorter, longer) >= 0
                                        || Suggest.rank(longer, shorter) >= 0
                                        || (shorter.length() >= 3 && longer.startsWith(shorter))));
    }

    /**
     * Whether the names differ by one slip in a word, or only in case and separators. Another first or last letter makes
     * another name, and so does any edit in a word of three letters, except a swap.
     */
    public static boolean isSlip(String written, String meant) {
        return mayBeOneEdit(written, meant)
                && differ(
                        written,
                        meant,
                        (shorter, longer) -> (longer.length() >= 4 || longer.length() == 3 && isSwap(shorter, longer))
                                && Suggest.rank(longer, shorter) == 1
                                && !(shorter.length() == longer.length()
                                        && (longer.endsWith(shorter.substring(1))
                                                || shorter.regionMatches(0, longer, 0, longer.length() - 1))));
    }

    /** Whether any one edit turns one name into the other, and not only its number. That alone is no sign of a slip. */
    public static boolean isOneEdit(String written, String meant) {
        return mayBeOneEdit(written, meant)
                && Suggest.rank(written, meant) == 1
                && !withoutNumbers(written).equals(withoutNumbers(meant));
    }

    /** Saves splitting most pairs of names: one edit changes at most two letters. */
    private static boolean mayBeOneEdit(String one, String other) {
        return Long.bitCount(letters(one) ^ letters(other)) <= 2;
    }

    /** One bit for each letter or digit that {@code name} has an odd number of times. */
    private static long letters(String name) {
        long odd = 0;
        for (int i = 0; i < name.length(); i++) {
            char letter = name.charAt(i);
            odd ^= Character.isLetterOrDigit(letter) ? 1L << (Character.toLowerCase(letter) % Long.SIZE) : 0;
        }
        return odd;
    }

    private static boolean isSwap(String one, String other) {
        return letters(one) == letters(other);
    }

    public static String withoutNumbers(String name) {
        return DIGITS.matcher(name).replaceAll("");
    }

    /** Whether the names differ only in case and separators, or in one word that is {@code near} the other. */
    private static boolean differ(String written, String meant, BiPredicate<String, String> near) {
        String[] left = SEPARATORS.split(written.toLowerCase(Locale.ROOT), -1);
        String[] right = SEPARATORS.split(meant.toLowerCase(Locale.ROOT), -1);
        if (String.join("", left).equals(String.join("", right))) {
            return !withoutNumbers(written).equals(withoutNumbers(meant));
        } else if (left.length != right.length) {
            return false;
        }
        int at = Arrays.mismatch(left, right);
        return Arrays.equals(left, at + 1, left.length, right, at + 1, right.length)
                && !withoutNumbers(left[at]).equals(withoutNumbers(right[at]))
                && (left[at].length() < right[at].length()
                        ? near.test(left[at], right[at])
                        : near.test(right[at], left[at]));
    }
}
