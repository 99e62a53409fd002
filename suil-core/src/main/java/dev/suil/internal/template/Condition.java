package dev.suil.internal.template;

import dev.suil.internal.data.Truth;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.node.expression.BinaryExpression;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.UnaryExpression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.util.HashMap;

/** An expression used as a condition, with the rules of {@link Truth}. A missing value counts as empty. */
record Condition(Expression<?> operand) implements Expression<Boolean> {

    static boolean isTrue(Expression<?> operand, PebbleTemplateImpl self, EvaluationContextImpl context) {
        return Truth.ofObject(
                operand.evaluate(self, context.isStrictVariables() ? new Lenient(self, context) : context));
    }

    @Override
    public Boolean evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
        return isTrue(operand, self, context);
    }

    @Override
    public int getLineNumber() {
        return operand.getLineNumber();
    }

    @Override
    public void accept(NodeVisitor visitor) {
        operand.accept(visitor);
    }

    /** A context wrapper in which a path without a value is not an error. */
    private static final class Lenient extends EvaluationContextImpl {
        private final EvaluationContextImpl strict;

        Lenient(PebbleTemplateImpl self, EvaluationContextImpl strict) {
            super(
                    self,
                    false,
                    strict.getLocale(),
                    strict.getMaxRenderedSize(),
                    strict.getExtensionRegistry(),
                    strict.getTagCache(),
                    strict.getExecutorService(),
                    strict.getImportedTemplates(),
                    new HashMap<>(),
                    strict.getScopeChain(),
                    strict.getHierarchy(),
                    strict.getEvaluationOptions());
            this.strict = strict;
        }

        @Override
        public PebbleTemplateImpl getNamedImportedTemplate(String alias) {
            return strict.getNamedImportedTemplate(alias);
        }

        @Override
        public int addAndGet(int delta) {
            return strict.addAndGet(delta);
        }
    }

    static final class And extends BinaryExpression<Boolean> {
        @Override
        public Boolean evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
            return isTrue(getLeftExpression(), self, context) && isTrue(getRightExpression(), self, context);
        }
    }

    static final class Or extends BinaryExpression<Boolean> {
        @Override
        public Boolean evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
            return isTrue(getLeftExpression(), self, context) || isTrue(getRightExpression(), self, context);
        }
    }

    /** Public with a public constructor, because Pebble creates it by reflection. */
    public static final class Not extends UnaryExpression {
        @Override
        public Boolean evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
            return !isTrue(getChildExpression(), self, context);
        }
    }

    /** The condition {@code a} in {@code a ? b : c}. {@link TemplateTokens} adds this operator before the {@code ?}. */
    static final class Choice extends BinaryExpression<Boolean> {
        @Override
        public Boolean evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
            return isTrue(getLeftExpression(), self, context);
        }
    }
}
