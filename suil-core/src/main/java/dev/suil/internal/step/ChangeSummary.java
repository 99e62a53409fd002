package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one change of a step means. A {@link ChangeRow} has it together with its values.
 *
 * @param items null unless the values are lists
 */
public record ChangeSummary(List<Trait> traits, @Nullable ListChange items) {

    public static final ChangeSummary PLAIN = new ChangeSummary(List.of(), null);

    public enum Trait {
        /** It says no more than the kind and the name of its step. */
        IMPLIED,
        /** Something goes. */
        REMOVAL,
        /** The old value is known only during the apply. */
        UNREAD,
        /** It is about how the step is checked or done, and not about the state of the host. */
        METHOD,
        /** It only tells suil how to keep its books, as {@code notify} does. */
        BOOKKEEPING,
        /** The new file is a copy of a source that the reader knows. */
        COPY,
        /** Its lines are suil's own, repeat another change, or are a small part of a large one. */
        GENERATED,
        /** Its items are the paths of a folder. A report counts them, unless it unfolds everything. */
        PATHS;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a copy with {@code mask} over its items. */
    public ChangeSummary masked(UnaryOperator<String> mask) {
        return items == null
                ? this
                : new ChangeSummary(
                        traits,
                        new ListChange(
                                items.added().stream().map(mask).toList(),
                                items.removed().stream().map(mask).toList()));
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    public ChangeSummary with(Trait trait, boolean applies) {
        return !applies || is(trait)
                ? this
                : new ChangeSummary(
                        Stream.concat(traits.stream(), Stream.of(trait)).toList(), items);
    }
}
