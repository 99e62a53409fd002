package dev.suil.internal.template;

import dev.suil.data.Origin;
import java.util.List;
import java.util.function.Function;

/**
 * A path into the data that may be missing without an error, because it is in a condition or before {@code default}.
 *
 * @param keys its parts, some of which can be {@link #ANY} and {@link #LOOPED}
 * @param optional whether even its first name may be unknown
 * @param truth whether its value is itself the condition
 * @param place returns the location of one of its keys
 * @param literals the values that it is compared with, by {@code ==}, {@code in} or their opposites
 */
public record PathUse(
        List<String> keys, boolean optional, boolean truth, Function<String, Origin> place, List<Object> literals) {

    /** Stands for any item of a list or value of a mapping. */
    public static final String ANY = "\0any";

    /** Stands for the variable of a loop: an item of a list, or an entry of a mapping with its key and value. */
    public static final String LOOPED = "\0looped";

    public PathUse(List<String> keys, boolean optional, boolean truth, Function<String, Origin> place) {
        this(keys, optional, truth, place, List.of());
    }
}
