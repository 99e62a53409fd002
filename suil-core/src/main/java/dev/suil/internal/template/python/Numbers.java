package dev.suil.internal.template.python;

import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Tuple;
import dev.suil.internal.template.value.Undefined;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Python's arithmetic. A whole number is a {@link Long}, or a {@link BigDecimal} without decimal places; a boolean
 * counts as one too. Any other number is a float.
 */
public final class Numbers {

    private static final int MOST_DIGITS = 1000;
    /** The limit for widths and repetitions, which must not exhaust memory. */
    private static final int LARGEST_COUNT = 1024 * 1024;

    private static final Pattern FLOAT =
            Pattern.compile("[+-]?(\\d+(_\\d+)*\\.?(\\d+(_\\d+)*)?|\\.\\d+)([eE][+-]?\\d+)?");

    private Numbers() {}

    static boolean is(@Nullable Object value) {
        return value instanceof Number || value instanceof Boolean;
    }

    public static boolean isWhole(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            String text = number.toString();
            return number.scale() == 0 && (text.startsWith("0x") || text.chars().noneMatch(c -> ".eE".indexOf(c) >= 0));
        }
        return is(value) && !(value instanceof Double);
    }

    static BigDecimal exact(@Nullable Object value) {
        if (value instanceof Boolean is) {
            return is ? BigDecimal.ONE : BigDecimal.ZERO;
        }
        if (!(value instanceof Number number)) {
            throw Python.expected(Messages.text("Kinds.number"), value);
        }

        if (!isWhole(value)) {
            return new BigDecimal(finite(number.doubleValue()));
        }
        return number instanceof BigDecimal large ? large : BigDecimal.valueOf(number.longValue());
    }

    static BigInteger whole(@Nullable Object value) {
        if (!isWhole(value)) {
            throw Python.expected(Messages.text("Numbers.whole"), value);
        }
        return exact(value).toBigInteger();
    }

    /** A position. One that is beyond every list is reduced. */
    static long clamped(@Nullable Object value) {
        BigInteger most = BigInteger.valueOf(Integer.MAX_VALUE);
        return whole(value).min(most).max(most.negate()).longValue();
    }

    /** A width or a count. */
    static int small(@Nullable Object value) {
        long number = clamped(value);
        if (number > LARGEST_COUNT) {
            throw tooLarge();
        }
        return (int) number;
    }

    /** The value for a whole number. */
    public static Number of(BigInteger number) {
        if (number.bitLength() > MOST_DIGITS * 4) {
            throw tooLarge();
        }
        return number.bitLength() < Long.SIZE ? Long.valueOf(number.longValue()) : new BigDecimal(number);
    }

    /** The float that {@code text} spells; null if it is not one. */
    static @Nullable Double parse(String text) {
        return FLOAT.matcher(text.strip()).matches() ? finite(Double.parseDouble(text.replace("_", ""))) : null;
    }

    private static double finite(double number) {
        if (!Double.isFinite(number)) {
            throw tooLarge();
        }
        return number;
    }

    private static IllegalArgumentException tooLarge() {
        return new IllegalArgumentException(Messages.text("Sizes.tooLarge"));
    }

    /** Whether {@code value} is a number only in YAML 1.2, such as the commit {@code 1234e56}. */
    public static boolean isStringInAnsible(@Nullable Object value) {
        return value instanceof WrittenNumber number && number.isOfData() && YamlDump.isPlainString(number.toString());
    }
    /** A number as Python prints it. One from the data keeps its text: 0644 can be a mode, and 1.20 a version. */
    public static String text(Number value) {
        if (isWhole(value) || value instanceof WrittenNumber) {
            return value.toString();
        }
        double number = finite(value.doubleValue());
        if (number == 0) {
            return Double.toString(number);
        }
        BigDecimal shortest = BigDecimal.ZERO;
        for (int digits = 1; shortest.doubleValue() != number; digits++) {
            shortest = new BigDecimal(number).round(new MathContext(digits, RoundingMode.HALF_EVEN));
        }
        shortest = shortest.stripTrailingZeros();
        int exponent = shortest.precision() - shortest.scale() - 1;
        return exponent >= -4 && exponent < 16
                ? shortest.setScale(Math.max(1, shortest.scale())).toPlainString()
                : shortest.movePointLeft(exponent).stripTrailingZeros().toPlainString() + exponent(exponent);
    }

    static String exponent(int exponent) {
        return (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
    }

    private static double real(@Nullable Object value) {

        return value instanceof Number number
                ? number.doubleValue()
                : exact(value).doubleValue();
    }

    public static Object negated(@Nullable Object value) {
        return isWhole(value) ? of(whole(value).negate()) : Double.valueOf(-real(value));
    }

    /** The result of {@code + - * / // %} or {@code **}, also for strings and lists. */
    public static Object calculate(String operator, @Nullable Object left, @Nullable Object right) {
        Object a = MarkedText.unmarked(left);
        Object b = MarkedText.unmarked(right);
        if (is(a) && is(b)) {
            boolean power = operator.equals("**");
            if (power ? real(a) == 0 && real(b) < 0 : "//%".contains(operator) && real(b) == 0) {
                throw new IllegalArgumentException(Messages.text("Numbers.divisionByZero"));
            } else if (isWhole(a) && isWhole(b) && !(power && real(b) < 0)) {
                return calculate(operator, whole(a), whole(b));
            }
            return finite(calculate(operator, real(a), real(b)));
        } else if (operator.equals("%") && a instanceof String format) {
            return Formats.percent(format, b);
        } else if (operator.equals("+") && a instanceof String one && b instanceof String other) {
            return one + other;
        } else if (operator.equals("+")
                && a instanceof List
                && b instanceof List<?> more
                && (a instanceof Tuple) == (b instanceof Tuple)) {
            List<@Nullable Object> both = Python.list(a);
            both.addAll(more);
            return a instanceof Tuple ? new Tuple(both) : both;
        } else if (operator.equals("*") && (a instanceof String || a instanceof List) && isWhole(b)) {
            return repeated(a, Math.max(0, small(b)));
        } else if (operator.equals("*") && (b instanceof String || b instanceof List) && isWhole(a)) {
            return repeated(b, Math.max(0, small(a)));
        }
        throw new IllegalArgumentException(Messages.text("Numbers.operands", operator, Python.kind(a), Python.kind(b)));
    }

    private static Object repeated(Object value, int times) {
        List<@Nullable Object> items = Python.list(value);
        small(items.size() * (long) times);
        List<@Nullable Object> all = new ArrayList<>();
        Collections.nCopies(times, items).forEach(all::addAll);
        return value instanceof String text ? text.repeat(times) : value instanceof Tuple ? new Tuple(all) : all;
    }

    private static Object calculate(String operator, BigInteger a, BigInteger b) {
        return switch (operator) {
            case "+" -> of(a.add(b));
            case "-" -> of(a.subtract(b));
            case "*" -> of(a.multiply(b));
            case "/" ->
                a.signum() == 0
                        ? Double.valueOf(0.0 * b.signum())
                        : Double.valueOf(finite(new BigDecimal(a)
                                .divide(new BigDecimal(b), MathContext.DECIMAL128)
                                .doubleValue()));
            case "//" -> of(floor(a, b));
            case "%" -> of(a.subtract(floor(a, b).multiply(b)));
            default -> {
                int exponent = small(of(b));
                small(a.bitLength() * (long) exponent);
                yield of(a.pow(exponent));
            }
        };
    }

    private static BigInteger floor(BigInteger a, BigInteger b) {
        return new BigDecimal(a)
                .divide(new BigDecimal(b), 0, RoundingMode.FLOOR)
                .toBigInteger();
    }

    private static double calculate(String operator, double a, double b) {
        double rest = a % b;
        rest = rest == 0 ? Math.copySign(0, b) : (rest < 0) != (b < 0) ? rest + b : rest;
        return switch (operator) {
            case "+" -> a + b;
            case "-" -> a - b;
            case "*" -> a * b;
            case "/" -> a / b;
            case "//" -> Math.copySign(Math.rint((a - rest) / b), a / b);
            case "%" -> rest;
            default -> Math.pow(a, b);
        };
    }

    /** The filters for numbers. */
    static void addFilters(Builtin.Table filters) {
        filters.add("int", "default base", (x, args) -> {
            Object value = MarkedText.unmarked(MarkedText.typed(Undefined.used(x)));
            Object number = integer(value, args.number("base", 10));
            return number != null ? number : unconverted(value, args, 0L, Messages.text("Numbers.notNumber"));
        });
        filters.add("float", "default", (x, args) -> {
            Object value = MarkedText.unmarked(MarkedText.typed(Undefined.used(x)));
            Double number = is(value) ? Double.valueOf(real(value)) : value instanceof String text ? parse(text) : null;
            return number != null ? number : unconverted(value, args, 0.0, Messages.text("Numbers.notNumber"));
        });
        filters.add("abs", "", (x, args) -> isWhole(x) ? of(whole(x).abs()) : Double.valueOf(Math.abs(real(x))));
        filters.add("pow", "y", (x, args) -> calculate("**", (Object) real(x), args.required("y")));
        filters.add("round", "precision method", Numbers::round);
        filters.add("human_to_bytes", "", (x, args) -> bytes(Python.str(x)));
    }

    /**
     * The result for a value that a filter cannot convert: the given default, or {@code ofEmpty} for an empty value.
     * Any other value is refused, because {@code 2G} must not become 0.
     */
    static @Nullable Object unconverted(
            @Nullable Object value, Builtin.Arguments args, Object ofEmpty, String refusal) {
        if (args.given("default")) {
            return args.get("default");
        } else if (!Python.isTrue(value)
                || Python.str(value).isBlank()
                || args.library().isDigest(value)) {
            return ofEmpty;
        }
        throw new IllegalArgumentException(refusal);
    }

    private static @Nullable Object integer(@Nullable Object value, int base) {
        if (!(value instanceof String text)) {
            return is(value) ? of(exact(value).toBigInteger()) : null;
        }
        String prefix = base == 16 ? "0[xX]" : base == 8 ? "0[oO]" : base == 2 ? "0[bB]" : "";
        try {
            return of(new BigInteger(
                    text.strip().replaceFirst("^" + prefix, "").replaceAll("(?<=[^_+-])_(?=[^_])", ""), base));
        } catch (NumberFormatException e) {
            return integer(parse(text), base);
        }
    }

    private static Object round(@Nullable Object value, Builtin.Arguments args) {
        int places = Math.max(-MOST_DIGITS, Math.min(MOST_DIGITS, args.number("precision", 0)));
        double scale = Math.pow(10, places);
        return switch (args.text("method", "common")) {
            case "common" -> {
                BigDecimal rounded = exact(value).setScale(places, RoundingMode.HALF_EVEN);
                yield isWhole(value)
                        ? of(rounded.toBigInteger())
                        : Double.valueOf(Math.copySign(rounded.doubleValue(), real(value)));
            }
            case "ceil" -> finite(Math.ceil(real(value) * scale) / scale + 0.0);
            case "floor" -> finite(Math.floor(real(value) * scale) / scale + 0.0);
            default -> throw Python.invalid("method");
        };
    }

    private static Object bytes(String size) {
        Matcher parts = Pattern.compile("\\s*(\\d*\\.?\\d+)\\s*(?:([KMGTPEZYkmgtpezy])B?|B)?\\s*")
                .matcher(size);
        if (!parts.matches()) {
            throw new IllegalArgumentException(Messages.text("Numbers.notSize"));
        }
        int power =
                parts.group(2) == null ? 0 : "KMGTPEZY".indexOf(parts.group(2).toUpperCase(Locale.ROOT)) + 1;
        return of(exact(Math.rint(Double.parseDouble(parts.group(1)) * Math.pow(1024, power)))
                .toBigInteger());
    }
}
