package dev.suil.internal.secret;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Tells whether a text can hold a password at all. It looks at every diff, for which a pattern is too slow. */
final class Cues {

    /** The words by their first character. */
    private static final String[][] WORDS = new String[128][0];

    static {
        for (String word : List.of("pass", "pw", "secret", "token", "key", "credential", "auth", "://", ":*:", "-p")) {
            String[] others = WORDS[word.charAt(0)];
            String[] all = Arrays.copyOf(others, others.length + 1);
            all[others.length] = word;
            WORDS[word.charAt(0)] = all;
            WORDS[Character.toUpperCase(word.charAt(0))] = all;
        }
    }

    private Cues() {}

    /** Whether it has one of the words in any case, the option {@code -p}, or a port after a colon. */
    static boolean areIn(String text) {
        byte[] letters = text.getBytes(StandardCharsets.ISO_8859_1);
        for (int at = 0; at < letters.length; at++) {
            byte first = letters[at];
            if (first > ' ' && WORDS[first].length > 0 && isAt(letters, at)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAt(byte[] text, int at) {
        for (String word : WORDS[text[at]]) {
            int same = 1;
            while (same < word.length() && at + same < text.length && lower(text[at + same]) == word.charAt(same)) {
                same++;
            }
            if (same == word.length()) {
                return text[at] != '-' || (at > 0 && text[at - 1] == ' ');
            }
        }
        int end = at + 1;
        while (text[at] == ':' && end < text.length && text[end] >= '0' && text[end] <= '9') {
            end++;
        }
        return end - at > 4;
    }

    private static int lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + ('a' - 'A') : letter;
    }
}
