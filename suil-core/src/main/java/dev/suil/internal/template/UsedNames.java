package dev.suil.internal.template;

import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.VariableNames.NameUse;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.python.Methods;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.node.IfNode;
import io.pebbletemplates.pebble.node.MacroNode;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.SetNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the external variables that a template needs. Excludes loop variables and variables that it sets itself. */
final class UsedNames {

    /** The methods that change their list or mapping. */
    private static final Set<String> CHANGING = Set.of(
            "append",
            "extend",
            "insert",
            "remove",
            "pop",
            "sort",
            "reverse",
            "clear",
            "update",
            "setdefault",
            "__setitem__");

    private final List<NameUse> uses = new ArrayList<>();
    private final List<Include> includes = new ArrayList<>();
    private final List<MistakeException> calls = new ArrayList<>();
    private final Set<String> own = new HashSet<>();
    /** The names of macros and imported files. */
    private final Set<String> callable = new HashSet<>();

    private final String file;
    private final boolean jinja;

    /** The paths that the template tests with {@code is defined}. Their names may be unknown everywhere in it. */
    private final List<List<String>> guards = new ArrayList<>();

    /** Whether it can call macros that it does not name: those of its parent, or of an import without a name. */
    private boolean inherits;

    private boolean changes;

    /**
     * A template file that another template includes by a fixed name.
     *
     * @param name the file
     * @param own the variables that the other template passes
     * @param optional whether it may not be needed, so that its variables may be unknown
     */
    record Include(String name, Set<String> own, boolean optional) {}

    /**
     * @param uses the variables, in order
     * @param includes the included files with a fixed name
     * @param calls the calls of unknown functions and methods; only a file that includes this one could define them
     * @param changes whether it may change a list or a mapping
     * @param guards the paths that it tests with {@code is defined}
     */
    record Found(
            List<NameUse> uses,
            List<Include> includes,
            List<MistakeException> calls,
            boolean changes,
            List<List<String>> guards) {}

    private UsedNames(String file, boolean jinja) {
        this.file = file;
        this.jinja = jinja;
    }

    /**
     * Finds the variables used in the syntax tree under {@code root}.
     *
     * @param file the template's name in errors
     * @throws MistakeException if a function or a method cannot exist
     */
    static Found of(Node root, List<Token> tokens, String file, boolean jinja) {
        UsedNames names = new UsedNames(file, jinja);
        names.declarations(tokens);
        names.visit(root, false, false);
        if (!names.calls.isEmpty() && file.equals(TemplateErrors.IN_PLACE)) {
            throw names.calls.get(0);
        }
        return new Found(
                names.uses.stream()
                        .map(use -> names.guards.stream()
                                        .anyMatch(path -> path.get(0).equals(use.name()))
                                ? new NameUse(use.name(), use.part(), true, use.line())
                                : use)
                        .toList(),
                List.copyOf(names.includes),
                List.copyOf(names.calls),
                names.changes,
                List.copyOf(names.guards));
    }

    private void declarations(List<Token> tokens) {
        String tag = "";
        for (int i = 1; i < tokens.size(); i++) {
            Token before = tokens.get(i - 1);
            Token token = tokens.get(i);
            if (before.test(Token.Type.EXECUTE_START)) {
                tag = token.getValue();
                inherits |= tag.equals("extends") || (!jinja && tag.equals("import"));
                changes |=
                        jinja && List.of("extends", "import", "from", "include").contains(tag);
            } else if (token.test(Token.Type.EXECUTE_END)) {
                tag = "";
            } else if (token.test(Token.Type.NAME)
                    && (tag.equals("from") || before.test(Token.Type.NAME, "as", "macro"))) {
                callable.add(token.getValue());
            }
        }
    }

    /**
     * @param optional whether {@code node} may have no value
     * @param guarded whether it is evaluated only under a condition
     */
    private void visit(Node node, boolean optional, boolean guarded) {
        List<Node> below = Nodes.below(node);
        if (node instanceof Term term) {
            term(term, optional, guarded);
        } else if (node instanceof Loop loop) {
            visit(loop.items(), false, guarded);
            List<String> names = new ArrayList<>(loop.target().names());
            names.add("loop");
            within(names, below.subList(1, below.size()), true);
        } else if (node instanceof Statement statement) {
            statement
                    .values()
                    .forEach(value -> visit(value, jinja && !statement.defines().isEmpty(), guarded));
            within(statement.locals(), below.subList(statement.values().size(), below.size()), guarded);
            own.addAll(statement.defines());
        } else if (node instanceof MacroNode macro) {
            // a macro knows only its arguments; other names in it are reported when it is called
            changes |= Nodes.any(macro, UsedNames::changes);
        } else {
            for (int i = 0; i < below.size(); i++) {
                visit(below.get(i), false, guarded || (node instanceof IfNode && i > 0));
            }
            if (node instanceof SetNode set) {
                own.add(set.getName());
            } else if (node instanceof IncludedFile include) {
                include(include, guarded);
            }
        }
    }

    static boolean changes(Term term) {
        return term.kind() == Term.Kind.METHOD && CHANGING.contains(term.name());
    }

    private void term(Term term, boolean optional, boolean guarded) {
        List<Expression<?>> parts = term.parts();
        Term variable = !parts.isEmpty() && parts.get(0) instanceof Term first && first.kind() == Term.Kind.VARIABLE
                ? first
                : null;
        boolean forMissing = (term.kind() == Term.Kind.FILTER || term.kind() == Term.Kind.TEST)
                && Calls.FOR_MISSING.contains(term.name());
        changes |= changes(term);
        int first = 0;
        if (term.kind() == Term.Kind.VARIABLE) {
            use(term, null, optional, guarded);
        } else if (term.kind() == Term.Kind.ATTRIBUTE && variable != null) {
            use(variable, Term.text(parts.get(1)), optional, guarded);
            first = 1;
        } else if (term.kind() == Term.Kind.TEST && forMissing) {
            Optional.of(PathUses.keys(parts.get(0)))
                    .filter(path -> !path.isEmpty())
                    .ifPresent(guards::add);
        } else if (term.kind() == Term.Kind.METHOD || term.kind() == Term.Kind.FUNCTION) {
            call(term, variable);
        }
        boolean branches = term.kind() == Term.Kind.LOGIC || term.kind() == Term.Kind.CHOICE;
        for (int i = first; i < parts.size(); i++) {
            // Jinja evaluates the arguments of these without using them.
            boolean passed =
                    i > 0 && (forMissing || term.name().equals("ternary") || term.kind() == Term.Kind.FUNCTION);
            visit(
                    parts.get(i),
                    i == 0 && (optional || forMissing),
                    guarded || passed || (branches && i > 0) || term.name().equals("macro"));
        }
    }

    private void call(Term call, @Nullable Term variable) {
        String name = call.name();
        if (call.kind() == Term.Kind.FUNCTION) {
            if (!inherits && !Calls.FUNCTIONS.contains(name) && !callable.contains(name) && !own.contains(name)) {
                calls.add(new MistakeException(
                        Messages.text("UsedNames.unknown", "function", name), Jinja.function(name), call.line(), file));
            }
        } else if ((variable == null || !callable.contains(variable.name()))
                && !Methods.names().contains(name)
                && !name.equals("cycle")) {
            String hint = Filters.all().containsKey(name) || Builtins.FILTERS.containsKey(name)
                    ? Messages.text("Jinja.write", "| " + name)
                    : Suggest.hint(name, Methods.names());
            calls.add(
                    new MistakeException(Messages.text("UsedNames.unknown", "method", name), hint, call.line(), file));
        }
    }

    /** In a Jinja file, a variable may be unknown where it is not evaluated. Otherwise rendering reports it. */
    private boolean mayBeUnknown(boolean guarded) {
        return guarded && jinja && !file.equals(TemplateErrors.IN_PLACE);
    }

    private void use(Term variable, @Nullable String part, boolean optional, boolean guarded) {
        String name = variable.name();
        if (!own.contains(name)
                && !(callable.contains(name) && part == null)
                && !(jinja && AnsibleVariables.has(name))) {
            uses.add(new NameUse(
                    name,
                    SharedName.meansData(variable) ? null : part,
                    optional || mayBeUnknown(guarded) || callable.contains(name),
                    variable.line()));
        }
    }

    private void within(List<String> more, List<Node> nodes, boolean guarded) {
        Set<String> added = new HashSet<>(more);
        added.removeAll(own);
        own.addAll(added);
        nodes.forEach(node -> visit(node, false, guarded));
        own.removeAll(added);
    }

    private void include(IncludedFile include, boolean guarded) {
        String name = Term.text(include.file());
        if (name != null && !include.optional()) {
            Set<String> given = new HashSet<>(own);
            given.addAll(callable);
            List<Expression<?>> entries = include.variables() == null
                    ? List.of()
                    : include.variables().parts();
            for (int i = 0; i < entries.size(); i += 2) {
                Optional.ofNullable(Term.text(entries.get(i))).ifPresent(given::add);
            }
            includes.add(new Include(include.pebble().near(file, name), given, mayBeUnknown(guarded)));
        }
    }
}
