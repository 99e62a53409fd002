package dev.suil.internal.template;

import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.IfNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.utils.Pair;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** <code>{% if %}</code>. From the first {@link Unknown} condition on, it renders each branch that a host could take. */
final class Branches extends IfNode {
    Branches(int line, List<Pair<Expression<?>, BodyNode>> branches, @Nullable BodyNode otherwise) {
        super(line, branches, otherwise);
    }

    @Override
    public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) throws IOException {
        PrintedFacts printed = Rendering.printedFacts();
        if (printed != null) {
            getConditionsWithBodies().forEach(branch -> printed.guarded(branch.getLeft(), branch.getRight()));
        }
        if (Rendering.guards() == null) {
            super.render(self, writer, context);
        } else {
            from(0, self, writer, context);
        }
    }

    private void from(int first, PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context)
            throws IOException {
        List<Pair<Expression<?>, BodyNode>> branches = getConditionsWithBodies();
        for (int i = first; i < branches.size(); i++) {
            Object condition = branches.get(i).getLeft().evaluate(self, context);
            BodyNode body = branches.get(i).getRight();
            Guards guards = Rendering.guardsFor(condition);
            if (guards != null) {
                int next = i + 1;
                String guard = Unknown.operand(condition);
                String text = guards.branch("if " + guard, guard, body::render, self, context);
                if (next < branches.size() || getElseBody() != null) {
                    text += guards.branch(
                            "else",
                            "not " + guard,
                            (same, rest, inner) -> from(next, same, rest, inner),
                            self,
                            context);
                }
                writer.write(Guards.end(text));
                return;
            } else if (Boolean.TRUE.equals(condition)) {
                body.render(self, writer, context);
                return;
            }
        }
        if (getElseBody() != null) {
            getElseBody().render(self, writer, context);
        }
    }
}
