package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operators of suil's own language whose result depends only on their two operands. */
final class ValueOperator {

    /** The maximum string length. A repeated {@code s ~ s} must not exhaust memory. */
    private static final int MAX_CHARACTERS = 64 * 1024 * 1024;

    /** The maximum list size. */
    private static final int MAX_ITEMS = 1024 * 1024;

    /** The maximum number of digits. Calculating with more digits could take forever. */
    private static final int MAX_DIGITS = 1000;

    private ValueOperator() {}

    static Object apply(String symbol, @Nullable Object a, @Nullable Object b) {
        return switch (symbol) {
            case "==", "equals" -> Comparison.equal(a, b);
            case "!=" -> !Comparison.equal(a, b);
            // A comparison with a missing value is always false.
            case "<" -> a != null && b != null && Comparison.compare(a, b) < 0;
            case "<=" -> a != null && b != null && Comparison.compare(a, b) <= 0;
            case ">" -> a != null && b != null && Comparison.compare(a, b) > 0;
            case ">=" -> a != null && b != null && Comparison.compare(a, b) >= 0;
            case "in" -> Comparison.contains(b, a);
            case "not in" -> !Comparison.contains(b, a);
            case "contains" -> Comparison.contains(a, b);
            case "~" -> join(a, b);
            case ".." -> Tests.range(a, b);
            case "//", "**" -> Numbers.calculate(symbol, a, b);
            default -> isForText(symbol, a) ? Numbers.calculate(symbol, a, b) : calculate(symbol.charAt(0), a, b);
        };
    }

    /** Whether the operator formats or repeats {@code left}, as in Python. A string that is a number is calculated. */
    private static boolean isForText(String symbol, @Nullable Object left) {
        if (symbol.equals("%")) {
            return left instanceof String format && format.contains("%");
        }
        return symbol.equals("*")
                && (left instanceof List || (left instanceof String text && !text.matches("[-+]?\\.?\\d[-+.\\deE]*")));
    }

    private static Object calculate(char operator, @Nullable Object a, @Nullable Object b) {
        if (operator == '+' && a instanceof Collection<?> list) {
            List<@Nullable Object> both = new ArrayList<>(list);
            both.addAll(b instanceof Collection<?> more ? more : Collections.singletonList(b));
            checkSize(both);
            return both;
        } else if (operator == '+' && (a instanceof String || b instanceof String)) {
            return join(a, b);
        }
        BigDecimal left = number(operator, a, a, b);
        BigDecimal right = number(operator, b, a, b);
        if ((operator == '/' || operator == '%') && right.signum() == 0) {
            throw new IllegalArgumentException(Messages.text("ValueOperator.divisionByZero"));
        }
        BigDecimal result = switch (operator) {
            case '+' -> left.add(right);
            case '-' -> left.subtract(right);
            case '*' -> left.multiply(right);
            case '%' -> left.remainder(right);
            default ->
                left.scale() <= 0 && right.scale() <= 0
                        ? left.divideToIntegralValue(right)
                        : left.divide(right, MathContext.DECIMAL64);
        };
        if (isTooLarge(result)) {
            throw tooLarge();
        }
        return result.scale() < 0 ? result.setScale(0) : result;
    }

    /** Joins both values into one string, like {@code ~}. */
    private static String join(@Nullable Object a, @Nullable Object b) {
        String left = Printed.text(a);
        String right = Printed.text(b);
        if (left.length() + (long) right.length() > MAX_CHARACTERS) {
            throw tooLarge();
        }
        return left + right;
    }

    /** Rejects a string or a list that is so long that new values built from it would exhaust memory. */
    static void checkSize(@Nullable Object value) {
        if (value instanceof String text
                ? text.length() > MAX_CHARACTERS
                : value instanceof Collection<?> list && list.size() > MAX_ITEMS) {
            throw tooLarge();
        }
    }

    private static boolean isTooLarge(BigDecimal number) {
        return number.precision() > MAX_DIGITS || Math.abs((long) number.precision() - number.scale()) > MAX_DIGITS;
    }

    private static IllegalArgumentException tooLarge() {
        return new IllegalArgumentException(Messages.text("ValueOperator.overflow"));
    }

    private static BigDecimal number(char operator, @Nullable Object value, @Nullable Object a, @Nullable Object b) {
        if (value instanceof Number || value instanceof String) {
            try {
                BigDecimal number = value instanceof BigDecimal is ? is : new BigDecimal(value.toString());
                if (isTooLarge(number)) {
                    throw tooLarge();
                }
                return number;
            } catch (NumberFormatException e) {
                // reported below, without the value, which may be a secret
            }
        }
        throw new IllegalArgumentException(
                Messages.text("ValueOperator.expectedNumbers", operator, PlainValues.kind(a), PlainValues.kind(b)));
    }
}
