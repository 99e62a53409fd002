package dev.suil.internal.template.python;

import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.support.text.Messages;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What strings and numbers of the data mean, where suil's YAML 1.2 and Ansible's YAML 1.1 read them differently. It
 * decides for the rendering on this thread, and notes each result that Ansible would not give.
 *
 * @param wordsAreBooleans whether an unquoted {@code no} is false wherever truth is asked
 * @param numberKeys the keys of the data that Ansible reads as numbers
 * @param notes receives the differences
 */
public record Meanings(boolean wordsAreBooleans, Set<String> numberKeys, Consumer<Note> notes) {

    /** Words are strings, and nobody asks for notes. */
    public static final Meanings PLAIN = new Meanings(false, Set.of(), note -> {});

    private static final ThreadLocal<Meanings> CURRENT = ThreadLocal.withInitial(() -> PLAIN);

    /** A warning without its place. */
    public record Note(String message, String hint) {}

    /** Runs {@code rendering} with these meanings. */
    @SuppressWarnings("ReferenceEquality") // the default needs no entry in the thread
    public <T extends @Nullable Object> T around(Supplier<T> rendering) {
        Meanings outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return rendering.get();
        } finally {
            CURRENT.remove();
            if (outer != PLAIN) {
                CURRENT.set(outer);
            }
        }
    }

    /** The answer to {@code question} about {@code value}, which may be a word that means a boolean. */
    static <T> T ask(@Nullable Object value, Function<@Nullable Object, T> question) {
        Boolean meant = BareWords.truth(value);
        if (meant == null) {
            return question.apply(value);
        }
        Meanings meanings = CURRENT.get();
        T asBoolean = question.apply(meant);
        T asString = meanings.wordsAreBooleans ? asBoolean : question.apply(BareWords.quoted(value));
        if (!Objects.equals(asString, asBoolean)) {
            meanings.note(
                    Messages.text("Meanings.word", String.valueOf(value), meant),
                    Messages.text("Meanings.wordHint", meant));
        }
        return asString;
    }

    /** {@code value} for a format that has booleans, such as JSON. */
    static @Nullable Object typed(@Nullable Object value) {
        return BareWords.truth(value) == null ? value : ask(value, Objects::requireNonNull);
    }

    /** A copy of {@code value} in which the words that count as booleans are booleans. */
    public static @Nullable Object withBooleans(@Nullable Object value) {
        if (!CURRENT.get().wordsAreBooleans) {
            return value;
        }
        TimeLimit.check();
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>(map);
            copy.replaceAll((key, item) -> withBooleans(item));
            return copy;
        }
        return value instanceof Collection ? Python.each(value, Meanings::withBooleans) : typed(value);
    }

    /** Notes that {@code value} was taken as a string, if it is a key that Ansible reads as a number. */
    static void usedAsString(@Nullable Object value) {
        if (isNumberKey(value)) {
            CURRENT.get().note(Messages.text("Meanings.key", String.valueOf(value)), Messages.text("Meanings.keyHint"));
        }
    }

    static boolean isNumberKey(@Nullable Object value) {
        return value instanceof String text && CURRENT.get().numberKeys.contains(text);
    }

    /** Notes that {@code value} was taken as a decimal number, if Ansible reads it as an octal one or as a string. */
    static void usedAsNumber(@Nullable Object value) {
        if (value instanceof WrittenNumber number
                && (isStringInAnsible(number) || number.toString().matches("[-+]?0+[1-7][0-7]+"))) {
            CURRENT.get().note(Messages.text("Meanings.number", number), Messages.text("Meanings.numberHint"));
        }
    }

    /** Whether {@code value} is a number only in YAML 1.2, such as the commit {@code 1234e56}. */
    static boolean isStringInAnsible(@Nullable Object value) {
        return value instanceof WrittenNumber number && number.isOfData() && YamlDump.isPlainString(number.toString());
    }

    private void note(String message, String hint) {
        notes.accept(new Note(message, hint));
    }
}
