package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import io.pebbletemplates.pebble.error.ParserException;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.lexer.TokenStream;
import io.pebbletemplates.pebble.node.ArgumentsNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.ExtendsNode;
import io.pebbletemplates.pebble.node.PrintNode;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.RootNode;
import io.pebbletemplates.pebble.node.TextNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.RenderableNodeExpression;
import io.pebbletemplates.pebble.parser.ExpressionParser;
import io.pebbletemplates.pebble.parser.Parser;
import io.pebbletemplates.pebble.parser.StoppingCondition;
import io.pebbletemplates.pebble.tokenParser.BlockTokenParser;
import io.pebbletemplates.pebble.tokenParser.ExtendsTokenParser;
import io.pebbletemplates.pebble.tokenParser.FromTokenParser;
import io.pebbletemplates.pebble.tokenParser.ImportTokenParser;
import io.pebbletemplates.pebble.tokenParser.MacroTokenParser;
import io.pebbletemplates.pebble.tokenParser.TokenParser;
import io.pebbletemplates.pebble.utils.Pair;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Parses the text and tags of one template. Pebble's parser has no hook for another grammar of expressions. */
final class TemplateParser implements Parser {

    private static final Map<String, TokenParser> OF_PEBBLE = Map.of(
            "block", new BlockTokenParser(),
            "extends", new ExtendsTokenParser(),
            "macro", new MacroTokenParser(),
            "import", new ImportTokenParser(),
            "from", new FromTokenParser());

    private final TokenStream tokens;
    private final boolean jinja;
    private final Pebble pebble;
    private final ExpressionReader reader;
    private final Operators operators;
    private final Deque<String> blocks = new ArrayDeque<>();

    TemplateParser(TokenStream tokens, boolean jinja, Pebble pebble) {
        this.tokens = tokens;
        this.jinja = jinja;
        this.pebble = pebble;
        this.reader = new ExpressionReader(this, tokens, jinja);
        this.operators = new Operators(jinja);
    }

    @Override
    public RootNode parse(TokenStream same) {
        BodyNode body = subparse();
        List<RenderableNode> nodes = body.getChildren();
        // After 'extends', Pebble skips all tags but its own.
        int parent = IntStream.range(0, nodes.size())
                .filter(i -> nodes.get(i) instanceof ExtendsNode)
                .findFirst()
                .orElse(nodes.size());
        for (int i = parent + 1; i < nodes.size(); i++) {
            if (nodes.get(i) instanceof Statement statement
                    && !statement.defines().isEmpty()) {
                nodes.add(parent++, nodes.remove(i));
            }
        }
        return new RootNode(body);
    }

    @Override
    public BodyNode subparse() {
        return subparse(token -> false);
    }

    @Override
    public BodyNode subparse(StoppingCondition end) {
        List<RenderableNode> nodes = new ArrayList<>();
        while (!tokens.isEOF()) {
            Token token = tokens.current();
            tokens.next();
            if (token.test(Token.Type.TEXT)) {
                nodes.add(new TextNode(token.getValue(), token.getLineNumber()));
            } else if (token.test(Token.Type.PRINT_START)) {
                int line = reader.line();
                nodes.add(print(reader.tuple(reader::parseExpression), line));
                tokens.expect(Token.Type.PRINT_END);
            } else if (end.evaluate(tokens.current())) {
                break;
            } else {
                nodes.add(tag(tokens.current()));
            }
        }
        return new BodyNode(reader.line(), nodes);
    }

    private PrintNode print(Expression<?> value, int line) {
        return new PrintNode(new Printed(value, jinja, line), line);
    }

    /** The nodes up to one of the tags {@code ends}, whose name is then the next token. The last one closes the block. */
    private BodyNode body(String... ends) {
        tokens.expect(Token.Type.EXECUTE_END);
        BodyNode body = subparse(token -> token.test(Token.Type.NAME, ends));
        if (tokens.isEOF()) {
            throw new ParserException(
                    null, "looking for the \"" + ends[ends.length - 1] + "\" tag", reader.line(), tokens.getFilename());
        }
        return body;
    }

    private BodyNode closedBy(String end) {
        BodyNode body = body(end);
        reader.expect(end);
        return body;
    }

    private RenderableNode tag(Token token) {
        String name = String.valueOf(token.getValue());
        int line = token.getLineNumber();
        TokenParser ofPebble = OF_PEBBLE.get(name);
        if (ofPebble != null && (!jinja || name.equals("extends"))) {
            return ofPebble.parse(token, this);
        }
        RenderableNode node = switch (reader.name()) {
            case "if" -> choice(line);
            case "for" -> loop(line);
            case "set" -> assignment(line);
            case "with" -> with(line);
            case "do" -> Statement.evaluating(reader.parseExpression(), line);
            case "filter" -> print(captured(true, "endfilter", line), line);
            case "include" -> include(line);
            case "macro" -> Macros.definition(reader.name(), reader.parseArguments(true), closedBy("endmacro"), line);
            case "call" -> call(line);
            case "block" -> block(line);
            case "import", "from" -> imports(name.equals("from"), line);
            default ->
                throw new ParserException(
                        null, Messages.text("TemplateParser.unknownTag", name), line, tokens.getFilename());
        };
        tokens.expect(Token.Type.EXECUTE_END);
        return node;
    }

    private RenderableNode choice(int line) {
        List<Pair<Expression<?>, BodyNode>> branches = new ArrayList<>();
        do {
            branches.add(
                    new Pair<>(operators.condition(reader.parseExpression()), body("elif", "elseif", "else", "endif")));
        } while (reader.take("elif") || reader.take("elseif"));
        BodyNode otherwise = reader.take("else") ? body("endif") : null;
        reader.expect("endif");
        return new Branches(line, branches, otherwise);
    }

    private RenderableNode loop(int line) {
        AssignedNames target = AssignedNames.read(reader);
        reader.expect("in");
        Expression<?> items = reader.tuple(reader::withoutIf);
        Expression<?> filter = reader.take("if") ? operators.condition(reader.parseExpression()) : null;
        BodyNode body = body("else", "endfor");
        BodyNode otherwise = reader.take("else") ? body("endfor") : null;
        reader.expect("endfor");
        return new Loop(target, items, filter, body, otherwise, jinja, line);
    }

    private RenderableNode assignment(int line) {
        AssignedNames target = AssignedNames.read(reader);
        String key = target.name() != null && reader.take(".") ? reader.name() : null;
        Expression<?> value =
                reader.take("=") ? reader.tuple(reader::parseExpression) : captured(reader.take("|"), "endset", line);
        if (target.name() != null && key != null) {
            return Statement.inNamespace(DataAttributes.variable(target.name(), jinja, line), key, value, line);
        }
        return target.name() != null && !jinja
                ? Statement.set(target.name(), value, line)
                : Statement.assignment(target, value, jinja, line);
    }

    /** The text of a block, after the filters in its tag. */
    private Expression<?> captured(boolean filtered, String end, int line) {
        List<Expression<?>> text = new ArrayList<>();
        Expression<?> value = new Term(
                Term.Kind.OTHER, "", text, line, (self, context) -> text.get(0).evaluate(self, context));
        for (boolean more = filtered; more; more = reader.take("|")) {
            value = reader.filter(value);
        }
        BodyNode body = closedBy(end);
        text.add(new RenderableNodeExpression(jinja ? Statement.scoped(Map.of(), body, line) : body, line));
        return value;
    }

    private RenderableNode with(int line) {
        Map<String, Expression<?>> values = new LinkedHashMap<>();
        for (boolean more = !tokens.current().test(Token.Type.EXECUTE_END); more; more = reader.take(",")) {
            String name = reader.parseNewVariableName();
            reader.expect("=");
            values.put(name, reader.parseExpression());
        }
        return Statement.scoped(values, closedBy("endwith"), line);
    }

    private RenderableNode block(int line) {
        String name = tokens.current().test(Token.Type.STRING)
                ? tokens.expect(Token.Type.STRING).getValue()
                : reader.name();
        boolean scoped = reader.take("scoped");
        pushBlockStack(name);
        BodyNode body = closedBy("endblock");
        popBlockStack();
        if (tokens.current().test(Token.Type.STRING, name) || reader.at(name)) {
            tokens.next();
        }
        return Blocks.of(name, body, scoped, line);
    }

    private RenderableNode call(int line) {
        if (!jinja) {
            throw new MistakeException(
                    Messages.text("TemplateParser.needsJinja", "call"),
                    Messages.text("Jinja.setKey"),
                    line,
                    tokens.getFilename());
        }
        ArgumentsNode parameters = reader.at("(") ? reader.parseArguments(true) : Calls.Given.NONE.node(line);
        String name = reader.name();
        Calls.Given given = reader.arguments();
        Map<String, Expression<?>> named = new LinkedHashMap<>(given.named());
        named.put(Macros.CALLER, Macros.macro(parameters, closedBy("endcall"), line));
        return print(
                new Calls(true, tokens.getFilename()).function(name, new Calls.Given(given.positional(), named), line),
                line);
    }

    private RenderableNode include(int line) {
        Expression<?> file = reader.parseExpression();
        boolean optional = reader.take("ignore");
        if (optional) {
            reader.expect("missing");
        }
        Term variables = null;
        if (reader.take("with") && !reader.take("context")) {
            if (!(reader.parseExpression() instanceof Term given)
                    || !given.name().equals("{")) {
                throw new MistakeException(Messages.text("IncludedFile.expectedMapping"), line, tokens.getFilename());
            }
            variables = given;
        }
        return new IncludedFile(file, variables, optional, pebble, line);
    }

    private RenderableNode imports(boolean some, int line) {
        Expression<?> file = reader.parseExpression();
        Map<String, String> names = new LinkedHashMap<>();
        reader.expect(some ? "import" : "as");
        do {
            String name = reader.name();
            names.put(some && reader.take("as") ? reader.name() : name, some ? name : "");
        } while (some && reader.take(","));
        boolean withContext = reader.take("with");
        if (withContext || reader.take("without")) {
            reader.expect("context");
        }
        return Macros.imports(file, names, withContext, pebble, line);
    }

    @Override
    public TokenStream getStream() {
        return tokens;
    }

    @Override
    public ExpressionParser getExpressionParser() {
        return reader;
    }

    @Override
    public @Nullable String peekBlockStack() {
        return blocks.peek();
    }

    @Override
    public String popBlockStack() {
        return blocks.pop();
    }

    @Override
    public void pushBlockStack(String name) {
        blocks.push(name);
    }
}
