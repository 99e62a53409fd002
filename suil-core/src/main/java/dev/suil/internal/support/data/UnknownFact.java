package dev.suil.internal.support.data;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a lookup gives for a fact that is not saved: a string such as {@code <host.addresses of db-01>}. In a list, it stands for
 * any number of items. Its origin tells it from the user's text: the file of facts, without a line.
 */
public final class UnknownFact {
    /** The unknown part of its text. The rest comes from the lookup's format. */
    public static final Pattern PART = Pattern.compile("<([^<>]* of [^<>]*)>");

    private UnknownFact() {}

    /** @param file where the fact would be saved */
    public static Scalar of(KeyPath fact, String node, String file) {
        return Scalar.text("<" + fact + " of " + node + ">", Origin.file(file));
    }

    /** Returns {@code unknown} with a note on what is done with its value. */
    public static Scalar noted(Scalar unknown, String note) {
        return Scalar.text(PART.matcher(unknown.text()).replaceAll("<$1 (" + note + ")>"), unknown.origin());
    }

    /** Returns one unknown for any one of {@code values}; empty if all are known. */
    public static Optional<Value> anyOf(List<Value> values) {
        return values.stream()
                .filter(UnknownFact::is)
                .findFirst()
                .map(first -> Scalar.text(
                        values.stream()
                                .map(one -> one.toString().replaceAll("[<>]", ""))
                                .collect(Collectors.joining(" or ", "<", ">")),
                        first.origin()));
    }

    public static boolean is(@Nullable Written value) {
        return value instanceof Scalar scalar
                && scalar.origin().line() == 0
                && scalar.origin().file().startsWith("facts/");
    }

    /** Whether {@code value} has one, at any depth. */
    public static boolean isIn(@Nullable Value value) {
        if (value instanceof Mapping mapping) {
            return IntStream.range(0, mapping.entries().size())
                    .anyMatch(i -> isIn(mapping.entries().value(i)));
        }
        return value instanceof Sequence list ? list.items().stream().anyMatch(UnknownFact::isIn) : is(value);
    }
}
