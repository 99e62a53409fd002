package dev.suil.internal.binding;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the arguments of a generic record into the types of its components. */
final class Generics {

    private Generics() {}

    /** {@code component} as it is in {@code record}. A variable without an argument stays, and takes plain values. */
    static Type in(Type record, Type component) {
        if (!(record instanceof ParameterizedType given)) {
            return component;
        } else if (component instanceof TypeVariable<?> variable) {
            int position = List.of(Binder.raw(record).getTypeParameters()).indexOf(variable);
            return position < 0 ? component : given.getActualTypeArguments()[position];
        } else if (component instanceof WildcardType wildcard) {
            return in(record, wildcard.getUpperBounds()[0]);
        } else if (component instanceof ParameterizedType generic) {
            return new Applied(
                    generic.getRawType(),
                    Stream.of(generic.getActualTypeArguments())
                            .map(argument -> in(record, argument))
                            .toList());
        }
        return component;
    }

    private record Applied(Type raw, List<Type> arguments) implements ParameterizedType {

        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getRawType() {
            return raw;
        }

        @Override
        public @Nullable Type getOwnerType() {
            return null;
        }
    }
}
