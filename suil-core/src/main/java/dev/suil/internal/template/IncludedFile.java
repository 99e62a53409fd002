package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.lexer.TokenStream;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.MapExpression;
import io.pebbletemplates.pebble.parser.Parser;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import io.pebbletemplates.pebble.tokenParser.TokenParser;
import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * <code>{% include 'part' with {'name': value} %}</code>. Tracks the nesting depth, so that circular includes fail with
 * an error.
 *
 * @param variables more variables for the file; null for none
 */
record IncludedFile(Expression<?> file, @Nullable MapExpression variables, int line) implements RenderableNode {

    private static final int DEEPEST = 50;

    /** A name that no template can use. */
    private static final String DEPTH = "depth of includes";

    @Override
    public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) throws IOException {
        Effort.count(context, Messages.text("IncludedFile.template"), line, self.getName());
        ScopeChain scopes = context.getScopeChain();
        int depth = scopes.get(DEPTH) instanceof Integer outer ? outer + 1 : 1;
        if (depth > DEEPEST) {
            throw new MistakeException(Messages.text("IncludedFile.tooDeep", DEEPEST), line, self.getName());
        }
        Map<Object, Object> given = new HashMap<>(variables == null ? Map.of() : variables.evaluate(self, context));
        given.put(DEPTH, depth);
        self.includeTemplate(writer, context, Printed.text(file.evaluate(self, context)), given);
    }

    @Override
    public void accept(NodeVisitor visitor) {
        visitor.visit(this);
    }

    static final class Parsing implements TokenParser {
        @Override
        public String getTag() {
            return "include";
        }

        @Override
        public RenderableNode parse(Token token, Parser parser) {
            TokenStream stream = parser.getStream();
            stream.next();
            Expression<?> file = parser.getExpressionParser().parseExpression();
            MapExpression variables = null;
            if (stream.current().test(Token.Type.NAME, "with")) {
                stream.next();
                Expression<?> given = parser.getExpressionParser().parseExpression();
                if (!(given instanceof MapExpression map)) {
                    throw new MistakeException(
                            Messages.text("IncludedFile.expectedMapping"), token.getLineNumber(), stream.getFilename());
                }
                variables = map;
            }
            stream.expect(Token.Type.EXECUTE_END);
            return new IncludedFile(file, variables, token.getLineNumber());
        }
    }
}
