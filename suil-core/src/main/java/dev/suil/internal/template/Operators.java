package dev.suil.internal.template;

import dev.suil.internal.support.data.Truth;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the terms for operators.
 *
 * @param jinja whether they have Jinja's meaning
 */
record Operators(boolean jinja) {

    static final int NOT = 18;
    static final int SIGN = 500;

    private static final Set<String> ORDERINGS = Set.of("<", "<=", ">", ">=");

    /** How tightly a binary operator binds; negative if {@code symbol} is not one. */
    int precedence(String symbol) {
        return switch (symbol) {
            case "or" -> 10;
            case "and" -> 15;
            case "is", "is not" -> jinja ? 100 : 20;
            case "==", "equals", "!=", "<", "<=", ">", ">=", "in", "not in", "contains" -> 30;
            case "+", "-" -> 40;
            case "*", "/", "//", "%" -> 60;
            case "**" -> 70;
            case "|" -> 100;
            case "~" -> jinja ? 50 : 110;
            case ".." -> 120;
            default -> -1;
        };
    }

    boolean isTrue(Expression<?> operand, PebbleTemplateImpl self, EvaluationContextImpl context) {
        return isTrue(tested(operand, self, context));
    }

    private boolean isTrue(@Nullable Object value) {
        return jinja ? Python.isTrue(value) : Truth.ofObject(value);
    }

    private @Nullable Object tested(Expression<?> operand, PebbleTemplateImpl self, EvaluationContextImpl context) {
        Object value = jinja ? operand.evaluate(self, context) : Condition.value(operand, self, context);
        return value instanceof List && Rendering.guards() != null ? OpenLists.tested(value) : value;
    }

    private static String asBoolean(@Nullable Object unknown) {
        return Unknown.written(unknown).endsWith(" is truthy")
                ? String.valueOf(unknown)
                : Unknown.of(Unknown.operand(unknown) + " is truthy");
    }

    Term condition(Expression<?> operand) {
        return new Term(
                Term.Kind.CONDITION,
                "",
                List.of(operand),
                operand.getLineNumber(),
                (self, context) -> isTrue(operand, self, context));
    }

    Term not(Expression<?> operand) {
        return new Term(
                Term.Kind.CONDITION,
                "not",
                List.of(operand),
                operand.getLineNumber(),
                (self, context) -> !isTrue(operand, self, context));
    }

    /** {@code is not}. Unlike {@code not}, it does not let the input of the test be missing. */
    static Term negated(Expression<?> test) {
        return new Term(
                Term.Kind.CONDITION,
                "not",
                List.of(test),
                test.getLineNumber(),
                (self, context) -> !Boolean.TRUE.equals(test.evaluate(self, context)));
    }

    /** @param otherwise null if there is no {@code else} */
    Term choice(Expression<?> condition, Expression<?> then, @Nullable Expression<?> otherwise, int line) {
        Expression<?> other = otherwise == null ? Term.literal(jinja ? Undefined.EMPTY : null, line) : otherwise;
        return new Term(Term.Kind.CHOICE, "", List.of(condition(condition), then, other), line, (self, context) -> {
            Object value = tested(condition, self, context);
            Guards guards = Rendering.guardsFor(value);
            if (guards == null) {
                return (isTrue(value) ? then : other).evaluate(self, context);
            }
            String guard = Unknown.operand(value);
            return Unknown.of(Unknown.operand(guards.under(guard, context, () -> then.evaluate(self, context))) + " if "
                    + guard + " else "
                    + Unknown.operand(guards.under("not " + guard, context, () -> other.evaluate(self, context))));
        });
    }

    Term sign(String symbol, Expression<?> operand, int line) {
        return new Term(Term.Kind.OPERATOR, symbol, List.of(operand), line, (self, context) -> {
            Object value = operand.evaluate(self, context);
            if (jinja) {
                return symbol.equals("-") ? Numbers.negated(value) : Numbers.negated(Numbers.negated(value));
            }
            return value == null && !context.isStrictVariables()
                    ? null
                    : ValueOperator.apply(symbol, 0L, value instanceof Number ? value : Numbers.negated(value));
        });
    }

    Term binary(String symbol, Expression<?> left, Expression<?> right, int line) {
        List<Expression<?>> parts = List.of(left, right);
        if (symbol.equals("and") || symbol.equals("or")) {
            boolean stopsAt = symbol.equals("or");
            return new Term(Term.Kind.LOGIC, symbol, parts, line, (self, context) -> {
                Object first = tested(left, self, context);
                Guards guards = Rendering.guardsFor(first);
                if (guards != null) {
                    String start = Unknown.operand(first) + " " + symbol + " ";
                    Object second = guards.under(start, context, () -> tested(right, self, context));
                    if (jinja || Unknown.is(second)) {
                        return Unknown.of(start + Unknown.operand(second));
                    }
                    return isTrue(second) == stopsAt ? (Object) stopsAt : asBoolean(first);
                } else if (isTrue(first) == stopsAt) {
                    return jinja ? first : (Object) stopsAt;
                }
                Object second = tested(right, self, context);
                if (jinja) {
                    return second;
                }
                return Rendering.guardsFor(second) == null ? (Object) isTrue(second) : asBoolean(second);
            });
        }
        boolean compares = precedence(symbol) == 30;
        return new Term(compares ? Term.Kind.COMPARISON : Term.Kind.OPERATOR, symbol, parts, line, (self, context) -> {
            RenderLimit.checkTime(line, self.getName());
            Object a = left.evaluate(self, context);
            Object b = right.evaluate(self, context);
            Object result = jinja
                    ? python(symbol, a, b)
                    : ValueOperator.apply(symbol, DataAttributes.plain(a), DataAttributes.plain(b));
            if (!compares) {
                ValueOperator.checkSize(result);
            }
            return result;
        });
    }

    /** Whether {@code symbol} after the comparison {@code before} continues it, as in {@code 1 < x < 3}. */
    boolean continues(@Nullable String before, String symbol) {
        return before != null
                && (jinja ? precedence(symbol) == 30 : ORDERINGS.contains(before) && ORDERINGS.contains(symbol));
    }

    private static Object python(String symbol, @Nullable Object a, @Nullable Object b) {
        if (ORDERINGS.contains(symbol) && (Undefined.EMPTY.equals(a) || Undefined.EMPTY.equals(b))) {
            return false;
        }
        return switch (symbol) {
            case "==", "equals" -> Python.equal(a, b);
            case "!=" -> !Python.equal(a, b);
            case "<" -> Python.compare(a, b) < 0;
            case "<=" -> Python.compare(a, b) <= 0;
            case ">" -> Python.compare(a, b) > 0;
            case ">=" -> Python.compare(a, b) >= 0;
            case "in" -> Python.contains(b, a);
            case "not in" -> !Python.contains(b, a);
            case "contains" -> Python.contains(a, b);
            case "~" -> Python.str(a) + Python.str(b);
            case ".." -> Tests.range(a, b);
            default -> Numbers.calculate(symbol, a, b);
        };
    }
}
