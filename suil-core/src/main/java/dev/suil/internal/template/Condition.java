package dev.suil.internal.template;

import dev.suil.internal.support.data.Truth;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;

/** Evaluates a condition with the rules of {@link Truth}. A missing value counts as empty. */
final class Condition {

    private Condition() {}

    static @Nullable Object value(Expression<?> operand, PebbleTemplateImpl self, EvaluationContextImpl context) {
        return operand.evaluate(
                self, context.isStrictVariables() ? context(self, context, false, context.getScopeChain()) : context);
    }

    /**
     * A context that shares the imports and the size limit of {@code outer}.
     *
     * @param strict whether a path without a value is an error
     */
    static EvaluationContextImpl context(
            PebbleTemplateImpl self, EvaluationContextImpl outer, boolean strict, ScopeChain scopes) {
        return new EvaluationContextImpl(
                self,
                strict,
                outer.getLocale(),
                outer.getMaxRenderedSize(),
                outer.getExtensionRegistry(),
                outer.getTagCache(),
                outer.getExecutorService(),
                outer.getImportedTemplates(),
                new HashMap<>(),
                scopes,
                outer.getHierarchy(),
                outer.getEvaluationOptions()) {
            @Override
            public PebbleTemplateImpl getNamedImportedTemplate(String alias) {
                return outer.getNamedImportedTemplate(alias);
            }

            @Override
            public int addAndGet(int delta) {
                return outer.addAndGet(delta);
            }
        };
    }
}
