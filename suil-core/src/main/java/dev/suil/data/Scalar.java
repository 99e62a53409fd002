package dev.suil.data;

import org.jspecify.annotations.Nullable;

/**
 * A single value: a string, number, boolean or null, by the rules of YAML 1.2's core schema. It keeps the text as
 * written, because {@code 0644} can be a file mode and {@code 1.10} a version. {@code equals} ignores source locations.
 *
 * @param type the type according to the core schema
 * @param text the text as written; for {@link Type#NULL} any text that means null, often empty
 * @param word whether it is {@code yes}, {@code no}, {@code on} or {@code off} without quotes. That is a string, but
 *     templates also take it as true or false. {@code equals} ignores this
 */
public record Scalar(Type type, String text, Origin origin, boolean word) implements Value {

    /** A scalar that is no {@link #word}. */
    public Scalar(Type type, String text, Origin origin) {
        this(type, text, origin, false);
    }

    /** A scalar's type according to the core schema. */
    public enum Type {
        TEXT,
        INTEGER,
        FLOAT,
        BOOLEAN,
        NULL
    }

    /** A string. */
    public static Scalar text(String text, Origin origin) {
        return new Scalar(Type.TEXT, text, origin);
    }

    public boolean isNull() {
        return type == Type.NULL;
    }

    /** Whether this is the {@link Type#BOOLEAN} true. */
    public boolean isTrue() {
        return type == Type.BOOLEAN && text.equalsIgnoreCase("true");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Scalar that && type == that.type && (type == Type.NULL || text.equals(that.text));
    }

    @Override
    public int hashCode() {
        return type == Type.NULL ? 0 : text.hashCode();
    }

    @Override
    public String toString() {
        return type == Type.NULL ? "null" : text;
    }
}
