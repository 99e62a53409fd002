package dev.suil.internal.template;

import dev.suil.data.Secret;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.template.value.Unknown;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A string with placeholders, compiled once and rendered for every node. Thread-safe. */
public sealed interface Text
        permits Text.Literal, Text.Encrypted, Text.YesOrNo, Text.Assignment, Text.Assignments, CompiledText {

    /**
     * The string with the values inserted: a {@link String}, or an {@link Unknown} if some of them are not known.
     *
     * @throws TemplateException if a name is unknown, or if a value cannot be inserted into a string
     */
    CharSequence print(Variables variables);

    /** Like {@link #print}, as the text is shown. */
    default String render(Variables variables) {
        return print(variables).toString();
    }

    /**
     * The value of the string. If it is only one <code>{{ expression }}</code>, this is the value of the expression,
     * such as a list; otherwise it is the rendered string.
     *
     * @throws TemplateException as {@link #render} does
     */
    default @Nullable Object value(Variables variables) {
        return print(variables);
    }

    /** The problems with names that are not {@code known}, in the string and in the files that it includes. */
    default List<Problem> check(VariableNames known) {
        return List.of();
    }

    /** The variables that it uses: {@code os} for {@code os.family}. */
    default List<String> names() {
        return List.of();
    }

    /** A string without placeholders. */
    record Literal(String text) implements Text {
        @Override
        public String print(Variables variables) {
            return text;
        }
    }

    /** A secret that is written in the module itself. */
    record Encrypted(Secret secret) implements Text {
        @Override
        public String print(Variables variables) {
            return variables.reveal(secret);
        }
    }

    /** A condition, as {@code true} or {@code false}. */
    record YesOrNo(Expression condition) implements Text {
        @Override
        public CharSequence print(Variables variables) {
            Object truth = condition.truth(variables);
            return truth instanceof Unknown unknown ? unknown : truth.toString();
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return condition.check(known);
        }

        @Override
        public List<String> names() {
            return condition.names();
        }
    }

    /** An environment variable with its value: {@code NAME=value}. */
    record Assignment(String name, Text value) implements Text {
        @Override
        public CharSequence print(Variables variables) {
            return Unknown.join("=", List.of(name, value.print(variables)));
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return value.check(known);
        }

        @Override
        public List<String> names() {
            return value.names();
        }
    }

    /** {@code NAME=value}, or an expression for a mapping or a list of such variables. */
    record Assignments(Text text) implements Text {
        @Override
        public CharSequence print(Variables variables) {
            return text.print(variables);
        }

        @Override
        public @Nullable Object value(Variables variables) {
            @Nullable Object value = text.value(variables);
            if (!(value instanceof Map<?, ?> map)) {
                return value;
            }
            List<@Nullable Object> assignments = new ArrayList<>();
            map.forEach((name, one) -> assignments.add(
                    one instanceof Map || one instanceof Collection
                            ? one
                            : Unknown.join(
                                    "=",
                                    List.of(
                                            String.valueOf(name),
                                            one instanceof Unknown unknown ? unknown : Python.plain(one)))));
            return assignments;
        }

        @Override
        public List<Problem> check(VariableNames known) {
            return text.check(known);
        }

        @Override
        public List<String> names() {
            return text.names();
        }
    }
}
