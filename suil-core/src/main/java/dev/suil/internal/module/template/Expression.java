package dev.suil.internal.module.template;

import dev.suil.data.KeyPath;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.Optional;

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

    /** Whether it is true. A secret counts as its digest, and except in Jinja a missing value as empty. */
    default boolean isTrue(Variables variables) {
        return Boolean.TRUE.equals(truth(variables));
    }

    /** Like {@link #isTrue}, as a boolean or an {@link Unknown}. */
    Object truth(Variables variables);

    /** Returns a problem for each name that is not in {@code known}. */
    List<Problem> check(VariableNames known);

    /** The variables that it uses: {@code os} for {@code os.family}. */
    List<String> names();

    /** The paths that it tests if it is a condition. */
    default List<PathUse> tested() {
        return List.of();
    }

    /** The path, if the expression is only a path. */
    default Optional<KeyPath> path() {
        return Optional.empty();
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
