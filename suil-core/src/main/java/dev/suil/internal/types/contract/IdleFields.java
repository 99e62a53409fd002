package dev.suil.internal.types.contract;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A built-in type with fields that do nothing, or not what they say, beside some values of its other fields. */
public interface IdleFields {

    /** The fields of this item that get a warning. */
    List<Idle> idleFields();

    /**
     * One warning.
     *
     * @param causes the other fields whose values make the field idle. If the data decides one of them, the field can
     *     have an effect for other data, so there is no warning
     * @param refused null if the result is as stated anyway. Otherwise the item is refused, unless a comment says that this
     *     name is not a typo
     */
    record Idle(
            String warning, List<String> causes, @Nullable String refused) {}

    /** A warning if {@code idle} is true: {@code field} needs one of {@code needed}. */
    static List<Idle> without(boolean idle, String field, String... needed) {
        String any = "'" + String.join("' or '", needed) + "'";
        return because(idle, Messages.text("IdleFields.without", field, any), needed);
    }

    /** A warning if {@code idle} is true: {@code field} is ignored in an item with {@code absent}. */
    static List<Idle> withAbsent(boolean idle, String field) {
        return because(idle, Messages.text("IdleFields.withAbsent", field), "absent", field);
    }

    static List<Idle> because(boolean idle, String warning, String... causes) {
        return idle ? List.of(new Idle(warning, List.of(causes), null)) : List.of();
    }
}
