package dev.suil.internal.template.syntax;

import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.filters.BuiltinNames;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Methods;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Undefined;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Parses the expressions of one template. */
final class ExpressionParser {

    /** The words that can follow an expression. */
    private static final Set<String> KEYWORDS = Set.of("if", "else", "and", "or", "is", "not", "in", "recursive");

    private static final int NOT = 18;
    private static final int COMPARISON = 30;
    private static final int SIGN = 500;

    private final Tokens tokens;

    ExpressionParser(Tokens tokens) {
        this.tokens = tokens;
    }

    /** The arguments of a call, as they are written. */
    record Arguments(List<Term> positional, Map<String, Term> named) {

        static final Arguments NONE = new Arguments(List.of(), Map.of());

        Term call(Term.Kind kind, String name, @Nullable Term input, int line) {
            List<Term> all = new ArrayList<>(input == null ? List.of() : List.of(input));
            all.addAll(positional);
            all.addAll(named.values());
            return new Term(
                    kind,
                    name,
                    all,
                    line,
                    named.isEmpty() ? null : named.keySet().toArray(new String[0]));
        }
    }

    /** How tightly a binary operator binds; negative if {@code symbol} is not one. */
    private static int precedence(String symbol) {
        return switch (symbol) {
            case "or" -> 10;
            case "and" -> 15;
            case "==", "equals", "!=", "<", "<=", ">", ">=", "in", "not in", "contains" -> COMPARISON;
            case "+", "-" -> 40;
            case "~" -> 50;
            case "*", "/", "//", "%" -> 60;
            case "**" -> 70;
            case "|", "is", "is not" -> 100;
            case ".." -> 120;
            default -> -1;
        };
    }

    Term expression() {
        Term value = withoutIf();
        for (int line = tokens.line(); tokens.take("if"); line = tokens.line()) {
            Term condition = withoutIf();
            value = choice(
                    condition, value, tokens.take("else") ? expression() : Term.literal(Undefined.EMPTY, line), line);
        }
        return value;
    }

    /** An expression that ends before an {@code if}. */
    Term withoutIf() {
        Term value = binary(0);
        int line = tokens.line();
        if (!tokens.take("?")) {
            return value;
        }
        Term then = expression();
        tokens.expect(":");
        return choice(value, then, withoutIf(), line);
    }

    private static Term choice(Term condition, Term then, Term otherwise, int line) {
        return new Term(Term.Kind.CHOICE, "", List.of(Term.condition(condition), then, otherwise), line);
    }

    /** An expression, or several with commas between them, which make a tuple. */
    Term tuple(Supplier<Term> item) {
        List<Term> items = new ArrayList<>(List.of(item.get()));
        if (!tokens.at(",")) {
            return items.get(0);
        }
        while (tokens.take(",")
                && !tokens.at(")")
                && !tokens.at(Token.Type.TAG_END)
                && !tokens.at(Token.Type.PRINT_END)) {
            items.add(item.get());
        }
        return new Term(Term.Kind.TUPLE, "", items, tokens.line());
    }

    private Term binary(int least) {
        Term left = unary();
        Term compared = null;
        for (String symbol = operator(); precedence(symbol) >= least; symbol = operator()) {
            int line = tokens.next().line();
            if (symbol.contains(" ")) {
                tokens.next();
            }
            Term before = compared;
            compared = null;
            if (symbol.equals("|")) {
                left = filter(left);
            } else if (symbol.startsWith("is")) {
                left = symbol.equals("is") ? test(left) : not(test(left));
            } else if (precedence(symbol) == COMPARISON) {
                compared = asWritten(binary(COMPARISON + 1));
                Term comparison = new Term(
                        Term.Kind.COMPARISON,
                        symbol,
                        List.of(before == null ? asWritten(left) : before, compared),
                        line);
                left = before == null ? comparison : new Term(Term.Kind.LOGIC, "and", List.of(left, comparison), line);
            } else {
                Term.Kind kind = precedence(symbol) < NOT ? Term.Kind.LOGIC : Term.Kind.OPERATOR;
                left = new Term(kind, symbol, List.of(left, binary(precedence(symbol) + 1)), line);
            }
        }
        return left;
    }

    /** An operand whose decimal numbers keep their spelling, because {@code os.release} can be {@code 24.10}. */
    private static Term asWritten(Term term) {
        return switch (term.kind()) {
            case LITERAL ->
                term.constant() instanceof Double && term.name().matches("\\d+\\.\\d+")
                        ? Term.literal(WrittenNumber.parse(term.name()), term.line())
                        : term;
            case LIST, TUPLE, BRACKETS ->
                new Term(
                        term.kind(),
                        "",
                        term.parts().stream().map(ExpressionParser::asWritten).toList(),
                        term.line());
            default -> term;
        };
    }

    private Term unary() {
        if (tokens.take("not")) {
            return not(binary(NOT));
        } else if (tokens.at("-") || tokens.at("+")) {
            Token sign = tokens.next();
            return new Term(Term.Kind.OPERATOR, sign.text(), List.of(binary(SIGN)), sign.line());
        }
        return postfix(primary());
    }

    private static Term not(Term operand) {
        return new Term(Term.Kind.CONDITION, "not", List.of(operand), operand.line());
    }

    private String operator() {
        String first = tokens.current().symbol();
        String second = tokens.following().symbol();
        return (first.equals("is") && second.equals("not")) || (first.equals("not") && second.equals("in"))
                ? first + " " + second
                : first;
    }

    /** A filter with its arguments, after the {@code |}. */
    Term filter(Term input) {
        int line = tokens.line();
        String name = dottedName();
        Arguments given = tokens.at("(") ? arguments() : Arguments.NONE;
        checkCall(true, name, given, line);
        int nested = switch (name) {
            case "map", "select", "reject" -> 0;
            case "selectattr", "rejectattr" -> 1;
            default -> Integer.MAX_VALUE;
        };
        String other = nested < given.positional().size()
                ? given.positional().get(nested).text()
                : null;
        if (other != null) {
            find(name.equals("map"), BuiltinNames.shortName(other), line);
        }
        return given.call(Term.Kind.FILTER, name, input, line);
    }

    private Term test(Term input) {
        int line = tokens.line();
        String name = dottedName();
        Arguments given = Arguments.NONE;
        if (tokens.at("(")) {
            given = arguments();
        } else if (!find(false, name, line).parameters().isEmpty()
                && !KEYWORDS.contains(tokens.current().symbol())) {
            given = new Arguments(List.of(postfix(primary())), Map.of());
        }
        if (given.positional().isEmpty() && tokens.at("is")) {
            throw tokens.unexpected();
        }
        checkCall(false, name, given, line);
        return given.call(Term.Kind.TEST, name, input, line);
    }

    private Builtin find(boolean filter, String name, int line) {
        Builtin builtin = filter ? BuiltinNames.filter(name) : BuiltinNames.test(name);
        if (builtin == null) {
            throw new MistakeException(
                    Messages.text("TemplateReads.unknown", filter ? "filter" : "test", name),
                    filter ? BuiltinNames.filterHint(name) : BuiltinNames.testHint(name),
                    tokens.file(),
                    line);
        }
        return builtin;
    }

    private void checkCall(boolean filter, String name, Arguments given, int line) {
        Builtin builtin = find(filter, name, line);
        if (!builtin.accepts(given.positional().size(), given.named().keySet())) {
            throw new MistakeException("'" + name + "': " + builtin.usage(), null, tokens.file(), line);
        }
    }

    private String dottedName() {
        StringBuilder name = new StringBuilder(tokens.name());
        while (tokens.take(".")) {
            name.append('.').append(tokens.name());
        }
        return BuiltinNames.shortName(name.toString());
    }

    private Term primary() {
        int line = tokens.line();
        List<Term> parts = new ArrayList<>();
        if (tokens.take("(")) {
            parts.add(tokens.at(")") ? new Term(Term.Kind.TUPLE, "", List.of(), line) : tuple(this::expression));
            tokens.expect(")");
            return new Term(Term.Kind.BRACKETS, "", parts, line);
        } else if (tokens.take("[")) {
            tokens.separated("]", () -> parts.add(expression()));
            return new Term(Term.Kind.LIST, "", parts, line);
        } else if (tokens.take("{")) {
            tokens.separated("}", () -> {
                parts.add(expression());
                tokens.expect(":");
                parts.add(expression());
            });
            return new Term(Term.Kind.MAPPING, "", parts, line);
        } else if (tokens.at(Token.Type.STRING)) {
            StringBuilder text = new StringBuilder();
            while (tokens.at(Token.Type.STRING)) {
                text.append(tokens.next().text());
            }
            return Term.literal(text.toString(), line);
        }
        return tokens.at(Token.Type.NUMBER) ? number() : word(tokens.name(), line);
    }

    private Term number() {
        Token token = tokens.next();
        String text = token.text();
        int base = text.startsWith("0x") ? 16 : text.startsWith("0o") ? 8 : text.startsWith("0b") ? 2 : 10;
        try {
            Sizes.checkDigits(text.length());
            return base == 10 && !text.matches("\\d+")
                    ? new Term(Term.Kind.LITERAL, text, List.of(), token.line(), Double.valueOf(text))
                    : Term.literal(
                            Numbers.of(new BigInteger(base == 10 ? text : text.substring(2), base)), token.line());
        } catch (IllegalArgumentException e) {
            throw MistakeException.of(e, "", tokens.file(), token.line());
        }
    }

    private Term word(String name, int line) {
        return switch (name) {
            case "true", "True", "TRUE" -> Term.literal(true, line);
            case "false", "False", "FALSE" -> Term.literal(false, line);
            case "none", "None", "NONE", "null", "NULL" -> Term.literal(null, line);
            default ->
                tokens.at("(")
                        ? function(name, arguments(), line)
                        : new Term(Term.Kind.VARIABLE, name, List.of(), line);
        };
    }

    private static Term function(String name, Arguments given, int line) {
        return switch (name) {
            case "parent", "super" -> Arguments.NONE.call(Term.Kind.BLOCK, name, null, line);
            case "block" -> given.call(Term.Kind.BLOCK, name, null, line);
            default -> given.call(Term.Kind.FUNCTION, name, null, line);
        };
    }

    private Term postfix(Term start) {
        Term value = start;
        while (true) {
            int line = tokens.line();
            if (tokens.take("[")) {
                value = subscript(value, line);
            } else if (!tokens.take(".")) {
                return value;
            } else if (tokens.at(Token.Type.NUMBER)) {
                value = attribute(value, number(), line);
            } else {
                String name = tokens.name();
                value = tokens.at("(")
                        ? method(value, name, arguments(), line)
                        : attribute(value, Term.literal(name, line), line);
            }
        }
    }

    static Term attribute(Term owner, Term key, int line) {
        return new Term(Term.Kind.ATTRIBUTE, "", List.of(owner, key), line);
    }

    private Term method(Term owner, String name, Arguments given, int line) {
        String variable = owner.kind() == Term.Kind.VARIABLE ? owner.name() : "";
        if (variable.equals("self") && !Methods.names().contains(name)) {
            return new Term(Term.Kind.BLOCK, "block", List.of(Term.literal(name, line)), line);
        } else if (variable.equals("suil") && (name.equals("data") || name.equals("builtin"))) {
            return spelled(name.equals("data"), given, line);
        }
        return given.call(Term.Kind.METHOD, name, owner, line);
    }

    /** {@code suil.data('name')} or {@code suil.builtin('name')} */
    private Term spelled(boolean data, Arguments given, int line) {
        List<Term> all = given.call(Term.Kind.FUNCTION, "", null, line).parts();
        String name = all.size() == 1 ? all.get(0).text() : null;
        if (name == null || !(data || VariableUse.BUILT_IN_NAMES.contains(name))) {
            throw new MistakeException(
                    data
                            ? Messages.text("SharedName.dataTakes")
                            : Messages.text(
                                    "SharedName.builtinTakes",
                                    String.join(", ", new TreeSet<>(VariableUse.BUILT_IN_NAMES))),
                    null,
                    tokens.file(),
                    line);
        }
        return new Term(
                Term.Kind.VARIABLE, name, List.of(), line, data ? VariableUse.Role.DATA : VariableUse.Role.BUILT_IN);
    }

    private Term subscript(Term value, int line) {
        List<Term> parts = new ArrayList<>(List.of(value));
        do {
            parts.add(tokens.at(":") || (tokens.at("]") && parts.size() > 1) ? Term.literal(null, line) : expression());
        } while (parts.size() < 4 && tokens.take(":"));
        tokens.expect("]");
        return parts.size() == 2 ? attribute(value, parts.get(1), line) : new Term(Term.Kind.SLICE, "[:]", parts, line);
    }

    Arguments arguments() {
        List<Term> positional = new ArrayList<>();
        Map<String, Term> named = new LinkedHashMap<>();
        tokens.expect("(");
        tokens.separated(")", () -> {
            if (tokens.following().symbol().equals("=")) {
                String name = tokens.name();
                tokens.expect("=");
                named.put(name, expression());
            } else if (named.isEmpty()) {
                positional.add(expression());
            } else {
                throw tokens.unexpected();
            }
        });
        return new Arguments(positional, named);
    }
}
