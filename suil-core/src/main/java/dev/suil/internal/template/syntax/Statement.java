package dev.suil.internal.template.syntax;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A tag of a template, or the text between tags. */
public sealed interface Statement extends SyntaxNode {

    @Override
    default List<? extends SyntaxNode> children() {
        return List.of();
    }

    private static List<SyntaxNode> present(@Nullable SyntaxNode... nodes) {
        List<SyntaxNode> all = new ArrayList<>(nodes.length);
        for (SyntaxNode node : nodes) {
            if (node != null) {
                all.add(node);
            }
        }
        return all;
    }

    record Body(List<Statement> children, int line) implements Statement {}

    record Literal(String text, int line) implements Statement {}

    /** The place of a line break that a tag has swallowed, although its author may expect the line to end. */
    record LostBreak(int line) implements Statement {}

    /** <code>{{ value }}</code>. The tags {@code filter} and {@code call} print a value too. */
    record Print(Term value, int line) implements Statement {

        @Override
        public List<Term> children() {
            return List.of(value);
        }
    }

    /** {@code if} with its {@code elif} and {@code else}. */
    record Choice(List<Branch> branches, @Nullable Body otherwise, int line) implements Statement {

        @Override
        public List<SyntaxNode> children() {
            List<SyntaxNode> all = new ArrayList<>();
            branches.forEach(branch -> Collections.addAll(all, branch.condition(), branch.body()));
            all.addAll(present(otherwise));
            return all;
        }
    }

    record Branch(Term condition, Body body) {}

    /** <code>{% for target in items if filter %}body{% else %}otherwise{% endfor %}</code> */
    record For(
            AssignedNames target,
            Term items,
            @Nullable Term filter,
            Body body,
            @Nullable Body otherwise,
            int line) implements Statement {

        @Override
        public List<SyntaxNode> children() {
            return present(items, filter, body, otherwise);
        }
    }

    /** {@code set}, and the definition of a macro. */
    record Assign(AssignedNames target, Term value, int line) implements Statement {

        @Override
        public List<Term> children() {
            return List.of(value);
        }
    }

    /** {@code set namespace.key = value} */
    record AssignKey(Term namespace, String key, Term value, int line) implements Statement {

        @Override
        public List<Term> children() {
            return List.of(namespace, value);
        }
    }

    record With(Map<String, Term> values, Body body, int line) implements Statement {

        @Override
        public List<SyntaxNode> children() {
            List<SyntaxNode> all = new ArrayList<>(values.values());
            all.add(body);
            return all;
        }
    }

    record Do(Term value, int line) implements Statement {

        @Override
        public List<Term> children() {
            return List.of(value);
        }
    }

    /**
     * @param variables a mapping with more variables for the file; null for none
     * @param optional whether the file may be missing
     */
    record Include(Term file, @Nullable Term variables, boolean optional, int line) implements Statement {

        @Override
        public List<SyntaxNode> children() {
            return present(file, variables);
        }
    }

    /**
     * {@code import} and {@code from}.
     *
     * @param names for each new variable, its name in the file; empty for the whole file
     */
    record Import(Term file, Map<String, String> names, boolean withContext, int line) implements Statement {

        @Override
        public List<Term> children() {
            return List.of(file);
        }
    }

    record Extends(Term file, int line) implements Statement {

        @Override
        public List<Term> children() {
            return List.of(file);
        }
    }

    record Block(String name, Body body, int line) implements Statement {

        @Override
        public List<Body> children() {
            return List.of(body);
        }
    }
}
