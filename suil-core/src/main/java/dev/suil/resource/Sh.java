package dev.suil.resource;

import java.util.List;
import java.util.StringJoiner;

/** Quotes strings for a POSIX shell. */
public final class Sh {

    private Sh() {}

    /**
     * Quotes {@code text} as one word that the shell does not interpret.
     *
     * @throws IllegalArgumentException if {@code text} contains NUL, which a shell word cannot contain
     */
    public static String quote(String text) {
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("a shell word cannot hold NUL");
        }
        boolean plain = !text.isEmpty();
        for (int i = 0; plain && i < text.length(); i++) {
            plain = isPlain(text.charAt(i));
        }
        return plain ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private static boolean isPlain(int c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || "_-./,:@".indexOf(c) >= 0;
    }

    /** Quotes each word, and joins them with spaces. */
    public static String words(List<String> words) {
        StringJoiner line = new StringJoiner(" ");
        for (String word : words) {
            line.add(quote(word));
        }
        return line.toString();
    }
}
