package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.extension.escaper.SafeString;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The value between <code>{{</code> and <code>}}</code>, as a string. A list or a mapping is an error: Java's notation
 * would end up in a configuration file.
 */
record Printed(Expression<?> expression, int line) implements Expression<String> {

    @Override
    public String evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
        try {
            return text(expression.evaluate(self, context));
        } catch (IllegalArgumentException e) {
            throw new MistakeException(
                    String.valueOf(e.getMessage()), Messages.text("Printed.notPrintableHint"), line, self.getName());
        }
    }

    /** A value as it is printed; empty for null. */
    static String text(@Nullable Object value) {
        if (value == null) {
            return "";
        } else if (value instanceof BigDecimal number) {
            return number.toPlainString();
        } else if (value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof SafeString) {
            return value.toString();
        }
        throw new IllegalArgumentException(Messages.text("Printed.notPrintable", PlainValues.kind(value)));
    }

    @Override
    public int getLineNumber() {
        return line;
    }

    @Override
    public void accept(NodeVisitor visitor) {
        expression.accept(visitor);
    }
}
