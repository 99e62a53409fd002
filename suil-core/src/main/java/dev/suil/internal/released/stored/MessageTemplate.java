package dev.suil.internal.released.stored;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A message, split at its placeholders.
 *
 * @param words the text before each placeholder, and after the last one
 * @param values the number of each placeholder
 */
record MessageTemplate(List<String> words, List<Integer> values) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([0-9])}");

    static MessageTemplate of(String template) {
        return new MessageTemplate(
                List.of(PLACEHOLDER.split(template, -1)),
                PLACEHOLDER
                        .matcher(template)
                        .results()
                        .map(found -> Integer.valueOf(found.group(1)))
                        .toList());
    }

    /** Whether {@code text} has all the words, in order. A template without words occurs nowhere. */
    boolean occursIn(String text) {
        int end = 0;
        for (String word : words) {
            int at = text.indexOf(word, end);
            if (at < 0) {
                return false;
            }
            end = at + word.length();
        }
        return end > 0;
    }
}
