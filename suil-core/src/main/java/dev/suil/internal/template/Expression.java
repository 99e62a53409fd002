package dev.suil.internal.template;

import dev.suil.data.KeyPath;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.template.value.Unknown;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * An expression without braces, as in {@code when} and {@code each}: {@code port > 1000 and not legacy}. The simplest
 * one is a dotted path, whose names can contain {@code -}. Thread-safe.
 */
public interface Expression {

    /**
     * Evaluates the expression.
     *
     * @throws TemplateException if a name has no value, or if an operator or a filter does not accept a value
     */
    Variables.Found find(Variables variables);

    /** Whether it is true. A secret counts as its digest. */
    default boolean isTrue(Variables variables) {
        return Boolean.TRUE.equals(truth(variables));
    }

    /** Like {@link #isTrue}, as a boolean or an {@link Unknown}. */
    Object truth(Variables variables);

    /** Returns a problem for each name that is not in {@code known}. */
    List<Problem> check(VariableNames known);

    /** The variables that it uses: {@code os} for {@code os.family}. */
    List<String> names();

    /** The variables that it tests with {@code is defined} or {@code is undefined}. They are known in what it guards. */
    default List<String> guardedNames() {
        return List.of();
    }

    /** Whether a part of this condition that uses none of {@code names} makes it false. */
    default boolean isFalseWithout(List<String> names, Variables variables) {
        return Collections.disjoint(names(), names) && Boolean.FALSE.equals(truth(variables));
    }

    /** The path, if the expression is only a path. */
    default Optional<KeyPath> path() {
        return Optional.empty();
    }

    /** A list of conditions that must all hold. The first false one ends the evaluation. */
    record All(List<Expression> conditions) implements Expression {
        @Override
        public Variables.Found find(Variables variables) {
            return Variables.Found.of(truth(variables));
        }

        @Override
        public Object truth(Variables variables) {
            List<Unknown> unknown = new ArrayList<>();
            for (Expression condition : conditions) {
                try {
                    Object truth = condition.truth(variables);
                    if (Boolean.FALSE.equals(truth)) {
                        return false;
                    } else if (truth instanceof Unknown text) {
                        unknown.add(text);
                    }
                } catch (TemplateException e) {
                    if (unknown.isEmpty()) {
                        throw e;
                    }
                    Objects.requireNonNull(variables.reads()).giveUp(); // a host may never get this far
                }
            }
            return unknown.isEmpty() ? (Object) true : Unknown.join(" and ", unknown);
        }

        @Override
        public boolean isFalseWithout(List<String> names, Variables variables) {
            return conditions.stream().anyMatch(one -> one.isFalseWithout(names, variables));
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return ofEach(one -> one.check(known));
        }

        @Override
        public List<String> names() {
            return ofEach(Expression::names);
        }

        @Override
        public List<String> guardedNames() {
            return ofEach(Expression::guardedNames);
        }

        private <T> List<T> ofEach(Function<Expression, List<T>> part) {
            return conditions.stream().flatMap(one -> part.apply(one).stream()).toList();
        }
    }

    /** A word for true or false, such as {@code yes}. */
    record Word(boolean value) implements Expression {
        @Override
        public Variables.Found find(Variables variables) {
            return Variables.Found.of(value);
        }

        @Override
        public Object truth(Variables variables) {
            return value;
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return List.of();
        }

        @Override
        public List<String> names() {
            return List.of();
        }
    }
}
