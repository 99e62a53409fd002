package dev.suil.internal.template;

import dev.suil.internal.template.python.TimeLimit;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.PebbleEngine;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.PrintNode;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.RootNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A template that is ready to be rendered, with the names that it uses. */
final class Compiled extends PebbleTemplateImpl {

    private final PebbleEngine engine;
    private final RootNode root;
    private final TemplateReads.Found names;
    private final int newlines;

    /**
     * @param newlines for Jinja, the number of newlines at the end of the source, which Ansible keeps; negative for
     *     suil's own language
     */
    Compiled(PebbleEngine engine, RootNode root, String name, TemplateReads.Found names, int newlines) {
        super(engine, root, name);
        this.engine = engine;
        this.root = root;
        this.names = names;
        this.newlines = newlines;
    }

    static int finalNewlines(CharSequence text) {
        int count = 0;
        while (count < text.length() && text.charAt(text.length() - count - 1) == '\n') {
            count++;
        }
        return count;
    }

    boolean isJinja() {
        return newlines >= 0;
    }

    Node body() {
        return root.getBody();
    }

    /** A copy of the variables, because the template may change them. */
    private Map<String, @Nullable Object> scope(Map<String, @Nullable Object> variables) {
        Map<String, @Nullable Object> scope = new HashMap<>(variables);
        if (names.changes()) {
            scope.replaceAll((name, value) -> KnownKeys.changeable(value));
        }
        scope.put(DataAttributes.GIVEN, new SharedName.Given(names.changes() ? new HashMap<>(scope) : variables));
        return scope;
    }

    TemplateReads.Found names() {
        return names;
    }

    /** The expression, if the template is only one <code>{{ expression }}</code>; otherwise null. */
    @Nullable
    Expression<?> expression() {
        List<RenderableNode> nodes = root.getBody().getChildren();
        return nodes.size() == 1
                        && newlines <= 0
                        && nodes.get(0) instanceof PrintNode only
                        && only.getExpression() instanceof Printed printed
                ? printed.expression()
                : null;
    }

    String render(Map<String, @Nullable Object> variables) {
        StringWriter writer = new StringWriter();
        try {
            evaluate(writer, scope(variables), Locale.ROOT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (newlines > 0) {
            writer.write("\n".repeat(Math.max(0, newlines - finalNewlines(writer.getBuffer()))));
        }
        return writer.toString();
    }

    @Nullable
    Object evaluate(Expression<?> expression, Map<String, @Nullable Object> variables) {
        ScopeChain scopes = new ScopeChain();
        scopes.pushScope(scope(variables));
        Object value = expression.evaluate(
                this,
                new EvaluationContextImpl(
                        this,
                        engine.isStrictVariables(),
                        Locale.ROOT,
                        engine.getMaxRenderedSize(),
                        engine.getExtensionRegistry(),
                        engine.getTagCache(),
                        engine.getExecutorService(),
                        new ArrayList<>(),
                        new HashMap<>(),
                        scopes,
                        null,
                        engine.getEvaluationOptions()));
        try {
            return defined(value);
        } catch (IllegalArgumentException e) {
            throw MistakeException.of(e, "", expression.getLineNumber(), getName());
        }
    }

    /** A value for use outside of templates, in which nothing is undefined. */
    private static @Nullable Object defined(@Nullable Object value) {
        if (!hasUndefined(value)) {
            return value;
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>(map);
            copy.replaceAll((key, item) -> defined(item));
            return copy;
        }
        return value instanceof Collection<?> list
                ? list.stream().map(Compiled::defined).toList()
                : Undefined.used(value);
    }

    private static boolean hasUndefined(@Nullable Object value) {
        if (value instanceof Map || value instanceof Collection) {
            TimeLimit.check();
        }
        Collection<?> items =
                value instanceof Map<?, ?> map ? map.values() : value instanceof Collection<?> list ? list : List.of();
        for (Object item : items) {
            if (hasUndefined(item)) {
                return true;
            }
        }
        return value instanceof Undefined;
    }
}
