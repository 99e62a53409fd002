package dev.suil.internal.support.data;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import java.util.List;

/**
 * The result of an optional lookup that found nothing. It is an ordinary empty list or null for everybody, but a schema
 * can tell it from one that the user has written. As with {@link BareWords}, the object is the mark.
 */
public final class NothingFound {

    private static final List<Value> ITEMS = new AllBut<>(List.of(), 0, 0);
    private static final String TEXT = String.valueOf("null".toCharArray());

    private NothingFound() {}

    public static Value list(Origin lookup) {
        return new Sequence(ITEMS, lookup);
    }

    public static Value single(Origin lookup) {
        return new Scalar(Scalar.Type.NULL, TEXT, lookup);
    }

    @SuppressWarnings({"ReferenceEquality", "StringEquality"}) // the object is the mark
    public static boolean is(Value value) {
        return value instanceof Sequence list
                ? list.items() == ITEMS
                : value instanceof Scalar scalar && scalar.text() == TEXT;
    }
}
