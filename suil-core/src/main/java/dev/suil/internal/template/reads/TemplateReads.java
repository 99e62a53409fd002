package dev.suil.internal.template.reads;

import dev.suil.data.Origin;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.filters.BuiltinNames;
import dev.suil.internal.template.python.Methods;
import dev.suil.internal.template.reads.PathUse.Mark;
import dev.suil.internal.template.reads.VariableNames.NameUse;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Statement;
import dev.suil.internal.template.syntax.SyntaxNode;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.syntax.VariableUse;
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
public final class TemplateReads {

    private final List<PathUse> uses = new ArrayList<>();
    private final List<Include> includes = new ArrayList<>();
    private final List<MistakeException> calls = new ArrayList<>();
    private final List<List<String>> looped = new ArrayList<>();

    /** The variables that the template defines. */
    private final Map<String, PathSource> own = new HashMap<>();

    /** The names of macros and imported files. */
    private final Set<String> callable = new HashSet<>();

    private final String file;
    private final Map<String, PathSource> outside;
    private final BiFunction<Integer, String, Origin> places;

    /** Whether it can call the macros of its parent, which it does not name. */
    private boolean inherits;

    /**
     * A template file that another template includes.
     *
     * @param name as it is written; null if it is computed
     * @param own the variables that the other template passes
     * @param required whether the file must exist
     * @param optional whether it may not be needed, so that its variables may be unknown
     */
    public record Include(
            @Nullable String name, Map<String, PathSource> own, boolean required, boolean optional, int line) {}

    /**
     * What a template needs wherever it is used.
     *
     * @param uses the external variables, in order
     * @param calls the calls of unknown functions and methods; only a file that includes this one could define them
     * @param guarded the variables that it tests with {@code is defined}. They may be unknown everywhere in it
     */
    public record Needs(
            List<NameUse> uses, List<Include> includes, List<MistakeException> calls, List<String> guarded) {}

    /**
     * @param file the template's name in errors
     * @param outside the variables of the loops around the template
     * @param places returns the location of a word on a line
     */
    public TemplateReads(String file, Map<String, PathSource> outside, BiFunction<Integer, String, Origin> places) {
        this.file = file;
        this.outside = outside;
        this.places = places;
    }

    /** @throws MistakeException if a function or a method cannot exist */
    public static Needs of(Statement root, String file) {
        TemplateReads reads = new TemplateReads(file, Map.of(), (line, word) -> new Origin(file, line, 0));
        root.forEach(reads::declaration);
        reads.visit(root, Set.of());
        if (!reads.calls.isEmpty() && file.equals(MistakeException.IN_PLACE)) {
            throw reads.calls.get(0);
        }
        List<String> guarded =
                reads.uses.stream().flatMap(use -> use.guarded().stream()).toList();
        List<NameUse> names = reads.uses.stream()
                .flatMap(use -> Stream.ofNullable(use.name()))
                .map(use -> guarded.contains(use.name()) ? new NameUse(use.name(), use.part(), true, use.line()) : use)
                .toList();
        return new Needs(names, List.copyOf(reads.includes), List.copyOf(reads.calls), guarded);
    }

    public List<PathUse> uses() {
        return uses;
    }

    public List<Include> includes() {
        return includes;
    }

    /** The paths of the values that it loops over. */
    public List<List<String>> looped() {
        return looped;
    }

    private void declaration(SyntaxNode node) {
        if (node instanceof Statement.Import imported) {
            callable.addAll(imported.names().keySet());
        } else if (node instanceof Statement.Assign set && set.value().kind() == Term.Kind.MACRO) {
            callable.addAll(set.target().names());
        }
        inherits |= node instanceof Statement.Extends;
    }

    public void visit(SyntaxNode node, Set<Mark> marks) {
        if (node instanceof Term term) {
            term(term, marks, List.of(), List.of());
        } else {
            statement(node, with(inherited(marks), Mark.TESTED, false));
        }
    }

    /**
     * @param part the part of the term's value that is read; empty for all of it
     * @param literals what the value is compared with
     */
    private PathSource term(Term term, Set<Mark> marks, List<String> part, List<Object> literals) {
        if (term.kind() == Term.Kind.MACRO || term.kind() == Term.Kind.CAPTURE) {
            boolean macro = term.kind() == Term.Kind.MACRO;
            within(
                    assigned(macro ? term.macro().locals() : List.of()),
                    term.children(),
                    macro ? with(inherited(marks), Mark.BRANCH, true) : marks);
            return PathSource.NONE;
        }
        List<String> written = term.keys();
        return written.isEmpty() ? operands(term, marks, part, literals) : path(term, written, marks, part, literals);
    }

    private void statement(SyntaxNode node, Set<Mark> marks) {
        if (node instanceof Statement.For loop) {
            loop(loop, marks);
        } else if (node instanceof Statement.Assign set) {
            visit(set.value(), with(marks, Mark.LENIENT, true));
            own.putAll(assigned(set.target().names()));
        } else if (node instanceof Statement.With scope) {
            scope.values().values().forEach(value -> visit(value, marks));
            within(assigned(scope.values().keySet()), List.of(scope.body()), marks);
        } else if (node instanceof Statement.Block block) {
            within(Map.of(), block.children(), marks);
        } else {
            List<? extends SyntaxNode> below = node.children();
            for (int i = 0; i < below.size(); i++) {
                visit(below.get(i), node instanceof Statement.Choice && i > 0 ? with(marks, Mark.BRANCH, true) : marks);
            }
            if (node instanceof Statement.Include include) {
                include(include, marks);
            } else if (node instanceof Statement.Import imported) {
                own.putAll(assigned(imported.names().keySet()));
            }
        }
    }

    private void loop(Statement.For loop, Set<Mark> marks) {
        List<String> names = loop.target().names();
        Map<String, PathSource> variables = assigned(List.of("loop"));
        names.forEach(name -> variables.put(name, PathSource.NONE));
        Term items = loop.items();
        if (items.kind() == Term.Kind.METHOD
                && items.name().equals(names.size() == 1 ? "values" : "items")
                && names.size() <= 2) {
            variables.put(names.get(names.size() - 1), item(items.parts().get(0), marks, PathUse.ANY));
        } else if (names.size() == 1) {
            variables.put(names.get(0), item(items, marks, PathUse.LOOPED));
        } else {
            visit(items, marks);
        }
        Set<Mark> inside = with(marks, Mark.BRANCH, true);
        Term filter = loop.filter();
        within(variables, filter == null ? List.of(loop.body()) : List.of(filter, loop.body()), inside);
        within(assigned(variables.keySet()), Stream.ofNullable(loop.otherwise()).toList(), inside);
    }

    /** Visits the list of a loop, and returns one of its items. */
    public PathSource item(Term items, Set<Mark> marks, String step) {
        PathSource list = term(items, marks, List.of(PathUse.ANY, PathUse.ITSELF), List.of());
        if (!list.possible().isEmpty()) {
            looped.add(list.possible());
        }
        return list.at(List.of(step));
    }

    private void within(Map<String, PathSource> variables, List<? extends SyntaxNode> nodes, Set<Mark> marks) {
        Map<String, PathSource> before = new HashMap<>(own);
        own.putAll(variables);
        nodes.forEach(node -> visit(node, marks));
        own.keySet().removeAll(variables.keySet());
        own.putAll(assigned(own.keySet())); // rendering reports a name that is used after its scope
        own.putAll(before);
    }

    /** An assignment may be skipped, so each name can still read what it stood for. */
    private Map<String, PathSource> assigned(Collection<String> names) {
        Map<String, PathSource> variables = new HashMap<>();
        names.forEach(name -> variables.put(name, new PathSource(source(name).possible(), List.of())));
        return variables;
    }

    private PathSource source(String name) {
        return own.getOrDefault(name, outside.getOrDefault(name, new PathSource(List.of(name), List.of(name))));
    }

    private PathSource path(
            Term term, List<String> written, Set<Mark> marks, List<String> part, List<Object> literals) {
        List<Term> indexes = new ArrayList<>();
        Term variable = term;
        for (;
                variable.kind() == Term.Kind.ATTRIBUTE;
                variable = variable.parts().get(0)) {
            indexes.add(0, variable.parts().get(1));
        }
        String name = variable.name();
        String member = indexes.isEmpty() ? null : indexes.get(0).text();
        boolean ofAnsible = AnsibleVariables.has(name);
        NameUse use = ofAnsible || own.containsKey(name) || (callable.contains(name) && member == null)
                ? null
                : new NameUse(
                        name,
                        variable.use().role() == VariableUse.Role.DATA ? null : member,
                        marks.contains(Mark.LENIENT) || mayBeUnknown(marks) || callable.contains(name),
                        variable.line());
        PathSource value = source(name).at(written.subList(1, written.size()));
        List<String> keys = ofAnsible ? List.of() : value.certain();
        uses.add(new PathUse(
                use, value.at(part).possible(), keys, marks, literals, word -> places.apply(term.line(), word)));
        indexes.forEach(index -> visit(index, with(inherited(marks), Mark.UNCHECKED, true)));
        return new PathSource(value.possible(), keys);
    }

    private PathSource operands(Term term, Set<Mark> marks, List<String> part, List<Object> compared) {
        Term.Kind kind = term.kind();
        if (kind == Term.Kind.METHOD || kind == Term.Kind.FUNCTION) {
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
                ? List.of(Objects.requireNonNullElse(term.parts().get(1).text(), PathUse.ANY))
                : List.of();
        List<String> ofFirst = PathSource.longer(step, part);
        if (passesOn(term)) {
            ofFirst = part;
        } else if (kind == Term.Kind.CONDITION || isForMissing(term)) {
            ofFirst = List.of(PathUse.ITSELF);
        }
        PathSource value = PathSource.NONE;
        for (int i = 0; i < term.parts().size(); i++) {
            List<Object> literals = i == 0 && passesOn(term) ? compared : literals(term, i);
            PathSource operand =
                    term(term.parts().get(i), marks(term, i, marks), i == 0 ? ofFirst : List.of(), literals);
            if (i == 0 && (passesOn(term) || !step.isEmpty())) {
                value = new PathSource(operand.at(step).possible(), List.of());
            }
        }
        return value;
    }

    /** Notes the label that {@code term} asks for, if its operand at {@code index} is {@code node.labels}. */
    private void label(Term term, int index) {
        List<String> keys = term.parts().get(index).keys();
        String name = term.parts().get(1 - index).text();
        if (name != null && keys.equals(List.of("node", "labels")) && !own.containsKey("node")) {
            uses.add(new PathUse(
                    null,
                    List.of(),
                    PathSource.longer(keys, List.of(name)),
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
        if (index > 0 && (passed || condition || kind == Term.Kind.CHOICE)) {
            marks.add(Mark.BRANCH);
        }
        return with(marks, Mark.LENIENT, index == 0 && around.contains(Mark.LENIENT));
    }

    private static Set<Mark> inherited(Set<Mark> marks) {
        Set<Mark> kept = EnumSet.of(Mark.WHEN, Mark.TESTED, Mark.BRANCH, Mark.UNCHECKED);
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
                && BuiltinNames.FOR_MISSING.contains(term.name());
    }

    private static boolean passesOn(Term term) {
        return term.kind() == Term.Kind.BRACKETS || (term.kind() == Term.Kind.FILTER && isForMissing(term));
    }

    /** What the operand at {@code index} is compared with; empty unless all of that is literal. */
    private static List<Object> literals(Term term, int index) {
        if (term.kind() != Term.Kind.COMPARISON) {
            return List.of();
        }
        Term other = term.parts().get(1 - index);
        List<Term> values = switch (term.name()) {
            case "==", "!=" -> List.of(other);
            case "in", "not in" -> index == 0 && other.kind() == Term.Kind.LIST ? other.parts() : List.of();
            default -> List.of();
        };
        return values.stream().allMatch(value -> value.kind() == Term.Kind.LITERAL)
                ? values.stream()
                        .flatMap(value -> Stream.ofNullable(value.constant()))
                        .toList()
                : List.of();
    }

    private void call(Term call) {
        String name = call.name();
        if (call.kind() == Term.Kind.FUNCTION) {
            if (!inherits
                    && !BuiltinNames.FUNCTIONS.contains(name)
                    && !callable.contains(name)
                    && !own.containsKey(name)) {
                calls.add(unknownFunction(call, file));
            }
            return;
        }
        Term owner = call.parts().get(0);
        if (!(owner.kind() == Term.Kind.VARIABLE && callable.contains(owner.name()))
                && !Methods.names().contains(name)
                && !name.equals("cycle")) {
            String hint = BuiltinNames.filter(name) != null
                    ? Messages.text("Jinja.write", "| " + name)
                    : Suggest.hint(name, Methods.names());
            calls.add(new MistakeException(
                    Messages.text("TemplateReads.unknown", "method", name), hint, file, call.line()));
        }
    }

    public static MistakeException unknownFunction(Term call, String file) {
        return new MistakeException(
                Messages.text("TemplateReads.unknown", "function", call.name()),
                BuiltinNames.functionHint(call.name()),
                file,
                call.line());
    }

    /** In a file, a variable may be unknown where it is not evaluated. Otherwise rendering reports it. */
    private boolean mayBeUnknown(Set<Mark> marks) {
        return marks.contains(Mark.BRANCH) && !file.equals(MistakeException.IN_PLACE);
    }

    private void include(Statement.Include include, Set<Mark> marks) {
        Set<String> given = new HashSet<>(own.keySet());
        given.addAll(callable);
        Term more = include.variables();
        for (int i = 0; more != null && i < more.parts().size(); i += 2) {
            Optional.ofNullable(more.parts().get(i).text()).ifPresent(given::add);
        }
        includes.add(new Include(
                include.file().text(), assigned(given), !include.optional(), mayBeUnknown(marks), include.line()));
    }
}
