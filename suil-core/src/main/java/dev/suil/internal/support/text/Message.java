package dev.suil.internal.support.text;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A text of a step, kept as a key of {@link Messages} and its values until it is printed. Code can ask {@link #is which}
 * message it is, whatever its words are.
 *
 * @param key null if the text is only its values, one after the other
 * @param values strings and other messages
 */
public record Message(@Nullable String key, List<Object> values) implements CharSequence {
    public static Message of(String key, @Nullable Object... values) {
        return new Message(key, Arrays.stream(values).map(Message::value).toList());
    }

    /** Returns a message as it is. Any other text has no wording of suil, such as a path or a text of the user. */
    public static Message from(CharSequence text) {
        return text instanceof Message message ? message : new Message(null, List.of(text.toString()));
    }

    public static Message join(CharSequence... parts) {
        return new Message(null, Arrays.stream(parts).map(Message::value).toList());
    }

    public static Message join(String separator, Collection<? extends CharSequence> parts) {
        return parts.stream()
                .map(Message::from)
                .reduce((one, next) -> join(one, separator, next))
                .orElse(join());
    }

    private static Object value(@Nullable Object value) {
        return value instanceof Message ? value : String.valueOf(value);
    }

    public boolean is(String other) {
        return other.equals(key);
    }

    @Override
    public String toString() {
        Object[] texts = values.toArray();
        return key == null
                ? Arrays.stream(texts).map(Object::toString).collect(Collectors.joining())
                : Messages.text(key, texts);
    }

    @Override
    public int length() {
        return toString().length();
    }

    @Override
    public char charAt(int index) {
        return toString().charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return toString().subSequence(start, end);
    }
}
