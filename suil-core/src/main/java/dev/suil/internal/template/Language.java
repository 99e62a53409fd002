package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.attributes.AttributeResolver;
import io.pebbletemplates.pebble.extension.AbstractExtension;
import io.pebbletemplates.pebble.extension.AbstractNodeVisitor;
import io.pebbletemplates.pebble.extension.Extension;
import io.pebbletemplates.pebble.extension.ExtensionCustomizer;
import io.pebbletemplates.pebble.extension.Filter;
import io.pebbletemplates.pebble.extension.Function;
import io.pebbletemplates.pebble.extension.NodeVisitorFactory;
import io.pebbletemplates.pebble.extension.Test;
import io.pebbletemplates.pebble.extension.escaper.EscaperExtension;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.node.AbstractRenderableNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.ForNode;
import io.pebbletemplates.pebble.node.IfNode;
import io.pebbletemplates.pebble.node.MacroNode;
import io.pebbletemplates.pebble.node.PrintNode;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.operator.Associativity;
import io.pebbletemplates.pebble.operator.BinaryOperator;
import io.pebbletemplates.pebble.operator.BinaryOperatorImpl;
import io.pebbletemplates.pebble.operator.BinaryOperatorType;
import io.pebbletemplates.pebble.operator.UnaryOperator;
import io.pebbletemplates.pebble.operator.UnaryOperatorImpl;
import io.pebbletemplates.pebble.parser.Parser;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.tokenParser.IfTokenParser;
import io.pebbletemplates.pebble.tokenParser.TokenParser;
import io.pebbletemplates.pebble.utils.Pair;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parts of suil's template language that replace or extend Pebble's. */
final class Language extends AbstractExtension {

    @Override
    public List<TokenParser> getTokenParsers() {
        return List.of(new If(), new IncludedFile.Parsing());
    }

    @Override
    public List<BinaryOperator> getBinaryOperators() {
        List<BinaryOperator> operators = new ArrayList<>(ValueOperator.all());
        operators.add(new BinaryOperatorImpl(
                TemplateTokens.CHOICE, 1, Condition.Choice::new, BinaryOperatorType.NORMAL, Associativity.LEFT));
        operators.add(
                new BinaryOperatorImpl("or", 10, Condition.Or::new, BinaryOperatorType.NORMAL, Associativity.LEFT));
        operators.add(
                new BinaryOperatorImpl("and", 15, Condition.And::new, BinaryOperatorType.NORMAL, Associativity.LEFT));
        return operators;
    }

    /** {@code not a == b} means {@code not (a == b)}, as in Jinja and Python. */
    @Override
    public List<UnaryOperator> getUnaryOperators() {
        return List.of(new UnaryOperatorImpl("not", 18, Condition.Not.class));
    }

    @Override
    public Map<String, Filter> getFilters() {
        return Filters.all();
    }

    @Override
    public Map<String, Test> getTests() {
        return Tests.all();
    }

    @Override
    public Map<String, Function> getFunctions() {
        return Map.of("range", new Tests.Range(), TemplateTokens.MAPPING, new Tests.MappingOf());
    }

    @Override
    public List<AttributeResolver> getAttributeResolver() {
        return List.of(new DataAttributes());
    }

    @Override
    public List<NodeVisitorFactory> getNodeVisitors() {
        return List.of(template -> new Adapting((PebbleTemplateImpl) template));
    }

    /** Removes parts of Pebble that depend on other renderings, Java or the time, and those that suil replaces. */
    static final class Without extends ExtensionCustomizer {
        private static final Set<String> TAGS = Set.of("cache", "parallel", "flush", "embed", "autoescape");

        private final boolean escapes;

        Without(Extension extension) {
            super(extension);
            this.escapes = extension instanceof EscaperExtension;
        }

        @Override
        public @Nullable List<NodeVisitorFactory> getNodeVisitors() {
            return escapes ? null : super.getNodeVisitors();
        }

        @Override
        public @Nullable List<TokenParser> getTokenParsers() {
            List<TokenParser> parsers = super.getTokenParsers();
            return parsers == null
                    ? null
                    : parsers.stream()
                            .filter(parser -> !TAGS.contains(parser.getTag()))
                            .toList();
        }

        @Override
        public @Nullable Map<String, Filter> getFilters() {
            return null;
        }

        @Override
        public @Nullable Map<String, Test> getTests() {
            return null;
        }

        @Override
        public @Nullable Map<String, Function> getFunctions() {
            return null;
        }

        @Override
        public @Nullable List<AttributeResolver> getAttributeResolver() {
            return null;
        }
    }

    /** Evaluates the conditions of {@code if} as a {@link Condition}. */
    private static final class If extends IfTokenParser {
        @Override
        public RenderableNode parse(Token token, Parser parser) {
            IfNode node = (IfNode) super.parse(token, parser);
            List<Pair<Expression<?>, BodyNode>> conditions = new ArrayList<>();
            for (Pair<Expression<?>, BodyNode> condition : node.getConditionsWithBodies()) {
                conditions.add(new Pair<>(new Condition(condition.getLeft()), condition.getRight()));
            }
            return new IfNode(node.getLineNumber(), conditions, node.getElseBody());
        }
    }

    private static final class Adapting extends AbstractNodeVisitor {
        Adapting(PebbleTemplateImpl template) {
            super(template);
        }

        @Override
        public void visit(PrintNode node) {
            node.setExpression(new Printed(node.getExpression(), node.getLineNumber()));
        }

        @Override
        public void visit(ForNode node) {
            super.visit(node);
            node.getBody().getChildren().add(0, new Counted(Messages.text("Language.loop"), node.getLineNumber()));
        }

        @Override
        public void visit(MacroNode node) {
            super.visit(node);
            node.getBody().getChildren().add(0, new Counted(Messages.text("Language.macro"), node.getLineNumber()));
        }
    }

    /** The start of something that can be repeated, such as the body of a loop. */
    private static final class Counted extends AbstractRenderableNode {
        private final String what;

        Counted(String what, int line) {
            super(line);
            this.what = what;
        }

        @Override
        public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) {
            Effort.count(context, what, getLineNumber(), self.getName());
        }

        @Override
        public void accept(io.pebbletemplates.pebble.extension.NodeVisitor visitor) {
            visitor.visit(this);
        }
    }
}
