package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.io.IOException;
import java.io.Writer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * <code>{% include 'part' with {'name': value} %}</code>. Tracks the nesting depth, so that circular includes fail with
 * an error.
 *
 * @param variables more variables for the file; null for none
 * @param optional whether the file may be missing
 */
record IncludedFile(Expression<?> file, @Nullable Term variables, boolean optional, Pebble pebble, int line)
        implements RenderableNode {

    private static final int DEEPEST = 50;

    /** A name that no template can use. */
    private static final String DEPTH = "depth of includes";

    @Override
    public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) throws IOException {
        RenderLimit.count(context, Messages.text("IncludedFile.template"), line, self.getName());
        ScopeChain scopes = context.getScopeChain();
        int depth = scopes.get(DEPTH) instanceof Integer outer ? outer + 1 : 1;
        if (depth > DEEPEST) {
            throw new MistakeException(Messages.text("IncludedFile.tooDeep", DEEPEST), line, self.getName());
        }
        Map<Object, Object> given = new HashMap<>();
        if (variables != null && variables.evaluate(self, context) instanceof Map<?, ?> more) {
            given.putAll(more);
        }
        given.put(DEPTH, depth);
        Object wanted = file.evaluate(self, context);
        Guards guards = Rendering.guards();
        if (guards != null && guards.holdsUnknown(wanted)) {
            String text = Unknown.of("include " + Unknown.written(wanted));
            Rendering.opens(text);
            writer.write(text);
            return;
        }
        List<String> names = (wanted instanceof List<?> some ? some : Collections.singletonList(wanted))
                .stream()
                        .map(name -> pebble.near(self.getName(), Printed.text(name)))
                        .toList();
        Optional<String> found = names.stream().filter(pebble::has).findFirst();
        if (found.isPresent() || !optional) {
            self.includeTemplate(writer, context, found.orElse(String.join(", ", names)), given);
        }
    }

    @Override
    public void accept(NodeVisitor visitor) {
        visitor.visit(this);
    }
}
