package dev.suil.internal.importer.inventory;

import java.util.ArrayList;
import java.util.List;

/** Splits text into words as a shell does: with quotes, backslashes, and comments that start with {@code #}. */
final class ShellWords {

    /**
     * A word without its quotes.
     *
     * @param column where it starts; the first column is 1
     */
    record Word(String text, int column) {}

    private ShellWords() {}

    static List<Word> split(String text) {
        List<Word> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        int start = -1;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean escapes = c == '\\'
                    && i + 1 < text.length()
                    && (quote == 0 || quote == '"' && "\"\\".indexOf(text.charAt(i + 1)) >= 0);
            if (quote == 0 && c == '#') {
                break;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                if (start >= 0) {
                    words.add(new Word(word.toString(), start + 1));
                    word.setLength(0);
                    start = -1;
                }
                continue;
            }
            start = start < 0 ? i : start;
            if (escapes) {
                word.append(text.charAt(++i));
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else {
                word.append(c);
            }
        }
        if (start >= 0) {
            words.add(new Word(word.toString(), start + 1));
        }
        return words;
    }
}
