package dev.suil.internal.template.value;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of {@code namespace()}: the only value whose keys {@code set} can assign. */
public final class Namespace extends LinkedHashMap<@Nullable Object, @Nullable Object> {

    private static final long serialVersionUID = 1L;

    public Namespace(Map<@Nullable Object, @Nullable Object> values) {
        super(values);
    }
}
