package dev.suil.internal.support.data;

import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Written;
import dev.suil.internal.support.text.Messages;

/** The names of value types for messages. */
public final class Kinds {

    private Kinds() {}

    /** The type of {@code value} with its article: {@code a list}, {@code an empty value}. */
    public static String one(Written value) {
        String kind = of(value);
        return ("aeiou".indexOf(kind.charAt(0)) >= 0 ? "an " : "a ") + kind;
    }

    /** The type of {@code value} without an article. */
    public static String of(Written value) {
        if (value instanceof Mapping || value instanceof WrittenMapping) {
            return "mapping";
        } else if (value instanceof Sequence || value instanceof WrittenSequence) {
            return "list";
        } else if (value instanceof Scalar scalar) {
            return switch (scalar.type()) {
                case TEXT -> "string";
                case INTEGER, FLOAT -> "number";
                case BOOLEAN -> "boolean";
                case NULL -> Messages.text("Kinds.emptyValue");
            };
        } else if (value instanceof Tagged tagged) {
            return of(tagged.value());
        } else if (value instanceof LookupMarker) {
            return "lookup";
        } else if (value instanceof Reference) {
            return "reference";
        }
        return "secret";
    }
}
