package dev.suil.internal.template.reads;

import dev.suil.data.Origin;
import dev.suil.internal.template.syntax.Term;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One place where a template reads a value.
 *
 * @param name the variable as it is written; null if the template defines it
 * @param read the part of the data that it can read, with everything below unless it ends in {@link #ITSELF}. In doubt,
 *     that is more. Empty for none
 * @param keys the path of its value in the data; empty unless that is certain
 * @param literals the values that it is compared with, by {@code ==}, {@code in} or their opposites
 * @param place returns the location of one of its keys
 */
public record PathUse(
        VariableNames.@Nullable NameUse name,
        List<String> read,
        List<String> keys,
        Set<Mark> marks,
        List<Object> literals,
        Function<String, Origin> place) {

    /** Stands for any item of a list or value of a mapping. */
    public static final String ANY = Term.ANY_KEY;

    /** Stands for the variable of a loop: an item of a list, or a key of a mapping. */
    public static final String LOOPED = "\0looped";

    /** Ends a path whose value is only tested or counted. */
    public static final String ITSELF = "\0itself";

    /** Where a value stands. */
    public enum Mark {
        /** Anywhere in the {@code when} of an item or a handler. */
        WHEN,
        /** Anywhere in a condition. */
        TESTED,
        /** It is itself the condition. */
        TRUTH,
        /** Right before {@code default} or {@code is defined}. */
        OPTIONAL,
        /** Right before {@code is defined} or {@code is undefined}. */
        GUARD,
        /** At the start of an expression that may have no value. */
        LENIENT,
        /** It is not always evaluated. */
        BRANCH,

        /** In a place that is not compared with the schema. */
        UNCHECKED
    }

    public boolean is(Mark mark) {
        return marks.contains(mark);
    }

    /** Whether its value is the one at {@code path} of the data, which has no positions of lists. */
    public boolean isOf(List<String> path) {
        return !keys.isEmpty()
                && keys.size() == path.size()
                && IntStream.range(0, path.size())
                        .allMatch(i -> keys.get(i).equals(ANY) || keys.get(i).equals(path.get(i)));
    }

    /** The variable that it tests with {@code is defined}, unless the template defines it. */
    public Optional<String> guarded() {
        return name != null && is(Mark.GUARD) ? Optional.of(name.name()) : Optional.empty();
    }

    /** The name of the node's label that it reads. */
    public Optional<String> label() {
        return keys.size() > 2 && keys.get(0).equals("node") && keys.get(1).equals("labels")
                ? Optional.of(keys.get(2))
                : Optional.empty();
    }
}
