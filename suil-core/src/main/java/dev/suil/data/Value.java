package dev.suil.data;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.JavaValues;
import dev.suil.internal.support.data.Kinds;
import org.jspecify.annotations.Nullable;

/** Resolved data: a mapping, list, scalar or secret without merge tags and lookup markers. Immutable. */
public sealed interface Value extends Written permits Mapping, Sequence, Scalar, Secret {

    /** The type of the value for messages: {@code mapping}, {@code list}, {@code text}, ... */
    default String kind() {
        return Kinds.of(this);
    }

    /**
     * Converts the value to plain Java types, for a JSON library or a template: a {@link java.util.Map} or
     * {@link java.util.List}, a string, number or boolean, or null. A secret becomes its digest. Numbers that JSON
     * cannot represent, such as {@code 0644}, become strings.
     */
    @JsonValue
    default @Nullable Object toJava() {
        return JavaValues.of(this);
    }
}
