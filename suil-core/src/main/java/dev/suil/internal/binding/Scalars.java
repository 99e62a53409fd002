package dev.suil.internal.binding;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.support.data.Overrides;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.resource.Mode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts scalars to Java. A string is preserved as written: {@code 1.10} does not become {@code 1.1}. */
final class Scalars {

    private static final Map<Class<?>, Function<BigInteger, Object>> WHOLE = Map.of(
            int.class, BigInteger::intValueExact,
            Integer.class, BigInteger::intValueExact,
            long.class, BigInteger::longValueExact,
            Long.class, BigInteger::longValueExact,
            short.class, BigInteger::shortValueExact,
            Short.class, BigInteger::shortValueExact,
            byte.class, BigInteger::byteValueExact,
            Byte.class, BigInteger::byteValueExact,
            BigInteger.class, number -> number);

    private static final Set<Class<?>> FRACTIONS =
            Set.of(double.class, Double.class, float.class, Float.class, BigDecimal.class, Number.class);

    boolean takes(Class<?> type) {
        return type == String.class
                || type == CharSequence.class
                || isBoolean(type)
                || WHOLE.containsKey(type)
                || FRACTIONS.contains(type)
                || type == Bytes.class
                || type == Mode.class
                || type == Duration.class
                || type.isEnum();
    }

    /** Describes the values that {@code type} accepts, for messages. Includes the article ("a" or "an"). */
    String wanted(Class<?> type) {
        if (isBoolean(type)) {
            return Messages.text("Scalars.yesOrNo");
        } else if (WHOLE.containsKey(type)) {
            return type == BigInteger.class
                    ? Messages.text("Binder.wholeNumber")
                    : Messages.text("Scalars.boundedNumber", type.getSimpleName());
        } else if (FRACTIONS.contains(type)) {
            return Messages.text("Kinds.number");
        } else if (type.isEnum()) {
            return Messages.text("Scalars.oneOf", String.join(", ", words(type)));
        } else if (type == Mode.class) {
            return Messages.text("Scalars.fileMode");
        } else if (type == Duration.class) {
            return Messages.text("Scalars.duration");
        }
        return Messages.text("Kinds.string");
    }

    /** The words that an enum accepts; none for other types. */
    List<String> words(Class<?> type) {
        return type.isEnum()
                ? Arrays.stream(type.getEnumConstants()).map(Scalars::word).toList()
                : List.of();
    }

    /** Whether {@code scalar} is written like a value of {@code type}, even if the value itself is not accepted. */
    boolean isOfKind(Scalar scalar, Class<?> type) {
        return switch (scalar.type()) {
            case INTEGER, FLOAT -> WHOLE.containsKey(type) || FRACTIONS.contains(type);
            case TEXT -> type.isEnum() || type == Duration.class;
            default -> false;
        };
    }

    /** The Java value; null if {@code scalar} is not a valid value of {@code type}. */
    @Nullable
    Object read(Scalar scalar, Class<?> type) {
        if (isBoolean(type)) {
            return flag(scalar);
        } else if (type.isEnum()) {
            return constant(scalar.text(), type);
        } else if (type == String.class || type == CharSequence.class) {
            return scalar.text();
        } else if (type == Bytes.class) {
            return Bytes.of(scalar.text());
        } else if (type == Mode.class) {
            return Mode.parse(scalar.text()).orElse(null);
        } else if (type == Duration.class) {
            return DurationText.parse(scalar.text());
        }
        try {
            return number(Overrides.asNumber(scalar), type);
        } catch (ArithmeticException | NumberFormatException e) {
            return null;
        }
    }

    /** Like {@link #read}, for text that has no type of its own, such as the value of a variable. */
    @Nullable
    Object readText(String text, Class<?> type) {
        String word = type == Bytes.class || type == CharSequence.class ? text : text.strip();
        Scalar.Type looksLike = !WHOLE.containsKey(type) && !FRACTIONS.contains(type)
                ? Scalar.Type.TEXT
                : word.matches("[-+]?\\d+") ? Scalar.Type.INTEGER : Scalar.Type.FLOAT;
        return read(new Scalar(looksLike, word, Origin.file("")), type);
    }

    private static boolean isBoolean(Class<?> type) {
        return type == boolean.class || type == Boolean.class;
    }

    private static @Nullable Boolean flag(Scalar scalar) {
        return scalar.type() == Scalar.Type.BOOLEAN || scalar.type() == Scalar.Type.TEXT
                ? Truth.ofWord(scalar.text())
                : null;
    }

    private static @Nullable Object number(Scalar scalar, Class<?> type) {
        boolean whole = scalar.type() == Scalar.Type.INTEGER;
        if (WHOLE.containsKey(type)) {
            return whole ? WHOLE.get(type).apply(integer(scalar.text())) : null;
        } else if (!whole && scalar.type() != Scalar.Type.FLOAT) {
            return null;
        } else if (type == double.class || type == Double.class) {
            return whole ? integer(scalar.text()).doubleValue() : real(scalar.text());
        } else if (type == float.class || type == Float.class) {
            return whole ? integer(scalar.text()).floatValue() : (float) real(scalar.text());
        }
        return whole ? new BigDecimal(integer(scalar.text())) : new BigDecimal(scalar.text());
    }

    private static BigInteger integer(String text) {
        if (text.startsWith("0x")) {
            return new BigInteger(text.substring(2), 16);
        } else if (text.startsWith("0o")) {
            return new BigInteger(text.substring(2), 8);
        }
        return new BigInteger(text);
    }

    private static double real(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case ".inf", "+.inf" -> Double.POSITIVE_INFINITY;
            case "-.inf" -> Double.NEGATIVE_INFINITY;
            case ".nan" -> Double.NaN;
            default -> Double.parseDouble(text);
        };
    }

    private static @Nullable Object constant(String text, Class<?> type) {
        for (Object constant : type.getEnumConstants()) {
            if (word(constant).equals(text.toLowerCase(Locale.ROOT).replace('-', '_'))) {
                return constant;
            }
        }
        return null;
    }

    private static String word(Object constant) {
        return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT);
    }
}
