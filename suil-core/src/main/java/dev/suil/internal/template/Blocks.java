package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import io.pebbletemplates.pebble.node.BlockNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Blocks with Jinja's scopes: what a block sets stays in it. */
final class Blocks {

    private Blocks() {}

    static BlockNode of(String name, BodyNode body, boolean scoped, int line) {
        BodyNode own = new BodyNode(line, List.of(Statement.scoped(Map.of(), body, line)));
        return scoped ? new Scoped(line, name, own) : new BlockNode(line, name, own);
    }

    private static final class Scoped extends BlockNode {
        Scoped(int line, String name, BodyNode body) {
            super(line, name, body);
        }
    }

    /** The blocks below {@code root} that can print something else than in Jinja. */
    static List<Differences.Difference> differences(Node root) {
        List<Differences.Difference> found = new ArrayList<>();
        visit(root, Set.of(), false, found);
        return found;
    }

    /** @param locals the variables of the loops and {@code with} tags around {@code node} */
    private static void visit(Node node, Set<String> locals, boolean inMacro, List<Differences.Difference> found) {
        Set<String> inside = new HashSet<>(locals);
        if (node instanceof BlockNode block && inMacro) {
            found.add(new Differences.Difference(block.getLineNumber(), "block", Messages.text("Blocks.inMacro")));
        } else if (node instanceof BlockNode block && !(block instanceof Scoped) && !locals.isEmpty()) {
            TemplateReads.of(block, List.of(), "block", true).uses().stream()
                    .filter(use -> locals.contains(use.name()))
                    .forEach(use -> found.add(new Differences.Difference(
                            use.line(), use.name(), Messages.text("Blocks.notScoped", use.name()))));
        } else if (node instanceof Loop loop) {
            inside.addAll(loop.target().names());
            inside.add("loop");
            Nodes.below(loop.body())
                    .forEach(one -> inside.addAll(one instanceof Statement set ? set.defines() : List.of()));
        } else if (node instanceof Statement statement) {
            inside.addAll(statement.locals());
        }
        boolean macro = inMacro
                || (Term.is(node, Term.Kind.OTHER) && ((Term) node).name().equals("macro"));
        Nodes.below(node).forEach(one -> visit(one, inside, macro, found));
    }
}
