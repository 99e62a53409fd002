package dev.suil.internal.template;

import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node in the tree of an expression.
 *
 * @param name the variable, filter, test, method, function or operator
 * @param parts its operands; the input of a filter, test or method comes first
 * @param constant the value of a literal, or the names of the named arguments of a call
 */
record Term(
        Kind kind,
        String name,
        List<Expression<?>> parts,
        int line,
        @Nullable Object constant,
        Rule rule) implements Expression<Object> {

    /** The names of {@code x[a:b]}, and of strings that stand side by side. */
    static final String SLICE = "[:]";

    static final String JOINED = "''";

    enum Kind {
        LITERAL,
        VARIABLE,
        ATTRIBUTE,
        FILTER,
        TEST,
        METHOD,
        FUNCTION,
        OPERATOR,
        COMPARISON,
        /** {@code and}, {@code or} */
        LOGIC,
        /** The truth of its operand. */
        CONDITION,
        /** A condition and the two values to choose from. */
        CHOICE,
        /** An expression in round brackets. */
        BRACKETS,
        OTHER
    }

    /** Calculates the value. */
    interface Rule {
        @Nullable
        Object apply(PebbleTemplateImpl self, EvaluationContextImpl context);
    }

    Term(Kind kind, String name, List<Expression<?>> parts, int line, Rule rule) {
        this(kind, name, parts, line, null, rule);
    }

    static Term literal(@Nullable Object value, int line) {
        return new Term(Kind.LITERAL, "", List.of(), line, value, (self, context) -> value);
    }

    static boolean is(@Nullable Node node, Kind kind) {
        return node instanceof Term term && term.kind == kind;
    }

    /** The text of a string literal; null for any other node. */
    static @Nullable String text(@Nullable Node node) {
        return node instanceof Term term && term.constant instanceof String text ? text : null;
    }

    /** The values of {@code expressions}, in a new list. */
    static List<@Nullable Object> values(
            List<Expression<?>> expressions, PebbleTemplateImpl self, EvaluationContextImpl context) {
        List<@Nullable Object> values = new ArrayList<>(expressions.size());
        for (Expression<?> expression : expressions) {
            values.add(expression.evaluate(self, context));
        }
        return values;
    }

    @Override
    public @Nullable Object evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
        return Rendering.evaluate(this, self, context);
    }

    /** Whether its value is made from its operands. Other terms only hold or pass on values. */
    boolean computes() {
        return switch (kind) {
            case ATTRIBUTE, FILTER, TEST, METHOD, OPERATOR, COMPARISON -> true;
            default -> name.equals(SLICE) || name.equals(JOINED);
        };
    }

    @Nullable
    Object calculate(PebbleTemplateImpl self, EvaluationContextImpl context) {
        try {
            return rule.apply(self, context);
        } catch (IllegalArgumentException e) {
            boolean call = kind == Kind.FILTER || kind == Kind.TEST || kind == Kind.METHOD;
            throw MistakeException.of(e, call ? "'" + name + "': " : "", line, self.getName());
        }
    }

    @Override
    public int getLineNumber() {
        return line;
    }

    @Override
    public void accept(NodeVisitor visitor) {
        parts.forEach(part -> part.accept(visitor));
    }
}
