package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import io.pebbletemplates.pebble.extension.AbstractExtension;
import io.pebbletemplates.pebble.extension.AbstractNodeVisitor;
import io.pebbletemplates.pebble.extension.Extension;
import io.pebbletemplates.pebble.extension.ExtensionCustomizer;
import io.pebbletemplates.pebble.extension.NodeVisitorFactory;
import io.pebbletemplates.pebble.extension.escaper.EscaperExtension;
import io.pebbletemplates.pebble.node.AbstractRenderableNode;
import io.pebbletemplates.pebble.node.MacroNode;
import io.pebbletemplates.pebble.node.expression.ConcatenateExpression;
import io.pebbletemplates.pebble.operator.Associativity;
import io.pebbletemplates.pebble.operator.BinaryOperator;
import io.pebbletemplates.pebble.operator.BinaryOperatorImpl;
import io.pebbletemplates.pebble.operator.BinaryOperatorType;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.io.Writer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of suil's template language that replace or extend Pebble's. */
final class Language extends AbstractExtension {

    /** The operators that Pebble's lexer must know in addition to its own. {@link Operators} evaluates them. */
    @Override
    public List<BinaryOperator> getBinaryOperators() {
        return Stream.of("in", "not in", "//", "**")
                .<BinaryOperator>map(symbol -> new BinaryOperatorImpl(
                        symbol, 0, ConcatenateExpression::new, BinaryOperatorType.NORMAL, Associativity.LEFT))
                .toList();
    }

    @Override
    public List<NodeVisitorFactory> getNodeVisitors() {
        return List.of(template -> new Adapting((PebbleTemplateImpl) template));
    }

    /** Removes Pebble's escaping of HTML. */
    static final class Without extends ExtensionCustomizer {

        private final boolean escapes;

        Without(Extension extension) {
            super(extension);
            this.escapes = extension instanceof EscaperExtension;
        }

        @Override
        public @Nullable List<NodeVisitorFactory> getNodeVisitors() {
            return escapes ? null : super.getNodeVisitors();
        }
    }

    private static final class Adapting extends AbstractNodeVisitor {
        Adapting(PebbleTemplateImpl template) {
            super(template);
        }

        @Override
        public void visit(MacroNode node) {
            super.visit(node);
            node.getBody().getChildren().add(0, new Counted(Messages.text("Language.macro"), node.getLineNumber()));
        }
    }

    /** The start of something that can be repeated, such as the body of a macro. */
    private static final class Counted extends AbstractRenderableNode {
        private final String what;

        Counted(String what, int line) {
            super(line);
            this.what = what;
        }

        @Override
        public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) {
            RenderLimit.count(context, what, getLineNumber(), self.getName());
        }

        @Override
        public void accept(io.pebbletemplates.pebble.extension.NodeVisitor visitor) {
            visitor.visit(this);
        }
    }
}
