package dev.suil.internal.template.syntax;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the text and the tags of one template. */
public final class TemplateParser {

    /** The names of all tags that start or continue a statement. */
    public static final List<String> TAGS = List.of(
            "if",
            "elif",
            "elseif",
            "else",
            "for",
            "set",
            "with",
            "do",
            "filter",
            "macro",
            "call",
            "raw",
            "verbatim",
            "include",
            "import",
            "from",
            "block",
            "extends");

    private final Tokens tokens;
    private final ExpressionParser expressions;
    private final Set<String> blocks = new HashSet<>();

    private TemplateParser(Tokens tokens) {
        this.tokens = tokens;
        this.expressions = new ExpressionParser(tokens);
    }

    /**
     * @param inString whether it is a string of a module, not a file or a condition
     * @param file the template's name in errors
     * @throws MistakeException if it is not a valid template
     */
    public static Statement.Body parse(String source, JinjaSettings settings, boolean inString, String file) {
        Tokens tokens = new Tokens(new JinjaLexer(source, settings, inString, file).tokens(), file);
        try {
            Statement.Body body = new TemplateParser(tokens).statements(List.of(), 1);
            VariableUse.assign(body, 8L * tokens.size(), file);
            return body;
        } catch (StackOverflowError e) {
            throw MistakeException.tooDeep(file, tokens.line());
        }
    }

    /** The template that prints a dotted path. Its keys can have characters that Jinja's names cannot. */
    public static Statement.Body path(List<String> keys) {
        Term value = new Term(Term.Kind.VARIABLE, keys.get(0), List.of(), 1);
        for (String key : keys.subList(1, keys.size())) {
            value = ExpressionParser.attribute(
                    value, Term.literal(key.matches("0|[1-9]\\d{0,8}") ? Long.valueOf(key) : key, 1), 1);
        }
        Statement.Body body = new Statement.Body(List.of(new Statement.Print(value, 1)), 1);
        VariableUse.assign(body, Long.MAX_VALUE, MistakeException.IN_PLACE);
        return body;
    }

    static MistakeException openBlock(String end, String file, int line) {
        return new MistakeException(
                Messages.text("TemplateErrors.openBlock"), Messages.text("TemplateErrors.closeBlock", end), file, line);
    }

    /** The statements up to the end, or up to one of the tags {@code ends}, whose name is then the current token. */
    private Statement.Body statements(List<String> ends, int opened) {
        List<Statement> all = new ArrayList<>();
        int first = tokens.line();
        while (!tokens.at(Token.Type.END)) {
            Token token = tokens.next();
            if (token.type() == Token.Type.TEXT) {
                all.add(new Statement.Literal(token.text(), token.line()));
            } else if (token.type() == Token.Type.LOST_BREAK) {
                all.add(new Statement.LostBreak(token.line()));
            } else if (token.type() == Token.Type.PRINT_START) {
                int line = tokens.line();
                all.add(new Statement.Print(expressions.tuple(expressions::expression), line));
                tokens.expect(Token.Type.PRINT_END);
            } else if (ends.contains(tokens.current().symbol())) {
                break;
            } else if (!ends.isEmpty() && tokens.current().symbol().matches("end[a-z]+")) {
                String end = ends.get(ends.size() - 1);
                throw new MistakeException(
                        Messages.text(
                                "TemplateParser.wrongEnd", tokens.current().text(), opened),
                        Messages.text("TemplateErrors.closeBlock", end),
                        tokens.file(),
                        tokens.line(),
                        tokens.current().text());
            } else {
                all.add(tag());
                tokens.expect(Token.Type.TAG_END);
            }
        }
        return new Statement.Body(List.copyOf(all), first);
    }

    /** The rest of a tag, and its body up to one of the tags {@code ends}. The last of these closes the block. */
    private Statement.Body body(String... ends) {
        int line = tokens.expect(Token.Type.TAG_END).line();
        Statement.Body body = statements(List.of(ends), line);
        if (tokens.at(Token.Type.END)) {
            throw openBlock(ends[ends.length - 1], tokens.file(), line);
        }
        return body;
    }

    private Statement.Body closedBy(String end) {
        Statement.Body body = body(end);
        tokens.expect(end);
        return body;
    }

    private Statement tag() {
        int line = tokens.line();
        String name = tokens.name();
        return switch (name) {
            case "if" -> choice(line);
            case "for" -> loop(line);
            case "set" -> assignment(line);
            case "with" -> with(line);
            case "do" -> new Statement.Do(expressions.expression(), line);
            case "filter" -> new Statement.Print(captured(true, "endfilter", line), line);
            case "macro" ->
                new Statement.Assign(AssignedNames.of(tokens.name()), macro(parameters(), "endmacro", line), line);
            case "call" -> call(line);
            case "include" -> include(line);
            case "import", "from" -> imports(name.equals("from"), line);
            case "block" -> block(line);
            case "extends" -> new Statement.Extends(expressions.expression(), line);
            default ->
                throw new MistakeException(Messages.text("TemplateParser.unknownTag", name), null, tokens.file(), line);
        };
    }

    private Statement choice(int line) {
        List<Statement.Branch> branches = new ArrayList<>();
        do {
            Term condition = Term.condition(expressions.expression());
            branches.add(new Statement.Branch(condition, body("elif", "elseif", "else", "endif")));
        } while (tokens.take("elif") || tokens.take("elseif"));
        if (tokens.at("else") && tokens.following().symbol().equals("if")) {
            throw new MistakeException(
                    Messages.text("TemplateErrors.unexpected", "else if"),
                    Messages.text("Jinja.write", "elif"),
                    tokens.file(),
                    tokens.line(),
                    "else");
        }
        Statement.Body otherwise = tokens.take("else") ? body("endif") : null;
        tokens.expect("endif");
        return new Statement.Choice(List.copyOf(branches), otherwise, line);
    }

    private Statement loop(int line) {
        AssignedNames target = names();
        tokens.expect("in");
        Term items = expressions.tuple(expressions::withoutIf);
        Term filter = tokens.take("if") ? Term.condition(expressions.expression()) : null;
        Statement.Body body = body("else", "endfor");
        Statement.Body otherwise = tokens.take("else") ? body("endfor") : null;
        tokens.expect("endfor");
        return new Statement.For(target, items, filter, body, otherwise, line);
    }

    private AssignedNames names() {
        List<AssignedNames> parts = new ArrayList<>();
        do {
            if (tokens.take("(")) {
                parts.add(names());
                tokens.expect(")");
            } else {
                parts.add(AssignedNames.of(tokens.newName()));
            }
        } while (tokens.take(","));
        return parts.size() == 1 ? parts.get(0) : new AssignedNames(null, parts);
    }

    private Statement assignment(int line) {
        AssignedNames target = names();
        String owner = target.name();
        String key = owner != null && tokens.take(".") ? tokens.name() : null;
        Term value = tokens.take("=")
                ? expressions.tuple(expressions::expression)
                : captured(tokens.take("|"), "endset", line);
        return owner != null && key != null
                ? new Statement.AssignKey(new Term(Term.Kind.VARIABLE, owner, List.of(), line), key, value, line)
                : new Statement.Assign(target, value, line);
    }

    /** The text of a block, after the filters in its tag. */
    private Term captured(boolean filtered, String end, int line) {
        List<Term> filters = new ArrayList<>();
        for (boolean more = filtered; more; more = tokens.take("|")) {
            filters.add(expressions.filter(Term.literal(null, line)));
        }
        Term value = new Term(Term.Kind.CAPTURE, "", List.of(), line, closedBy(end));
        for (Term filter : filters) {
            List<Term> parts = new ArrayList<>(filter.parts());
            parts.set(0, value);
            value = new Term(
                    Term.Kind.FILTER,
                    filter.name(),
                    parts,
                    filter.line(),
                    filter.named().toArray(new String[0]));
        }
        return value;
    }

    private Statement with(int line) {
        Map<String, Term> values = new LinkedHashMap<>();
        for (boolean more = !tokens.at(Token.Type.TAG_END); more; more = tokens.take(",")) {
            String name = tokens.newName();
            tokens.expect("=");
            values.put(name, expressions.expression());
        }
        return new Statement.With(values, closedBy("endwith"), line);
    }

    /** The parameters of a macro, each with its default or with null. */
    private Map<String, @Nullable Term> parameters() {
        Map<String, @Nullable Term> parameters = new LinkedHashMap<>();
        tokens.expect("(");
        tokens.separated(
                ")", () -> parameters.put(tokens.newName(), tokens.take("=") ? expressions.expression() : null));
        return parameters;
    }

    private Term macro(Map<String, @Nullable Term> parameters, String end, int line) {
        Map<String, Term> defaults = new LinkedHashMap<>();
        parameters.forEach((name, value) -> {
            if (value != null) {
                defaults.put(name, value);
            }
        });
        int start = tokens.position();
        Statement.Body body = closedBy(end);
        boolean open = tokens.since(start)
                .anyMatch(token ->
                        token.symbol().equals("varargs") || token.symbol().equals("kwargs"));
        return new Term(
                Term.Kind.MACRO,
                "",
                List.of(),
                line,
                new Term.Macro(List.copyOf(parameters.keySet()), defaults, body, open));
    }

    private Statement call(int line) {
        Map<String, @Nullable Term> parameters = tokens.at("(") ? parameters() : new HashMap<>();
        String name = tokens.name();
        Term owner = tokens.take(".") ? new Term(Term.Kind.VARIABLE, name, List.of(), line) : null;
        String macro = owner == null ? name : tokens.name();
        ExpressionParser.Arguments given = expressions.arguments();
        Map<String, Term> named = new LinkedHashMap<>(given.named());
        named.put(Term.Macro.CALLER, macro(parameters, "endcall", line));
        return new Statement.Print(
                new ExpressionParser.Arguments(given.positional(), named)
                        .call(owner == null ? Term.Kind.FUNCTION : Term.Kind.METHOD, macro, owner, line),
                line);
    }

    private Statement block(int line) {
        String name = tokens.at(Token.Type.STRING) ? tokens.next().text() : tokens.name();
        if (!blocks.add(name)) {
            throw new MistakeException(
                    Messages.text("TemplateParser.secondBlock", name), null, tokens.file(), line, name);
        }
        tokens.take("scoped");
        Statement.Body body = closedBy("endblock");
        if (!tokens.at(Token.Type.TAG_END) && tokens.current().text().equals(name)) {
            tokens.next();
        }
        return new Statement.Block(name, body, line);
    }

    private Statement include(int line) {
        Term file = expressions.expression();
        boolean optional = tokens.take("ignore");
        if (optional) {
            tokens.expect("missing");
        }
        Term variables = tokens.take("with") && !tokens.take("context") ? expressions.expression() : null;
        if (variables != null && variables.kind() != Term.Kind.MAPPING) {
            throw new MistakeException(Messages.text("IncludedFile.expectedMapping"), null, tokens.file(), line);
        }
        return new Statement.Include(file, variables, optional, line);
    }

    private Statement imports(boolean some, int line) {
        Term file = expressions.expression();
        if (!some && tokens.at(Token.Type.TAG_END)) {
            throw new MistakeException(
                    Messages.text("TemplateParser.importNeedsName"),
                    Messages.text("TemplateParser.importHint"),
                    tokens.file(),
                    line);
        }
        Map<String, String> names = new LinkedHashMap<>();
        tokens.expect(some ? "import" : "as");
        do {
            String name = tokens.name();
            names.put(some && tokens.take("as") ? tokens.name() : name, some ? name : "");
        } while (some && tokens.take(","));
        boolean withContext = tokens.take("with");
        if (withContext || tokens.take("without")) {
            tokens.expect("context");
        }
        return new Statement.Import(file, names, withContext, line);
    }
}
