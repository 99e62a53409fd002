package dev.suil.internal.template;

import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.python.Meanings;
import dev.suil.internal.template.python.Methods;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.error.AttributeNotFoundException;
import io.pebbletemplates.pebble.node.ArgumentsNode;
import io.pebbletemplates.pebble.node.NamedArgumentNode;
import io.pebbletemplates.pebble.node.PositionalArgumentNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.MacroAttributeProvider;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds the terms that call a filter, test, method or function. Where both suil and Jinja have a name, Jinja's is
 * used if the module asks for it, or if suil's does not take the arguments.
 *
 * @param file the template's name in errors
 */
record Calls(boolean jinja, String file) implements Builtin.Library {

    /** The filters and tests whose input may be missing. */
    static final Set<String> FOR_MISSING = Set.of("default", "d", "defined", "undefined");

    /** The names in {@link Builtins#FUNCTIONS}. Loading that class takes time, and most modules do not need it. */
    static final Set<String> FUNCTIONS = Set.of("range", "dict", "namespace");

    /** The filters with which Ansible's templates spell a boolean. */
    private static final Set<String> TO_TEXT = Set.of("lower", "upper", "string");

    /** The arguments of a call, as they are written. */
    record Given(List<Expression<?>> positional, Map<String, Expression<?>> named) {

        static final Given NONE = new Given(List.of(), Map.of());

        List<Expression<?>> after(@Nullable Expression<?> input) {
            List<Expression<?>> all = new ArrayList<>(input == null ? List.of() : List.of(input));
            all.addAll(positional);
            all.addAll(named.values());
            return all;
        }

        @Nullable
        List<String> names() {
            return named.isEmpty() ? null : List.copyOf(named.keySet());
        }

        ArgumentsNode node(int line) {
            List<NamedArgumentNode> names = new ArrayList<>();
            named.forEach((name, value) -> names.add(new NamedArgumentNode(name, value)));
            return new ArgumentsNode(
                    positional.stream().map(PositionalArgumentNode::new).toList(), names, line);
        }
    }

    @Override
    public Builtin filter(String name) {
        return byName(name, Term.Kind.FILTER);
    }

    @Override
    public Builtin test(String name) {
        return byName(name, Term.Kind.TEST);
    }

    /** A filter or test whose name is a value, which messages must not show. */
    private Builtin byName(String written, Term.Kind kind) {
        String name = shortName(written);
        if (!exists(kind, name)) {
            throw new IllegalArgumentException(Messages.text("Calls.unknownByName"));
        }
        return new Builtin(
                List.of("*"),
                (input, args) -> Rendering.call(
                        name,
                        input,
                        args,
                        () -> result(
                                name,
                                input,
                                find(
                                                kind,
                                                name,
                                                args.positional().size(),
                                                args.named().keySet())
                                        .call(input, args.positional(), args.named(), this))));
    }

    /** A filter such as {@code string} makes an ordinary string of a word that means a boolean. */
    private static @Nullable Object result(String name, @Nullable Object input, @Nullable Object result) {
        return input instanceof String && !SecretTrail.SELECTING.contains(name) ? BareWords.quoted(result) : result;
    }

    private static String shortName(String name) {
        return name.startsWith("ansible.builtin.") ? name.substring(name.lastIndexOf('.') + 1) : name;
    }

    private static boolean exists(Term.Kind kind, String name) {
        return (kind == Term.Kind.FILTER ? Filters.all() : Tests.all()).containsKey(name)
                || (kind == Term.Kind.FILTER ? Builtins.FILTERS : Builtins.TESTS).containsKey(name);
    }

    private static Set<String> names(Term.Kind kind) {
        Set<String> names = new TreeSet<>((kind == Term.Kind.FILTER ? Filters.all() : Tests.all()).keySet());
        names.addAll((kind == Term.Kind.FILTER ? Builtins.FILTERS : Builtins.TESTS).keySet());
        return names;
    }

    private Builtin find(Term.Kind kind, String name, int positional, Set<String> named) {
        Builtin own = (kind == Term.Kind.FILTER ? Filters.all() : Tests.all()).get(name);
        if (own != null && !jinja && own.accepts(positional, named)) {
            boolean missing = FOR_MISSING.contains(name);
            return new Builtin(
                    own.parameters(),
                    (x, args) -> own.rule().apply(missing && x instanceof Undefined ? null : Undefined.used(x), args));
        }
        Builtin other = (kind == Term.Kind.FILTER ? Builtins.FILTERS : Builtins.TESTS).get(name);
        if (other != null) {
            // In suil's own language, a missing value is null.
            return jinja
                    ? other
                    : new Builtin(
                            other.parameters(), (x, args) -> other.rule().apply(x == null ? Undefined.EMPTY : x, args));
        }
        Builtin only = Objects.requireNonNull(own);
        return new Builtin(only.parameters(), (x, args) -> { Object result = only.rule().apply(Undefined.used(x), args); return result == null && x instanceof Undefined ? x : result; });
    }

    private void requireKnown(Term.Kind kind, String name, int line) {
        boolean filter = kind == Term.Kind.FILTER;
        if (!(filter ? Filters.all() : Tests.all()).containsKey(name)
                && !(filter ? Builtins.FILTERS : Builtins.TESTS).containsKey(name)) {
            throw new MistakeException(
                    Messages.text("TemplateReads.unknown", filter ? "filter" : "test", name),
                    Jinja.filter(name).orElseGet(() -> Suggest.hint(name, names(kind))),
                    line,
                    file);
        }
    }

    /** Whether a test can have an argument, which then needs no brackets. */
    static boolean takesArgument(String test) {
        Builtin known = (Tests.all().containsKey(test) ? Tests.all() : Builtins.TESTS).get(shortName(test));
        return known != null && !known.parameters().isEmpty();
    }

    /** A filter or a test. */
    Term applied(Term.Kind kind, String written, Expression<?> input, Given given, int line) {
        String name = shortName(written);
        requireKnown(kind, name, line);
        Builtin builtin =
                find(kind, name, given.positional().size(), given.named().keySet());
        if (!builtin.accepts(given.positional().size(), given.named().keySet())) {
            throw new MistakeException("'" + name + "': " + builtin.usage(), line, file);
        }
        int nested = switch (name) {
            case "map", "select", "reject" -> 0;
            case "selectattr", "rejectattr" -> 1;
            default -> -1;
        };
        String other = nested >= 0 && nested < given.positional().size()
                ? Term.text(given.positional().get(nested))
                : null;
        if (other != null) {
            requireKnown(name.equals("map") ? Term.Kind.FILTER : Term.Kind.TEST, shortName(other), line);
        }
        Expression<?> source = !jinja && name.equals("ternary") ? new Operators(false).condition(input) : input;
        boolean timed = kind == Term.Kind.FILTER && !FOR_MISSING.contains(name);
        boolean catches = !jinja && FOR_MISSING.contains(name);
        return new Term(kind, name, given.after(source), line, given.names(), (self, context) -> {
            Object value;
            try {
                value = source.evaluate(self, context);
            } catch (AttributeNotFoundException e) {
                if (!catches) {
                    throw e;
                }
                value = null;
            }
            if (timed) {
                RenderLimit.checkTime(line, file);
            }
            Boolean word = jinja && kind == Term.Kind.FILTER && TO_TEXT.contains(name) ? BareWords.truth(value) : null;
            if (word != null) {
                String text = String.valueOf(value);
                Rendering.warn(() -> new Meanings.Note(
                        Messages.text("Calls.wordAsText", name, text, word),
                        Messages.text("Calls.wordAsTextHint", name)));
            }
            return result(
                    name,
                    value,
                    call(builtin, catches ? DataAttributes.unwrapped(value) : value(value), given, self, context));
        });
    }

    Term method(Expression<?> input, String name, Given given, int line) {
        ArgumentsNode arguments = given.node(line);
        return new Term(Term.Kind.METHOD, name, given.after(input), line, given.names(), (self, context) -> {
            Object value = value(input.evaluate(self, context));
            if (value instanceof MacroAttributeProvider imported) {
                return imported.macro(context, name, arguments, false, line);
            } else if (Rendering.isUnknown(value) || Rendering.guardsFor(value) != null) {
                return Term.values(given.after(null), self, context); // the result becomes a digest of them
            } else if (jinja ? Undefined.EMPTY.equals(value) : value == null && !context.isStrictVariables()) {
                return value;
            }
            Builtin method = Python.item(Undefined.used(value), name, null) instanceof Builtin macro
                    ? macro
                    : Methods.find(value, name);
            if (method == null) {
                throw new IllegalArgumentException(Messages.text("Calls.noMethod", Python.kind(value)));
            }
            RenderLimit.checkTime(line, file);
            try {
                return result(name, value, call(method, value, given, self, context));
            } catch (UnsupportedOperationException e) {
                throw new IllegalArgumentException(Messages.text("Methods.readOnly"), e);
            }
        });
    }

    Term function(String name, Given given, int line) {
        ArgumentsNode arguments = given.node(line);
        boolean inclusive = !jinja && name.equals("range") && given.after(null).size() == 2;
        Builtin builtin = inclusive ? Tests.RANGE : FUNCTIONS.contains(name) ? Builtins.FUNCTIONS.get(name) : null;
        return new Term(Term.Kind.FUNCTION, name, given.after(null), line, (self, context) -> {
            if (context.getScopeChain().get(name) instanceof Builtin macro) {
                return call(macro, null, given, self, context);
            } else if (builtin != null && (name.equals("range") || !self.hasMacro(name))) {
                return call(builtin, null, given, self, context);
            } else if (jinja) {
                throw new MistakeException(
                        Messages.text("TemplateReads.unknown", "function", name), Jinja.function(name), line, file);
            }
            return self.macro(context, name, arguments, false, line);
        });
    }

    private @Nullable Object value(@Nullable Object value) {
        return jinja ? value : DataAttributes.plain(value);
    }

    private @Nullable Object call(
            Builtin builtin,
            @Nullable Object input,
            Given given,
            PebbleTemplateImpl self,
            EvaluationContextImpl context) {
        List<@Nullable Object> positional = new ArrayList<>(given.positional().size());
        for (int i = 0; i < given.positional().size(); i++) {
            positional.add(value(given.positional().get(i).evaluate(self, context)));
        }
        Map<String, @Nullable Object> named = given.named().isEmpty() ? Map.of() : new LinkedHashMap<>();
        if (!given.named().isEmpty()) {
            given.named().forEach((name, argument) -> named.put(name, value(argument.evaluate(self, context))));
        }
        Object result = builtin.call(input, positional, named, this);
        if (!(result instanceof Boolean || result instanceof Number)) {
            ValueOperator.checkSize(result);
        }
        return result instanceof Undefined && !jinja ? null : result;
    }
}
