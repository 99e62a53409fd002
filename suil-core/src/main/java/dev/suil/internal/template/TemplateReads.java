package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.DataReads.Source;
import dev.suil.internal.template.PathUse.Mark;
import dev.suil.internal.template.VariableNames.NameUse;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.python.Methods;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.node.IfNode;
import io.pebbletemplates.pebble.node.MacroNode;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.SetNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks the syntax tree of one template, and lists what it reads. It follows the variables of loops into the data. */
final class TemplateReads {

    /** Keeps every walk of the tree within the stack. */
    private static final int DEEPEST = 500;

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

    private final List<PathUse> uses = new ArrayList<>();
    private final List<Include> includes = new ArrayList<>();
    private final List<MistakeException> calls = new ArrayList<>();
    private final List<List<String>> looped = new ArrayList<>();

    /** The variables that the template defines. */
    private final Map<String, Source> own = new HashMap<>();

    /** The names of macros and imported files. */
    private final Set<String> callable = new HashSet<>();

    private final String file;
    private final boolean jinja;
    private final Map<String, Source> outside;
    private final BiFunction<Integer, String, Origin> places;

    /** Whether it can call macros that it does not name: those of its parent, or of an import without a name. */
    private boolean inherits;

    private boolean changes;
    private int depth;

    /**
     * A template file that another template includes.
     *
     * @param name null if it is computed
     * @param own the variables that the other template passes
     * @param required whether the file must exist
     * @param optional whether it may not be needed, so that its variables may be unknown
     */
    record Include(@Nullable String name, Map<String, Source> own, boolean required, boolean optional) {}

    /**
     * @param uses the external variables, in order
     * @param calls the calls of unknown functions and methods; only a file that includes this one could define them
     * @param changes whether it may change a list or a mapping
     * @param guarded the variables that it tests with {@code is defined}. They may be unknown everywhere in it
     */
    record Found(
            List<NameUse> uses,
            List<Include> includes,
            List<MistakeException> calls,
            boolean changes,
            List<String> guarded) {}

    /**
     * @param file the template's name in errors
     * @param outside the variables of the loops around the template
     * @param places returns the location of a word on a line
     */
    TemplateReads(String file, boolean jinja, Map<String, Source> outside, BiFunction<Integer, String, Origin> places) {
        this.file = file;
        this.jinja = jinja;
        this.outside = outside;
        this.places = places;
    }

    /**
     * What a template needs wherever it is used.
     *
     * @throws MistakeException if a function or a method cannot exist
     */
    static Found of(Node root, List<Token> tokens, String file, boolean jinja) {
        TemplateReads reads = new TemplateReads(file, jinja, Map.of(), (line, word) -> new Origin(file, line, 0));
        reads.declarations(tokens);
        reads.visit(root, Set.of());
        if (!reads.calls.isEmpty() && file.equals(TemplateErrors.IN_PLACE)) {
            throw reads.calls.get(0);
        }
        List<String> guarded =
                reads.uses.stream().flatMap(use -> use.guarded().stream()).toList();
        List<NameUse> names = reads.uses.stream()
                .flatMap(use -> Stream.ofNullable(use.name()))
                .map(use -> guarded.contains(use.name()) ? new NameUse(use.name(), use.part(), true, use.line()) : use)
                .toList();
        return new Found(names, List.copyOf(reads.includes), List.copyOf(reads.calls), reads.changes, guarded);
    }

    List<PathUse> uses() {
        return uses;
    }

    List<Include> includes() {
        return includes;
    }

    /** The paths of the values that it loops over. */
    List<List<String>> looped() {
        return looped;
    }

    static MistakeException tooDeep(int line, String file) {
        return new MistakeException(
                Messages.text("TemplateReads.tooDeep"), Messages.text("TemplateReads.tooDeepHint"), line, file);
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

    Source visit(Node node, Set<Mark> marks) {
        return visit(node, marks, List.of(), List.of());
    }

    /**
     * @param part the part of the node's value that is read; empty for all of it
     * @param literals what the value is compared with
     */
    private Source visit(Node node, Set<Mark> marks, List<String> part, List<Object> literals) {
        if (++depth > DEEPEST) {
            throw tooDeep(node instanceof Term term ? term.line() : 1, file);
        }
        Source value = Source.NONE;
        if (node instanceof Term term) {
            List<String> written = Nodes.keys(term);
            value = written.isEmpty() ? operands(term, marks, part) : path(term, written, marks, part, literals);
        } else {
            statement(node, with(inherited(marks), Mark.TESTED, false));
        }
        depth--;
        return value;
    }

    private void statement(Node node, Set<Mark> marks) {
        List<Node> below = Nodes.below(node);
        if (node instanceof Loop loop) {
            loop(loop, marks);
        } else if (node instanceof Statement statement) {
            Set<Mark> ofValues =
                    with(marks, Mark.LENIENT, jinja && !statement.defines().isEmpty());
            statement.values().forEach(value -> visit(value, ofValues));
            within(
                    assigned(statement.locals()),
                    below.subList(statement.values().size(), below.size()),
                    marks);
            own.putAll(assigned(statement.defines()));
        } else if (node instanceof SetNode set) {
            own.put(
                    set.getName(),
                    new Source(
                            source(set.getName()).possible(),
                            visit(set.getValue(), marks).certain()));
        } else if (node instanceof MacroNode macro) {
            Map<String, Source> before = new HashMap<>(own);
            visit(macro.getBody(), with(marks, Mark.MACRO, true));
            own.clear();
            own.putAll(before);
        } else {
            for (int i = 0; i < below.size(); i++) {
                visit(below.get(i), node instanceof IfNode && i > 0 ? with(marks, Mark.BRANCH, true) : marks);
            }
            if (node instanceof IncludedFile include) {
                include(include, marks);
            }
        }
    }

    private void loop(Loop loop, Set<Mark> marks) {
        List<String> names = loop.target().names();
        Map<String, Source> variables = assigned(List.of("loop"));
        names.forEach(name -> variables.put(name, Source.NONE));
        if (loop.items() instanceof Term call
                && call.kind() == Term.Kind.METHOD
                && call.name().equals(names.size() == 1 ? "values" : "items")
                && names.size() <= 2) {
            variables.put(names.get(names.size() - 1), item(call.parts().get(0), marks, PathUse.ANY));
        } else if (names.size() == 1) {
            variables.put(names.get(0), item(loop.items(), marks, PathUse.LOOPED));
        } else {
            visit(loop.items(), marks);
        }
        Set<Mark> inside = with(marks, Mark.BRANCH, true);
        Node filter = loop.filter();
        within(variables, filter == null ? List.of(loop.body()) : List.of(filter, loop.body()), inside);
        within(
                assigned(variables.keySet()),
                Stream.<Node>ofNullable(loop.otherwise()).toList(),
                inside);
    }

    /** Visits the list of a loop, and returns one of its items. */
    Source item(Node items, Set<Mark> marks, String step) {
        Source list = visit(items, marks, List.of(PathUse.ANY, PathUse.ITSELF), List.of());
        if (!list.possible().isEmpty()) {
            looped.add(list.possible());
        }
        return list.at(List.of(step));
    }

    private void within(Map<String, Source> variables, List<Node> nodes, Set<Mark> marks) {
        Map<String, Source> before = new HashMap<>(own);
        own.putAll(variables);
        nodes.forEach(node -> visit(node, marks));
        own.keySet().removeAll(variables.keySet());
        own.putAll(assigned(own.keySet())); // what the nodes have set may or may not outlive them
        own.putAll(before);
    }

    /** An assignment may be skipped, so each name can still read what it stood for. */
    private Map<String, Source> assigned(Collection<String> names) {
        Map<String, Source> variables = new HashMap<>();
        names.forEach(name -> variables.put(name, new Source(source(name).possible(), List.of())));
        return variables;
    }

    private Source source(String name) {
        return own.getOrDefault(name, outside.getOrDefault(name, new Source(List.of(name), List.of(name))));
    }

    private Source path(Term term, List<String> written, Set<Mark> marks, List<String> part, List<Object> literals) {
        List<Node> indexes = new ArrayList<>();
        Term variable = term;
        for (;
                variable.kind() == Term.Kind.ATTRIBUTE;
                variable = (Term) variable.parts().get(0)) {
            indexes.add(0, variable.parts().get(1));
        }
        if (indexes.size() > DEEPEST) {
            throw tooDeep(term.line(), file);
        }
        String name = variable.name();
        String member = indexes.isEmpty() ? null : Term.text(indexes.get(0));
        boolean foreign = marks.contains(Mark.MACRO) || (jinja && AnsibleVariables.has(name));
        NameUse use = foreign || own.containsKey(name) || (callable.contains(name) && member == null)
                ? null
                : new NameUse(
                        name,
                        SharedName.meansData(variable) ? null : member,
                        marks.contains(Mark.LENIENT) || mayBeUnknown(marks) || callable.contains(name),
                        variable.line());
        Source value = source(name).at(written.subList(1, written.size()));
        List<String> keys = foreign ? List.of() : value.certain();
        uses.add(new PathUse(
                use, value.at(part).possible(), keys, marks, literals, word -> places.apply(term.line(), word)));
        indexes.forEach(index -> visit(index, with(inherited(marks), Mark.UNCHECKED, true)));
        return new Source(value.possible(), keys);
    }

    private Source operands(Term term, Set<Mark> marks, List<String> part) {
        Term.Kind kind = term.kind();
        changes |= changes(term);
        if ((kind == Term.Kind.METHOD || kind == Term.Kind.FUNCTION) && !marks.contains(Mark.MACRO)) {
            call(term);
        }
        if (kind == Term.Kind.METHOD
                && term.name().equals("get")
                && term.parts().size() > 1) {
            label(term, 0);
        } else if (kind == Term.Kind.COMPARISON && List.of("in", "not in").contains(term.name())) {
            label(term, 1);
        }
        List<String> step = kind == Term.Kind.ATTRIBUTE
                ? List.of(Objects.requireNonNullElse(Term.text(term.parts().get(1)), PathUse.ANY))
                : List.of();
        List<String> ofFirst = Nodes.longer(step, part);
        if (passesOn(term)) {
            ofFirst = part;
        } else if (kind == Term.Kind.CONDITION || isForMissing(term)) {
            ofFirst = List.of(PathUse.ITSELF);
        }
        Source value = Source.NONE;
        for (int i = 0; i < term.parts().size(); i++) {
            Source operand =
                    visit(term.parts().get(i), marks(term, i, marks), i == 0 ? ofFirst : List.of(), literals(term, i));
            if (i == 0 && (passesOn(term) || !step.isEmpty())) {
                value = new Source(operand.at(step).possible(), List.of());
            }
        }
        return value;
    }

    /** Notes the label that {@code term} asks for, if its operand at {@code index} is {@code node.labels}. */
    private void label(Term term, int index) {
        List<String> keys = Nodes.keys(term.parts().get(index));
        String name = Term.text(term.parts().get(1 - index));
        if (name != null && keys.equals(List.of("node", "labels")) && !own.containsKey("node")) {
            uses.add(new PathUse(
                    null,
                    List.of(),
                    Nodes.longer(keys, List.of(name)),
                    Set.of(Mark.UNCHECKED),
                    List.of(),
                    word -> places.apply(term.line(), word)));
        }
    }

    /** The marks of the operand at {@code index}. */
    private static Set<Mark> marks(Term term, int index, Set<Mark> around) {
        Term.Kind kind = term.kind();
        boolean condition = kind == Term.Kind.CONDITION || kind == Term.Kind.LOGIC;
        boolean ternary = term.name().equals("ternary");
        Set<Mark> marks = with(
                inherited(around),
                Mark.TRUTH,
                condition || (around.contains(Mark.TRUTH) && passesOn(term)) || (index == 0 && ternary));
        if (condition) {
            marks.add(Mark.TESTED);
        }
        if (index == 0 && isForMissing(term)) {
            Collections.addAll(marks, Mark.OPTIONAL, Mark.LENIENT);
            return with(marks, Mark.GUARD, kind == Term.Kind.TEST);
        }
        // Jinja evaluates the arguments of these without using them.
        boolean passed = isForMissing(term) || ternary || kind == Term.Kind.FUNCTION;
        if (term.name().equals("macro") || (index > 0 && (passed || condition || kind == Term.Kind.CHOICE))) {
            marks.add(Mark.BRANCH);
        }
        return with(marks, Mark.LENIENT, index == 0 && around.contains(Mark.LENIENT));
    }

    private static Set<Mark> inherited(Set<Mark> marks) {
        Set<Mark> kept = EnumSet.of(Mark.WHEN, Mark.TESTED, Mark.BRANCH, Mark.MACRO, Mark.UNCHECKED);
        kept.retainAll(marks);
        return kept;
    }

    private static Set<Mark> with(Set<Mark> marks, Mark mark, boolean set) {
        Set<Mark> all = EnumSet.of(mark);
        all.addAll(marks);
        if (!set) {
            all.remove(mark);
        }
        return all;
    }

    private static boolean isForMissing(Term term) {
        return (term.kind() == Term.Kind.FILTER || term.kind() == Term.Kind.TEST)
                && Calls.FOR_MISSING.contains(term.name());
    }

    private static boolean passesOn(Term term) {
        return term.kind() == Term.Kind.BRACKETS || (term.kind() == Term.Kind.FILTER && isForMissing(term));
    }

    /** What the operand at {@code index} is compared with; empty unless all of that is literal. */
    private static List<Object> literals(Term term, int index) {
        if (term.kind() != Term.Kind.COMPARISON || index > 1 || !(term.parts().get(1 - index) instanceof Term other)) {
            return List.of();
        }
        List<Node> values = switch (term.name()) {
            case "==", "!=" -> List.of(other);
            case "in", "not in" ->
                index == 0 && other.kind() == Term.Kind.OTHER && other.name().isEmpty()
                        ? Nodes.below(other)
                        : List.of();
            default -> List.of();
        };
        return values.stream().allMatch(value -> Term.is(value, Term.Kind.LITERAL))
                ? values.stream()
                        .flatMap(value -> Stream.ofNullable(((Term) value).constant()))
                        .toList()
                : List.of();
    }

    static boolean changes(Term term) {
        return term.kind() == Term.Kind.METHOD && CHANGING.contains(term.name());
    }

    private void call(Term call) {
        String name = call.name();
        if (call.kind() == Term.Kind.FUNCTION) {
            if (!inherits && !Calls.FUNCTIONS.contains(name) && !callable.contains(name) && !own.containsKey(name)) {
                calls.add(new MistakeException(
                        Messages.text("TemplateReads.unknown", "function", name),
                        Jinja.function(name),
                        call.line(),
                        file));
            }
        } else if (!(call.parts().get(0) instanceof Term owner
                        && owner.kind() == Term.Kind.VARIABLE
                        && callable.contains(owner.name()))
                && !Methods.names().contains(name)
                && !name.equals("cycle")) {
            String hint = Filters.all().containsKey(name) || Builtins.FILTERS.containsKey(name)
                    ? Messages.text("Jinja.write", "| " + name)
                    : Suggest.hint(name, Methods.names());
            calls.add(new MistakeException(
                    Messages.text("TemplateReads.unknown", "method", name), hint, call.line(), file));
        }
    }

    /** In a Jinja file, a variable may be unknown where it is not evaluated. Otherwise rendering reports it. */
    private boolean mayBeUnknown(Set<Mark> marks) {
        return marks.contains(Mark.BRANCH) && jinja && !file.equals(TemplateErrors.IN_PLACE);
    }

    private void include(IncludedFile include, Set<Mark> marks) {
        Set<String> given = new HashSet<>(own.keySet());
        given.addAll(callable);
        List<Node> entries = include.variables() == null ? List.of() : Nodes.below(include.variables());
        for (int i = 0; i < entries.size(); i += 2) {
            Optional.ofNullable(Term.text(entries.get(i))).ifPresent(given::add);
        }
        String name = Term.text(include.file());
        includes.add(new Include(
                name == null ? null : include.pebble().near(file, name),
                assigned(given),
                !include.optional() && !marks.contains(Mark.MACRO),
                mayBeUnknown(marks)));
    }
}
