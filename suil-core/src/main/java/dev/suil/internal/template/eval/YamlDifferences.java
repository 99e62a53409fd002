package dev.suil.internal.template.eval;

import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.value.MarkedText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns where a result depends on a value that suil's YAML 1.2 and Ansible's YAML 1.1 read differently.
 *
 * @param numberKeys the keys of the data that Ansible reads as numbers
 * @param warn receives a message and a hint
 */
record YamlDifferences(Set<String> numberKeys, BiConsumer<String, String> warn) {

    private static final Set<String> SPELLING = Set.of("lower", "upper", "string");
    private static final Set<String> KINDS = Set.of("string", "number", "integer", "float");

    private static final Set<String> MATCHING = Set.of(
            "==",
            "!=",
            "equals",
            "eq",
            "ne",
            "equalto",
            "in",
            "not in",
            "contains",
            "difference",
            "intersect",
            "union",
            "index");

    private static final Set<String> ORDERING =
            Set.of("<", "<=", ">", ">=", "lt", "le", "gt", "ge", "sort", "dictsort", "min", "max");

    private static final Set<String> CALCULATING = Set.of(
            "+",
            "-",
            "*",
            "/",
            "//",
            "%",
            "**",
            "int",
            "float",
            "abs",
            "round",
            "pow",
            "sum",
            "range",
            "odd",
            "even",
            "divisibleby");

    /** @param name an operator, or the name of a filter, test, method or function */
    void check(String name, boolean test, List<@Nullable Object> operands) {
        if (operands.isEmpty()) {
            return;
        } else if ((name.equals("==") || name.equals("!=")) && looksEqual(operands.get(0), operands.get(1))) {
            warn.accept(Messages.text("YamlDifferences.decimal"), Messages.text("YamlDifferences.decimalHint"));
        } else if (!test && SPELLING.contains(name) && operands.get(0) instanceof MarkedText.Word word && word.bare()) {
            warn.accept(
                    Messages.text("Calls.wordAsText", name, word.text(), word.truth()),
                    Messages.text("Calls.wordAsTextHint", name));
        } else if (test && KINDS.contains(name)) {
            keys(Stream.ofNullable(operands.get(0)));
            numbers(Stream.ofNullable(operands.get(0)).filter(Numbers::isStringInAnsible));
        } else if (name.equals("to_yaml") || name.equals("to_nice_yaml")) {
            keys(nestedKeys(operands.get(0)));
        } else if (MATCHING.contains(name) || ORDERING.contains(name) || CALCULATING.contains(name)) {
            ofValues(
                    name,
                    operands.stream()
                            .flatMap(operand -> items(operand, ORDERING.contains(name)))
                            .toList());
        }
    }

    /** Whether a decimal of the data, such as {@code 1.20}, is compared with the text that it prints as. */
    private static boolean looksEqual(@Nullable Object a, @Nullable Object b) {
        Object number = a instanceof String ? b : a;
        return number instanceof WrittenNumber
                && !Numbers.isWhole(number)
                && !Numbers.isStringInAnsible(number)
                && number.toString().equals(a instanceof String ? a : b);
    }

    private void ofValues(String name, List<Object> values) {
        List<Object> texts = values.stream().filter(String.class::isInstance).toList();
        if (MATCHING.contains(name)) {
            Set<String> numbers = values.stream()
                    .filter(Number.class::isInstance)
                    .map(Object::toString)
                    .collect(Collectors.toSet());
            keys(texts.stream().filter(text -> numbers.contains(text.toString())));
        } else if (ORDERING.contains(name)
                && texts.stream()
                                .map(text -> text.toString().length())
                                .distinct()
                                .count()
                        > 1) {
            keys(texts.stream());
        }
        if (texts.isEmpty() || !(MATCHING.contains(name) || name.equals("%"))) {
            numbers(values.stream());
        }
    }

    private static Stream<Object> items(@Nullable Object value, boolean withKeys) {
        Collection<?> items = value instanceof Collection<?> list
                ? list
                : value instanceof Map<?, ?> map && withKeys ? map.keySet() : null;
        return items == null ? Stream.ofNullable(value) : items.stream().flatMap(Stream::ofNullable);
    }

    private static Stream<Object> nestedKeys(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return Stream.concat(items(map, true), map.values().stream().flatMap(YamlDifferences::nestedKeys));
        }
        return value instanceof Collection<?> list
                ? list.stream().flatMap(YamlDifferences::nestedKeys)
                : Stream.empty();
    }

    private void keys(Stream<?> values) {
        values.filter(value -> value instanceof String text && numberKeys.contains(text))
                .findFirst()
                .ifPresent(key -> warn.accept(
                        Messages.text("YamlDifferences.key", key), Messages.text("YamlDifferences.keyHint")));
    }

    /** Ansible reads such a number as an octal one, or as a string. */
    private void numbers(Stream<?> values) {
        values.filter(value -> value instanceof WrittenNumber
                        && (Numbers.isStringInAnsible(value) || value.toString().matches("[-+]?0+[1-7][0-7]+")))
                .findFirst()
                .ifPresent(number -> warn.accept(
                        Messages.text("YamlDifferences.number", number), Messages.text("YamlDifferences.numberHint")));
    }
}
