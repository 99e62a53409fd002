package dev.suil.internal.template.eval;

import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Undefined;
import dev.suil.internal.template.value.Unknown;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the expressions that {@link Unknown} values hold. Values that a template can tell apart get different texts. */
public final class UnknownTerms {

    private UnknownTerms() {}

    /** A value as a part of an expression. */
    public static String written(@Nullable Object value) {
        Sizes.checkContent(value);
        return text(value);
    }

    private static String text(@Nullable Object value) {
        String expression = value instanceof Unknown unknown ? unknown.expression() : null;
        if (expression != null) {
            return expression;
        } else if (value instanceof MarkedText.Word word) {
            return word.text();
        } else if (value instanceof CharSequence || value instanceof MarkedText) {
            return "'"
                    + value.toString().replace("\\", "\\\\").replace("'", "\\'").replace("\n", "\\n") + "'";
        } else if (value instanceof Map<?, ?> map) {
            return "{" + entries(map) + (map instanceof KnownKeys ? "; " + entries(KnownKeys.all(map)) : "") + "}";
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(UnknownTerms::text).collect(Collectors.joining(", ", "[", "]"));
        }
        return value == null || value instanceof Number || value instanceof Boolean
                ? String.valueOf(value)
                : "undefined";
    }

    private static String entries(Map<?, ?> map) {
        return map.entrySet().stream()
                .map(entry -> text(entry.getKey()) + ": " + text(entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    static String listed(List<@Nullable Object> values) {
        return values.stream().map(UnknownTerms::written).collect(Collectors.joining(", "));
    }

    /** Like {@link #written}, in brackets if it has operators of its own. */
    static String operand(@Nullable Object value) {
        String text = written(value);
        return value instanceof Unknown && text.contains(" ") ? "(" + text + ")" : text;
    }

    /** The unknown at a key of the unknown {@code owner}. */
    static Unknown child(@Nullable Object owner, @Nullable Object key) {
        return Unknown.of(operand(owner) + (key instanceof String name ? "." + name : "[" + written(key) + "]"));
    }

    /** An unknown route as a mapping, so that its names are still checked; null for any other value. */
    static @Nullable Map<String, Unknown> route(@Nullable Object value) {
        String expression = value instanceof Unknown unknown ? unknown.expression() : null;
        return "host.ipv4".equals(expression) || "host.ipv6".equals(expression)
                ? Stream.of("address", "interface", "gateway", "prefix")
                        .collect(Collectors.toMap(key -> key, key -> child(value, key)))
                : null;
    }

    /** The value of {@code term}, as its expression. */
    static Unknown of(Term term, List<@Nullable Object> operands) {
        if (term.kind() == Term.Kind.OPERATOR || term.kind() == Term.Kind.COMPARISON) {
            operands.forEach(Undefined::used); // a missing name is a mistake beside any value
        }
        Object input = operands.get(0);
        String first = operand(input);
        String name = term.name();
        return switch (term.kind()) {
            case ATTRIBUTE -> child(input, operands.get(1));
            // A reviewer must see which items come and go, however long the list is.
            case FILTER ->
                name.equals("join") && OpenLists.is(input)
                        ? Unknown.block(first + " | " + call(term, operands))
                        : Unknown.of(first + " | " + call(term, operands));
            case TEST -> Unknown.of(first + " is " + call(term, operands));
            case METHOD -> Unknown.of(first + "." + call(term, operands) + (operands.size() == 1 ? "()" : ""));
            case CONDITION -> Unknown.of(name.isEmpty() ? written(input) : "not " + first);
            case OPERATOR, COMPARISON ->
                Unknown.of(operands.size() == 1 ? name + first : first + " " + name + " " + operand(operands.get(1)));
            default -> Unknown.of((term.kind() == Term.Kind.MAPPING ? "{" : name) + "(" + listed(operands) + ")");
        };
    }

    /** The name of a filter, test or method, with its arguments. */
    static String call(Term term, List<@Nullable Object> operands) {
        List<String> named = term.named();
        int positional = operands.size() - named.size();
        String rest = IntStream.range(1, operands.size())
                .mapToObj(i -> (i < positional ? "" : named.get(i - positional) + "=") + written(operands.get(i)))
                .collect(Collectors.joining(", "));
        return rest.isEmpty() ? term.name() : term.name() + "(" + rest + ")";
    }
}
