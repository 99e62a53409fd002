package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.node.expression.BinaryExpression;
import io.pebbletemplates.pebble.operator.Associativity;
import io.pebbletemplates.pebble.operator.BinaryOperator;
import io.pebbletemplates.pebble.operator.BinaryOperatorImpl;
import io.pebbletemplates.pebble.operator.BinaryOperatorType;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** An operator whose result depends only on its two operands. */
final class ValueOperator extends BinaryExpression<Object> {

    /** The maximum string length. A repeated {@code s ~ s} must not exhaust memory. */
    private static final int MAX_CHARACTERS = 64 * 1024 * 1024;

    /** The maximum list size. */
    private static final int MAX_ITEMS = 1024 * 1024;

    /** The maximum number of digits. Calculating with more digits could take forever. */
    private static final int MAX_DIGITS = 1000;

    private final Rule rule;

    private ValueOperator(Rule rule) {
        this.rule = rule;
    }

    /** Calculates the result of an operator. */
    private interface Rule {
        Object apply(@Nullable Object left, @Nullable Object right);
    }

    /** All operators, with the precedence that they have in Pebble. */
    static List<BinaryOperator> all() {
        return List.of(
                of("==", 30, Comparison::equal),
                of("equals", 30, Comparison::equal),
                of("!=", 30, (a, b) -> !Comparison.equal(a, b)),
                of("<", 30, ordered(order -> order < 0)),
                of("<=", 30, ordered(order -> order <= 0)),
                of(">", 30, ordered(order -> order > 0)),
                of(">=", 30, ordered(order -> order >= 0)),
                of("in", 30, (a, b) -> Comparison.contains(b, a)),
                of("not in", 30, (a, b) -> !Comparison.contains(b, a)),
                of("contains", 30, Comparison::contains),
                of("+", 40, (a, b) -> calculate('+', a, b)),
                of("-", 40, (a, b) -> calculate('-', a, b)),
                of("*", 60, (a, b) -> calculate('*', a, b)),
                of("/", 60, (a, b) -> calculate('/', a, b)),
                of("%", 60, (a, b) -> calculate('%', a, b)),
                of("~", 110, ValueOperator::join));
    }

    /** A comparison with a missing value is always false. */
    private static Rule ordered(IntPredicate wanted) {
        return (a, b) -> a != null && b != null && wanted.test(Comparison.compare(a, b));
    }

    private static BinaryOperator of(String symbol, int precedence, Rule rule) {
        return new BinaryOperatorImpl(
                symbol, precedence, () -> new ValueOperator(rule), BinaryOperatorType.NORMAL, Associativity.LEFT);
    }

    @Override
    public Object evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
        Effort.checkTime(getLineNumber(), self.getName());
        try {
            return rule.apply(
                    getLeftExpression().evaluate(self, context),
                    getRightExpression().evaluate(self, context));
        } catch (IllegalArgumentException e) {
            throw new MistakeException(String.valueOf(e.getMessage()), getLineNumber(), self.getName());
        }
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
        if ((value instanceof CharSequence text && text.length() > MAX_CHARACTERS)
                || (value instanceof Collection<?> list && list.size() > MAX_ITEMS)) {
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
