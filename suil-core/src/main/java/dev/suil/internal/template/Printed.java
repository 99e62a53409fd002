package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.extension.escaper.SafeString;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The value between <code>{{</code> and <code>}}</code>, as a string. Only Jinja prints a list or a mapping, in
 * Python's notation. Otherwise that is an error, because few configuration files can use it.
 */
record Printed(Expression<?> expression, boolean jinja, int line) implements Expression<String> {

    @Override
    public String evaluate(PebbleTemplateImpl self, EvaluationContextImpl context) {
        try {
            Object value = expression.evaluate(self, context);
            Rendering.prints(value);
            Guards guards = value instanceof Map || value instanceof Collection ? Rendering.guards() : null;
            if (jinja && guards != null && guards.holdsUnknown(value)) {
                return String.valueOf(guards.current(Unknown.of(Unknown.written(value))));
            }
            return jinja && value != null ? Python.str(value) : text(value);
        } catch (IllegalArgumentException e) {
            throw new MistakeException(
                    String.valueOf(e.getMessage()), Messages.text("Printed.notPrintableHint"), line, self.getName());
        }
    }

    /** A value as it is printed; empty for null. */
    static String text(@Nullable Object value) {
        if (value == null) {
            return "";
        } else if (value instanceof String text) {
            return text;
        } else if (value instanceof Undefined || value instanceof Map.Entry) {
            return text(DataAttributes.plain(Undefined.used(value)));
        } else if (value instanceof Double number) {
            return Numbers.text(number);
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
