package dev.suil.internal.template;

import io.pebbletemplates.pebble.node.BlockNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.ExtendsNode;
import io.pebbletemplates.pebble.node.IfNode;
import io.pebbletemplates.pebble.node.ImportNode;
import io.pebbletemplates.pebble.node.MacroNode;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.PrintNode;
import io.pebbletemplates.pebble.node.SetNode;
import io.pebbletemplates.pebble.node.expression.RenderableNodeExpression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Walks the syntax tree of a template. */
final class Nodes {

    private Nodes() {}

    /** The nodes directly below {@code node}, in the order in which they are evaluated. */
    static List<Node> below(Node node) {
        List<@Nullable Node> all = new ArrayList<>();
        if (node instanceof Term term) {
            all.addAll(term.parts());
        } else if (node instanceof BodyNode body) {
            all.addAll(body.getChildren());
        } else if (node instanceof PrintNode print) {
            all.add(print.getExpression());
        } else if (node instanceof Printed printed) {
            all.add(printed.expression());
        } else if (node instanceof IfNode choice) {
            choice.getConditionsWithBodies()
                    .forEach(branch -> Collections.addAll(all, branch.getLeft(), branch.getRight()));
            all.add(choice.getElseBody());
        } else if (node instanceof Loop loop) {
            Collections.addAll(all, loop.items(), loop.filter(), loop.body(), loop.otherwise());
        } else if (node instanceof Statement statement) {
            all.addAll(statement.values());
            all.add(statement.body());
        } else if (node instanceof SetNode set) {
            all.add(set.getValue());
        } else if (node instanceof MacroNode macro) {
            all.add(macro.getBody());
        } else if (node instanceof IncludedFile include) {
            Collections.addAll(all, include.file(), include.variables());
        } else if (node instanceof BlockNode block) {
            all.add(block.getBody());
        } else if (node instanceof ImportNode imported) {
            all.add(imported.getImportExpression());
        } else if (node instanceof ExtendsNode parent) {
            all.add(parent.getParentExpression());
        } else if (node instanceof RenderableNodeExpression text) {
            all.add(text.getNode());
        }
        List<Node> nodes = new ArrayList<>(all.size());
        for (Node one : all) {
            if (one != null) {
                nodes.add(one);
            }
        }
        return nodes;
    }

    /** Whether {@code node}, or a node below it, is a term that is {@code wanted}. */
    static boolean any(Node node, Predicate<Term> wanted) {
        return (node instanceof Term term && wanted.test(term))
                || below(node).stream().anyMatch(one -> any(one, wanted));
    }

    /** The parts of a path; empty if {@code node} is not one. */
    static List<String> keys(Node node) {
        if (!(node instanceof Term term) || (term.kind() != Term.Kind.VARIABLE && term.kind() != Term.Kind.ATTRIBUTE)) {
            return List.of();
        }
        return term.kind() == Term.Kind.VARIABLE
                ? List.of(term.name())
                : longer(
                        keys(term.parts().get(0)),
                        List.of(Objects.requireNonNullElse(
                                Term.text(term.parts().get(1)), PathUse.ANY)));
    }

    /** An empty path stands for an unknown value, and stays empty. */
    static List<String> longer(List<String> path, List<String> more) {
        if (path.isEmpty() || more.isEmpty()) {
            return path;
        }
        List<String> both = new ArrayList<>(path);
        both.addAll(more);
        return both;
    }
}
