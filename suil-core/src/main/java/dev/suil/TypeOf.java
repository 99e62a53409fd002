package dev.suil;

import dev.suil.internal.support.text.Messages;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;

/**
 * A generic type, for {@link Node#get(String, TypeOf)}:
 *
 * <pre>{@code
 * Map<String, Site> sites = node.get("nginx.sites", new TypeOf<Map<String, Site>>() {});
 * }</pre>
 */
@SuppressWarnings("UnusedTypeParameter") // it is read from the subclass
public abstract class TypeOf<T> {

    private final Type type;

    protected TypeOf() {
        if (!(getClass().getGenericSuperclass() instanceof ParameterizedType given)
                || given.getActualTypeArguments()[0] instanceof TypeVariable) {
            throw new IllegalArgumentException(Messages.text("TypeOf.noType"));
        }
        type = given.getActualTypeArguments()[0];
    }

    public final Type type() {
        return type;
    }
}
