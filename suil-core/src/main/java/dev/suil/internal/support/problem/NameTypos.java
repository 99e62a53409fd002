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

    /** For two names that are both in use: one slip in a word. Another first or last letter makes another name. */
    public static boolean isSlip(String written, String meant) {
        return differ(
                written,
                meant,
                (shorter, longer) -> longer.length() >= 4
                        && Suggest.rank(longer, shorter) == 1
                        && !(shorter.length() == longer.length()
                                && (longer.endsWith(shorter.substring(1))
                                        || shorter.regionMatches(0, longer, 0, longer.length() - 1))));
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
