package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtins;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.SetNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A tag that Pebble does not have.
 *
 * @param values the expressions that it evaluates
 * @param defines the variables that exist after it
 * @param body the nodes that it encloses; null for none
 * @param locals the variables that exist only in the body
 */
record Statement(
        List<Expression<?>> values,
        List<String> defines,
        @Nullable Node body,
        List<String> locals,
        int line,
        Action action)
        implements RenderableNode {

    /** What the tag does. */
    interface Action {
        void run(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) throws IOException;
    }

    /** {@code do} */
    static Statement evaluating(Expression<?> value, int line) {
        return new Statement(
                List.of(value),
                List.of(),
                null,
                List.of(),
                line,
                (self, writer, context) -> value.evaluate(self, context));
    }

    /** {@code set}. In Jinja, it never changes a variable outside of the loop or macro that it is in. */
    static Statement assignment(AssignedNames target, Expression<?> value, boolean jinja, int line) {
        return new Statement(List.of(value), target.names(), null, List.of(), line, (self, writer, context) -> {
            ScopeChain scopes = context.getScopeChain();
            target.assign(Rendering.assigning(target.names(), () -> value.evaluate(self, context)), (name, one) -> {
                Object now = Rendering.assigned(scopes, name, one);
                if (jinja) {
                    scopes.put(name, now);
                } else {
                    scopes.set(name, now);
                }
            });
        });
    }

    /** {@code set} with one name, in suil's own language. */
    static SetNode set(String name, Expression<?> value, int line) {
        return new SetNode(line, name, value) {
            @Override
            public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) {
                ScopeChain scopes = context.getScopeChain();
                scopes.set(
                        name,
                        Rendering.assigned(
                                scopes, name, Rendering.assigning(List.of(name), () -> value.evaluate(self, context))));
            }
        };
    }

    /** {@code set namespace.key} */
    static Statement inNamespace(Expression<?> namespace, String key, Expression<?> value, int line) {
        return new Statement(List.of(namespace, value), List.of(), null, List.of(), line, (self, writer, context) -> {
            if (!(namespace.evaluate(self, context) instanceof Builtins.Namespace keys)) {
                throw new IllegalArgumentException(Messages.text("Statement.notNamespace"));
            }
            keys.put(key, Rendering.assigned(() -> keys.get(key), value.evaluate(self, context)));
        });
    }

    /** {@code with} */
    static Statement scoped(Map<String, Expression<?>> values, BodyNode body, int line) {
        return new Statement(
                List.copyOf(values.values()),
                List.of(),
                body,
                List.copyOf(values.keySet()),
                line,
                (self, writer, context) -> {
                    Map<String, @Nullable Object> scope = new HashMap<>();
                    values.forEach((name, value) -> scope.put(name, value.evaluate(self, context)));
                    context.getScopeChain().pushScope(scope);
                    body.render(self, writer, context);
                    context.getScopeChain().popScope();
                });
    }

    @Override
    public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) throws IOException {
        try {
            action.run(self, writer, context);
        } catch (IllegalArgumentException e) {
            throw MistakeException.of(e, "", line, self.getName());
        }
    }

    @Override
    public void accept(NodeVisitor visitor) {
        if (body != null) {
            body.accept(visitor);
        }
    }
}
