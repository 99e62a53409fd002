package dev.suil.internal.module.declared;

import dev.suil.internal.binding.RecordBinding;
import dev.suil.internal.binding.RecordField;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes one item with the fields of two. */
final class MergedItems {

    private MergedItems() {}

    /** A record like {@code first}, with the values of {@code second} in the fields that it does not set. */
    static Object of(Object first, Object second) {
        RecordComponent[] parts = first.getClass().getRecordComponents();
        @Nullable Object[] values = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            @Nullable Object own = ItemFields.value(first, parts[i]);
            @Nullable Object other = ItemFields.value(second, parts[i]);
            if (own != null && other != null && RecordField.isGroup(own.getClass())) {
                values[i] = of(own, other);
            } else {
                values[i] = Optional.empty().equals(own) || Boolean.FALSE.equals(own) ? other : own;
            }
        }
        try {
            return RecordBinding.constructor(first.getClass()).newInstance(values);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException refused ? refused : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
