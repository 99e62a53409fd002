package dev.suil.internal.template;

import dev.suil.internal.template.python.Methods;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Tuple;
import io.pebbletemplates.pebble.error.ParserException;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.lexer.TokenStream;
import io.pebbletemplates.pebble.node.ArgumentsNode;
import io.pebbletemplates.pebble.node.NamedArgumentNode;
import io.pebbletemplates.pebble.node.expression.BlockFunctionExpression;
import io.pebbletemplates.pebble.node.expression.ConcatenateExpression;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.ParentFunctionExpression;
import io.pebbletemplates.pebble.parser.ExpressionParser;
import io.pebbletemplates.pebble.parser.Parser;
import io.pebbletemplates.pebble.parser.ParserOptions;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Parses expressions. It replaces Pebble's grammar, which lacks many of Jinja's forms. */
final class ExpressionReader extends ExpressionParser {

    private static final Set<String> CONSTANTS = Set.of("true", "false", "null", "none");
    /** The words that can follow an expression. */
    private static final Set<String> KEYWORDS = Set.of("if", "else", "and", "or", "is", "not", "in", "recursive");

    private final Parser parser;
    private final TokenStream tokens;
    private final boolean jinja;
    private final Operators operators;
    private final Calls calls;

    ExpressionReader(Parser parser, TokenStream tokens, boolean jinja) {
        super(parser, Map.of(), Map.of(), new ParserOptions());
        this.parser = parser;
        this.tokens = tokens;
        this.jinja = jinja;
        this.operators = new Operators(jinja);
        this.calls = new Calls(jinja, tokens.getFilename());
    }

    /** Whether the next token is this word or sign. */
    boolean at(String text) {
        return text.equals(symbol(tokens.current()));
    }

    /** Takes the next token if it is this word or sign. */
    boolean take(String text) {
        boolean found = at(text);
        if (found) {
            tokens.next();
        }
        return found;
    }

    void expect(String text) {
        if (!take(text)) {
            throw unexpected();
        }
    }

    private static String symbol(Token token) {
        return switch (token.getType()) {
            case NAME, OPERATOR, PUNCTUATION -> token.getValue();
            default -> "";
        };
    }

    int line() {
        return tokens.current().getLineNumber();
    }

    /** The error for the next token. */
    RuntimeException unexpected() {
        String text = tokens.isEOF() ? "\0" : String.valueOf(tokens.current().getValue());
        return new ParserException(null, "Unexpected character [" + text + "]", line(), tokens.getFilename());
    }

    /** A name. Pebble's lexer takes some words for operators. */
    String name() {
        String name = symbol(tokens.current());
        if (name.isEmpty() || !(Character.isLetter(name.codePointAt(0)) || name.charAt(0) == '_')) {
            throw unexpected();
        }
        tokens.next();
        return name;
    }

    @Override
    public String parseNewVariableName() {
        if (CONSTANTS.contains(symbol(tokens.current()))) {
            throw unexpected();
        }
        return name();
    }

    @Override
    public Expression<?> parseExpression() {
        Expression<?> value = withoutIf();
        for (int line = line(); take("if"); line = line()) {
            value = operators.choice(withoutIf(), value, take("else") ? parseExpression() : null, line);
        }
        return value;
    }

    /** An expression that ends before an {@code if}. */
    Expression<?> withoutIf() {
        Expression<?> value = binary(0);
        int line = line();
        if (!take("?")) {
            return value;
        }
        Expression<?> then = parseExpression();
        expect(":");
        return operators.choice(value, then, withoutIf(), line);
    }

    /** An expression, or several with commas between them, which make a tuple. */
    Expression<?> tuple(Supplier<Expression<?>> item) {
        List<Expression<?>> items = new ArrayList<>(List.of(item.get()));
        if (!at(",")) {
            return items.get(0);
        }
        while (take(",")
                && !at(")")
                && !tokens.current().test(Token.Type.EXECUTE_END)
                && !tokens.current().test(Token.Type.PRINT_END)) {
            items.add(item.get());
        }
        return new Term(
                Term.Kind.OTHER, "", items, line(), (self, context) -> new Tuple(Term.values(items, self, context)));
    }

    private Expression<?> binary(int least) {
        int start = line();
        Expression<?> left;
        if (take("not")) {
            left = operators.not(binary(Operators.NOT));
        } else if (at("-") || at("+")) {
            String sign = symbol(tokens.current());
            tokens.next();
            left = operators.sign(sign, binary(Operators.SIGN), start);
        } else {
            left = postfix(primary());
        }
        Term comparison = null;
        for (String symbol = operator(); operators.precedence(symbol) >= least; symbol = operator()) {
            int line = line();
            if (!take(symbol)) { // two words
                tokens.next();
                tokens.next();
            }
            Term last = comparison;
            comparison = null;
            if (symbol.equals("|")) {
                left = filter(left);
            } else if (symbol.startsWith("is")) {
                left = symbol.equals("is") ? test(left) : Operators.negated(test(left));
            } else {
                boolean chain = last != null && operators.continues(last.name(), symbol);
                Expression<?> first = last != null && chain ? last.parts().get(1) : left;
                Term term = operators.binary(symbol, first, binary(operators.precedence(symbol) + 1), line);
                comparison = term.kind() == Term.Kind.COMPARISON ? term : null;
                left = chain ? operators.binary("and", left, term, line) : term;
            }
        }
        return left;
    }

    private String operator() {
        String first = symbol(tokens.current());
        String both = first.equals("is") || first.equals("not") ? first + " " + symbol(tokens.peek()) : "";
        return both.equals("is not") || both.equals("not in") ? both : first;
    }

    /** A filter with its arguments, after the {@code |}. */
    Expression<?> filter(Expression<?> input) {
        int line = line();
        return calls.applied(Term.Kind.FILTER, dottedName(), input, at("(") ? arguments() : Calls.Given.NONE, line);
    }

    private Expression<?> test(Expression<?> input) {
        int line = line();
        String name = dottedName();
        Calls.Given given = Calls.Given.NONE;
        if (at("(")) {
            given = arguments();
        } else if (Calls.takesArgument(name) && !KEYWORDS.contains(symbol(tokens.current()))) {
            given = new Calls.Given(List.of(postfix(primary())), Map.of());
        }
        if (jinja && given.positional().isEmpty() && at("is")) {
            throw unexpected();
        }
        return calls.applied(Term.Kind.TEST, name, input, given, line);
    }

    private String dottedName() {
        StringBuilder name = new StringBuilder(name());
        while (take(".")) {
            name.append('.').append(name());
        }
        return name.toString();
    }

    private Expression<?> primary() {
        Token token = tokens.current();
        int line = token.getLineNumber();
        if (take("(")) {
            Expression<?> inner = at(")") ? Term.literal(new Tuple(List.of()), line) : tuple(this::parseExpression);
            expect(")");
            return new Term(Term.Kind.BRACKETS, "", List.of(inner), line, inner::evaluate);
        } else if (take("[")) {
            List<Expression<?>> items = new ArrayList<>();
            separated("]", () -> items.add(parseExpression()));
            return new Term(Term.Kind.OTHER, "", items, line, (self, context) -> Term.values(items, self, context));
        } else if (take("{")) {
            return mapping(line);
        }
        return switch (token.getType()) {
            case NAME -> word(name(), line);
            case STRING, STRING_INTERPOLATION_START -> string(line);
            case LONG, NUMBER -> {
                tokens.next();
                yield Term.literal(Literals.number(token, jinja), line);
            }
            default -> throw unexpected();
        };
    }

    private void separated(String close, Runnable item) {
        while (!take(close)) {
            item.run();
            if (!at(close)) {
                expect(",");
            }
        }
    }

    private Term mapping(int line) {
        List<Expression<?>> parts = new ArrayList<>();
        separated("}", () -> {
            parts.add(parseExpression());
            expect(":");
            parts.add(parseExpression());
        });
        return Literals.mapping(parts, line);
    }

    private Expression<?> word(String name, int line) {
        return switch (name) {
            case "true", "True", "TRUE" -> Term.literal(true, line);
            case "false", "False", "FALSE" -> Term.literal(false, line);
            case "none", "None", "NONE", "null", "NULL" -> Term.literal(null, line);
            default -> at("(") ? function(name, arguments(), line) : SharedName.variable(name, jinja, line);
        };
    }

    private Expression<?> function(String name, Calls.Given given, int line) {
        return switch (name) {
            case "parent", "super" -> new ParentFunctionExpression(parser.peekBlockStack(), line);
            case "block" -> new BlockFunctionExpression(given.node(line), line);
            default -> calls.function(name, given, line);
        };
    }

    /** Strings that follow each other, and Pebble's <code>"#{expression}"</code>. */
    private Expression<?> string(int line) {
        Expression<?> all = null;
        while (true) {
            Token token = tokens.current();
            Expression<?> part;
            if (token.test(Token.Type.STRING)) {
                tokens.next();
                part = Term.literal(jinja ? token.getValue() : Literals.unescaped(token.getValue()), line);
            } else if (token.test(Token.Type.STRING_INTERPOLATION_START)) {
                tokens.next();
                Expression<?> inner = parseExpression();
                part = new Term(Term.Kind.OTHER, "#{", List.of(inner), line, inner::evaluate);
                tokens.expect(Token.Type.STRING_INTERPOLATION_END);
            } else {
                return Objects.requireNonNull(all);
            }
            all = all == null
                    ? part
                    : new Term(
                            Term.Kind.OTHER,
                            Term.JOINED,
                            List.of(all, part),
                            line,
                            new ConcatenateExpression(all, part)::evaluate);
        }
    }

    private Expression<?> postfix(Expression<?> start) {
        Expression<?> value = start;
        while (true) {
            int line = line();
            if (take("[")) {
                value = subscript(value, line);
            } else if (!take(".")) {
                return value;
            } else if (tokens.current().test(Token.Type.NUMBER)) {
                for (String position :
                        tokens.expect(Token.Type.NUMBER).getValue().split("\\.", -1)) {
                    value = DataAttributes.attribute(
                            value, Term.literal(Numbers.of(new BigInteger(position)), line), jinja, line);
                }
            } else if (value instanceof Term term
                    && term.name().equals("self")
                    && tokens.peek().test(Token.Type.PUNCTUATION, "(")
                    && !Methods.names().contains(symbol(tokens.current()))) {
                value = function(
                        "block",
                        new Calls.Given(
                                List.of(Term.literal(name(), line)), arguments().named()),
                        line);
            } else if (value instanceof Term term
                    && term.kind() == Term.Kind.VARIABLE
                    && term.name().equals("suil")
                    && (at("data") || at("builtin"))
                    && tokens.peek().test(Token.Type.PUNCTUATION, "(")) {
                value = SharedName.spelled(name().equals("data"), arguments(), jinja, line, tokens.getFilename());
            } else {
                String name = name();
                value = at("(")
                        ? calls.method(value, name, arguments(), line)
                        : DataAttributes.attribute(value, Term.literal(name, line), jinja, line);
            }
        }
    }

    private Expression<?> subscript(Expression<?> value, int line) {
        List<Expression<?>> parts = new ArrayList<>(List.of(value));
        do {
            parts.add(at(":") || (at("]") && parts.size() > 1) ? Term.literal(null, line) : parseExpression());
        } while (parts.size() < 4 && take(":"));
        expect("]");
        if (parts.size() == 2) {
            return DataAttributes.attribute(value, parts.get(1), jinja, line);
        }
        return new Term(Term.Kind.OTHER, Term.SLICE, parts, line, (self, context) -> {
            List<@Nullable Object> values = Term.values(parts, self, context);
            Object whole = DataAttributes.plain(values.get(0));
            return whole == null && !jinja
                    ? null
                    : Python.slice(whole, values.get(1), values.get(2), values.size() > 3 ? values.get(3) : null);
        });
    }

    Calls.Given arguments() {
        List<Expression<?>> positional = new ArrayList<>();
        Map<String, Expression<?>> named = new LinkedHashMap<>();
        expect("(");
        separated(")", () -> {
            if (!tokens.isEOF() && tokens.peek().test(Token.Type.PUNCTUATION, "=")) {
                String name = name();
                expect("=");
                named.put(name, parseExpression());
            } else if (named.isEmpty()) {
                positional.add(parseExpression());
            } else {
                throw unexpected();
            }
        });
        return new Calls.Given(positional, named);
    }

    /** The parameters of a macro. */
    @Override
    public ArgumentsNode parseArguments(boolean definition) {
        List<NamedArgumentNode> parameters = new ArrayList<>();
        expect("(");
        separated(
                ")",
                () -> parameters.add(
                        new NamedArgumentNode(parseNewVariableName(), take("=") ? parseExpression() : null)));
        return new ArgumentsNode(List.of(), parameters, line());
    }
}
