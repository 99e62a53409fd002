package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Meanings;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A variable such as {@code host}, which is built in, but can also be a key of the data. It means the data where only
 * that makes sense. Anywhere else it is the built-in value, with a warning.
 */
public final class SharedName implements Term.Rule {

    public static final Set<String> ALL = Set.of("node", "os", "host", "facts", "item", "key");

    /** The variable that holds the {@link Data}. No template can write this name. */
    private static final String DATA = "data of the module";

    /** The filters and methods that make sense for a built-in mapping. */
    private static final Pattern OF_MAPPINGS =
            Pattern.compile("(to_(nice_)?|to)?(json|yaml)|dict2items|dictsort|items|keys|values|get|copy"
                    + "|combine|merge|without|lines|length|count|list|sort|urlencode|extract");

    /** How a template uses the name. */
    enum Use {
        /** As a string, a number or a condition. */
        SCALAR,
        /** Like {@link #SCALAR}, before {@code default}. */
        OPTIONAL,
        /** Before a key. */
        MEMBER,
        OTHER,
        /** {@code suil.data('name')} */
        DATA,
        /** {@code suil.builtin('name')} */
        BUILT_IN
    }

    /** The configuration of a module. It is no map itself, so that it is not copied with the variables. */
    private record Data(Map<String, @Nullable Object> written) {}

    /** The variables before a template sets any. */
    record Given(Map<String, @Nullable Object> variables) {}

    private final Term plain;
    private final boolean jinja;
    private Use use;
    private @Nullable String member;

    private SharedName(Term plain, boolean jinja, Use use) {
        this.plain = plain;
        this.jinja = jinja;
        this.use = use;
    }

    /** Keeps {@code configuration} where no name hides it. */
    public static void addTo(Map<String, @Nullable Object> variables, Map<String, @Nullable Object> configuration) {
        variables.put(DATA, new Data(configuration));
    }

    /** The term for any variable. */
    static Term variable(String name, boolean jinja, int line) {
        return ALL.contains(name) ? term(name, jinja, line, Use.OTHER) : DataAttributes.variable(name, jinja, line);
    }

    /** The term for {@code suil.data('name')} or {@code suil.builtin('name')}. */
    static Term spelled(boolean data, Calls.Given given, boolean jinja, int line, String file) {
        String name =
                given.after(null).size() == 1 ? Term.text(given.after(null).get(0)) : null;
        if (name == null || !(data || ALL.contains(name))) {
            throw new MistakeException(
                    data
                            ? Messages.text("SharedName.dataTakes")
                            : Messages.text("SharedName.builtinTakes", String.join(", ", new TreeSet<>(ALL))),
                    line,
                    file);
        }
        return term(name, jinja, line, data ? Use.DATA : Use.BUILT_IN);
    }

    private static Term term(String name, boolean jinja, int line, Use use) {
        return new Term(
                Term.Kind.VARIABLE,
                name,
                List.of(),
                line,
                new SharedName(DataAttributes.variable(name, jinja, line), jinja, use));
    }

    /** Whether {@code variable} is {@code suil.data('name')}. */
    static boolean meansData(Term variable) {
        return variable.rule() instanceof SharedName name && name.use == Use.DATA;
    }

    /** Tells the names below {@code node} how they are used. Called once, when the template is compiled. */
    static void findUses(Node node, Use use) {
        if (node instanceof Term term && term.rule() instanceof SharedName name && name.use == Use.OTHER) {
            name.use = use;
        }
        List<Node> below = Nodes.below(node);
        for (int i = 0; i < below.size(); i++) {
            findUses(
                    below.get(i),
                    node instanceof Term term
                            ? ofPart(term, i, use)
                            : node instanceof Printed ? Use.SCALAR : Use.OTHER);
        }
        if (Term.is(node, Term.Kind.ATTRIBUTE)
                && below.get(0) instanceof Term owner
                && owner.rule() instanceof SharedName name
                && name.use == Use.OTHER
                && below.get(1) instanceof Term key
                && key.kind() == Term.Kind.LITERAL
                && key.constant() != null) {
            name.use = Use.MEMBER;
            name.member = key.constant().toString();
        }
    }

    private static Use ofPart(Term term, int position, Use whole) {
        return switch (term.kind()) {
            case BRACKETS, CHOICE, LOGIC, OTHER -> term.name().equals(Term.SLICE) ? Use.SCALAR : whole;
            case FILTER, METHOD ->
                Calls.FOR_MISSING.contains(term.name())
                        ? whole == Use.SCALAR && position == 0 ? Use.OPTIONAL : whole
                        : OF_MAPPINGS.matcher(term.name()).matches() ? Use.OTHER : Use.SCALAR;
            case COMPARISON -> term.name().endsWith("in") && position == 1 ? Use.OTHER : Use.SCALAR;
            case ATTRIBUTE -> position == 0 ? Use.OTHER : Use.SCALAR;
            case FUNCTION -> Use.OTHER;
            default -> Use.SCALAR;
        };
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a variable of the template itself can have an equal value
    public @Nullable Object apply(PebbleTemplateImpl self, EvaluationContextImpl context) {
        String name = plain.name();
        if (!(context.getScopeChain().get(DataAttributes.GIVEN) instanceof Given given)) {
            return plain.calculate(self, context);
        }
        boolean spelled = use == Use.DATA || use == Use.BUILT_IN;
        if (!spelled && context.getScopeChain().get(name) != given.variables().get(name)) {
            return plain.calculate(self, context);
        }
        if (!meansData(given.variables(), name, use, member, Rendering::warn)) {
            return use == Use.BUILT_IN && given.variables().get(name) != null
                    ? given.variables().get(name)
                    : plain.calculate(self, context);
        }
        Map<String, @Nullable Object> data = data(given.variables());
        Object value = KnownKeys.all(data).get(name);
        return value == null && jinja && !data.containsKey(name) ? Undefined.EMPTY : value;
    }

    /** The value of the first key of a dotted path. */
    static @Nullable Object first(
            Map<String, @Nullable Object> variables, List<String> path, Consumer<Supplier<Meanings.Note>> warn) {
        String name = path.get(0);
        boolean data = ALL.contains(name)
                && meansData(
                        variables,
                        name,
                        path.size() == 1 ? Use.SCALAR : Use.MEMBER,
                        path.size() == 1 ? null : path.get(1),
                        warn);
        return data ? KnownKeys.all(data(variables)).get(name) : variables.get(name);
    }

    private static boolean meansData(
            Map<String, @Nullable Object> variables,
            String name,
            Use use,
            @Nullable String member,
            Consumer<Supplier<Meanings.Note>> warn) {
        Map<String, @Nullable Object> data = data(variables);
        Object builtIn = variables.get(name);
        boolean known = KnownKeys.all(data).containsKey(name);
        boolean ofEach = name.equals("item") || name.equals("key");
        boolean means = switch (use) {
            case DATA -> true;
            case BUILT_IN -> false;
            case SCALAR -> known && !ofEach;
            case OPTIONAL -> !ofEach && variables.containsKey(DATA);
            case MEMBER -> known && !ofEach && !DataAttributes.keys(builtIn).contains(member);
            case OTHER -> false;
        };
        if (!means && use != Use.BUILT_IN && data.containsKey(name) && !Objects.equals(data.get(name), builtIn)) {
            warn.accept(() -> new Meanings.Note(
                    Messages.text("SharedName.hidden", name), Messages.text("SharedName.hiddenHint", name)));
        }
        return means;
    }

    private static Map<String, @Nullable Object> data(Map<String, @Nullable Object> variables) {
        return variables.get(DATA) instanceof Data data ? data.written() : Map.of();
    }
}
