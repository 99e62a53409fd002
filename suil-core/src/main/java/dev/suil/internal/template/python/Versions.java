package dev.suil.internal.template.python;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Orders versions, for example: {@code 1.9}, {@code 1.10~rc1}, {@code 1.10} (equal to {@code 1.10.0}), {@code sid}. */
public final class Versions {

    private static final Pattern ZEROS = Pattern.compile("(\\.0+)+(?![.\\d])");
    private static final Pattern PART = Pattern.compile("(\\D*)(\\d*)");

    private Versions() {}

    /** Compares like {@code compareTo}. */
    public static int compare(String a, String b) {
        Matcher left = PART.matcher(ZEROS.matcher(a).replaceFirst(""));
        Matcher right = PART.matcher(ZEROS.matcher(b).replaceFirst(""));
        while (true) {
            boolean more = left.find() && !left.group().isEmpty();
            boolean others = right.find() && !right.group().isEmpty();
            if (!more && !others) {
                return 0;
            }
            int order = words(more ? left.group(1) : "", others ? right.group(1) : "");
            order = order != 0
                    ? order
                    : new BigInteger("0" + (more ? left.group(2) : ""))
                            .compareTo(new BigInteger("0" + (others ? right.group(2) : "")));
            if (order != 0) {
                return order;
            }
        }
    }

    private static int words(String a, String b) {
        for (int i = 0; i < Math.max(a.length(), b.length()); i++) {
            int order = Integer.compare(weight(a, i), weight(b, i));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    /** {@code ~} sorts before the end of a version, letters after it, and other characters last. */
    private static int weight(String text, int position) {
        if (position >= text.length()) {
            return 0;
        }
        char c = text.charAt(position);
        return c == '~' ? -1 : Character.isLetter(c) ? c : c + Character.MAX_VALUE;
    }
}
