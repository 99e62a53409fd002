package dev.suil.internal.template.syntax;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A part of the syntax tree of a template. */
public sealed interface SyntaxNode permits Statement, Term {

    int line();

    /** The nodes directly below this one, in the order in which they are evaluated. */
    List<? extends SyntaxNode> children();

    /** Passes this node and all nodes below it to {@code action}. */
    default void forEach(Consumer<SyntaxNode> action) {
        action.accept(this);
        for (SyntaxNode child : children()) {
            child.forEach(action);
        }
    }

    /** Whether this node, or a node below it, is a term that is {@code wanted}. */
    default boolean has(Predicate<Term> wanted) {
        return (this instanceof Term term && wanted.test(term))
                || children().stream().anyMatch(child -> child.has(wanted));
    }
}
