package dev.suil.internal.template.value;

import org.jspecify.annotations.Nullable;

/** A text of the data that also means something else. It always prints as it is written. */
public sealed interface MarkedText {

    String text();

    /** The text of a marked value, and any other value as it is. */
    static @Nullable Object unmarked(@Nullable Object value) {
        return value instanceof MarkedText marked ? marked.text() : value;
    }

    /** The boolean of a {@link Word}, and any other value as it is. For formats that have booleans, such as JSON. */
    static @Nullable Object typed(@Nullable Object value) {
        return value instanceof Word word ? Boolean.valueOf(word.truth()) : value;
    }

    /**
     * A word that means true or false, such as {@code no}.
     *
     * @param bare whether it is yes, no, on or off without quotes; if not, its schema or its place makes it a boolean
     */
    record Word(String text, boolean truth, boolean bare) implements MarkedText {

        @Override
        public String toString() {
            return text;
        }
    }

    /** The release of an OS. It compares as a version, also with a number. */
    record Release(String text) implements MarkedText {

        @Override
        public String toString() {
            return text;
        }
    }

    /** A label that is written as a number. Labels are texts, but this one also equals its number. */
    record NumberLabel(String text, Number number) implements MarkedText {

        @Override
        public String toString() {
            return text;
        }
    }
}
