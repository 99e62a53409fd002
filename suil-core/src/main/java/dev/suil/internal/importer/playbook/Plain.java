package dev.suil.internal.importer.playbook;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Python;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Values as maps, lists, strings and booleans. Numbers and null stay {@link Scalar}s, and secrets {@link Secret}s. */
final class Plain {

    private Plain() {}

    /** @param unsafe whether the string at a place is no template */
    static Object of(Value value, Predicate<Origin> unsafe) {
        if (value instanceof Mapping mapping) {
            Map<String, Object> map = new LinkedHashMap<>();
            for (int i = 0; i < mapping.entries().size(); i++) {
                map.put(mapping.entries().key(i), of(mapping.entries().value(i), unsafe));
            }
            return map;
        } else if (value instanceof Sequence list) {
            return list.items().stream().map(item -> of(item, unsafe)).toList();
        } else if (value instanceof Scalar scalar && scalar.type() == Scalar.Type.TEXT) {
            return unsafe.test(scalar.origin()) ? Expressions.escaped(scalar.text()) : scalar.text();
        }
        return value instanceof Scalar scalar && scalar.type() == Scalar.Type.BOOLEAN
                ? (Object) scalar.isTrue()
                : value;
    }

    static Object of(Value value) {
        return of(value, place -> false);
    }

    static boolean isNull(@Nullable Object value) {
        return value == null || (value instanceof Scalar scalar && scalar.isNull());
    }

    /** The items of a list; a single value alone; nothing for null. */
    static List<Object> list(@Nullable Object value) {
        if (value == null || isNull(value)) {
            return List.of();
        }
        return value instanceof Collection<?> items ? new ArrayList<>(items) : List.of(value);
    }

    /** A changeable copy of a mapping; empty for any other value. */
    static Map<String, Object> map(@Nullable Object value) {
        Map<String, Object> copy = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, one) -> copy.put(String.valueOf(key), one));
        }
        return copy;
    }

    /** A changeable mapping of keys and values in turn. */
    static Map<String, Object> fields(Object... pairs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            fields.put((String) pairs[i], pairs[i + 1]);
        }
        return fields;
    }

    static String text(@Nullable Object value) {
        GapException.throwIf(value instanceof Secret, Messages.text("Plain.secret"));
        return isNull(value) ? "" : String.valueOf(value);
    }

    static boolean isYes(@Nullable Object value) {
        return text(value).matches("(?i)y|yes|on|1|t|true");
    }

    static boolean isNo(@Nullable Object value) {
        return text(value).matches("(?i)n|no|off|0|f|false");
    }

    /** Whether a flag is on, or a template can turn it on. */
    static boolean mayBeYes(@Nullable Object value) {
        return isYes(value) || Expressions.isComputed(value);
    }

    static Stream<Object> leaves(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return leaves(map.values());
        }
        return value instanceof Collection<?> items ? items.stream().flatMap(Plain::leaves) : Stream.ofNullable(value);
    }

    static Stream<String> strings(@Nullable Object value) {
        return leaves(value).filter(String.class::isInstance).map(String.class::cast);
    }

    /** A copy in which {@code change} has replaced each string. */
    static Object mapStrings(Object value, UnaryOperator<String> change) {
        if (value instanceof Map) {
            Map<String, Object> copy = map(value);
            copy.replaceAll((key, one) -> mapStrings(one, change));
            return copy;
        } else if (value instanceof List<?> items) {
            return items.stream().map(item -> mapStrings(item, change)).toList();
        }
        return value instanceof String text ? change.apply(text) : value;
    }

    /** A copy with the values that Ansible gives to numbers such as {@code 0755}, {@code 22:30} and {@code 1.10}. */
    static Object asAnsibleReads(Object value) {
        if (value instanceof Map) {
            Map<String, Object> copy = map(value);
            copy.replaceAll((key, one) -> asAnsibleReads(one));
            return copy;
        } else if (value instanceof List<?> items) {
            return items.stream().map(Plain::asAnsibleReads).toList();
        } else if (value instanceof Scalar number
                && number.type() == Scalar.Type.INTEGER
                && number.text().matches("0[0-7]+|\\d+(:\\d+)+")) {
            BigInteger read = Stream.of(number.text().split(":", -1))
                    .map(part -> new BigInteger(part, number.text().contains(":") ? 10 : 8))
                    .reduce(
                            BigInteger.ZERO,
                            (high, low) -> high.multiply(BigInteger.valueOf(60)).add(low));
            return new Scalar(Scalar.Type.INTEGER, read.toString(), number.origin());
        } else if (value instanceof Scalar number
                && number.type() == Scalar.Type.FLOAT
                && number.text().matches("[-+]?\\d*\\.\\d*([eE][-+]\\d+)?")) {
            String read = Python.str(Double.valueOf(number.text()));
            return read.equals(number.text()) ? value : new Scalar(Scalar.Type.FLOAT, read, number.origin());
        }
        return value;
    }

    static <T> List<T> concat(Collection<? extends T> first, Collection<? extends T> second) {
        return Stream.<T>concat(first.stream(), second.stream()).toList();
    }
}
