package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.error.AttributeNotFoundException;
import io.pebbletemplates.pebble.error.RootAttributeNotFoundException;
import io.pebbletemplates.pebble.extension.escaper.SafeString;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.GlobalContext;
import io.pebbletemplates.pebble.template.MacroAttributeProvider;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads variables, mapping keys and list positions. Java methods and fields cannot be reached, so that {@code
 * item.size} always means the key {@code size}.
 */
final class DataAttributes {

    /** The variable that holds the variables as they were before the template set any. No template can write it. */
    static final String GIVEN = "given variables";

    private DataAttributes() {}

    static Term variable(String name, boolean jinja, int line) {
        return new Term(Term.Kind.VARIABLE, name, List.of(), line, (self, context) -> {
            ScopeChain scopes = context.getScopeChain();
            Object value = scopes.get(name);
            boolean ofPebble =
                    value instanceof Locale || value instanceof PebbleTemplateImpl || value instanceof GlobalContext;
            if (!ofPebble && (value != null || scopes.containsKey(name))) {
                return jinja && value == null ? unset(name, scopes::get) : value;
            } else if (jinja) {
                Object known = scopes.get(GIVEN) instanceof SharedName.Given given
                        ? AnsibleVariables.value(name, given.variables()::get)
                        : null;
                return known != null ? known : new Undefined(() -> new UnknownVariable(name, line, self.getName()));
            } else if (context.isStrictVariables()) {
                throw noValue(name, line, self);
            }
            return null;
        });
    }

    /** What Jinja sees of a variable that is null. */
    private static @Nullable Object unset(String name, Function<String, @Nullable Object> variables) {
        return variables.apply(KnownKeys.CONFIGURATION) instanceof KnownKeys keys && keys.isUnset(name)
                ? Undefined.EMPTY
                : null;
    }

    static Term attribute(Expression<?> owner, Expression<?> key, boolean jinja, int line) {
        List<Expression<?>> parts = List.of(owner, key);
        // A fact is null if the host lacks its subject, or has not been asked yet.
        boolean fact = jinja
                && Nodes.any(
                        owner,
                        term -> term.kind() == Term.Kind.VARIABLE && term.name().equals("facts"));
        return new Term(Term.Kind.ATTRIBUTE, "", parts, line, (self, context) -> {
            Object given = owner.evaluate(self, context);
            Object route = Unknown.route(given);
            Object value = route == null ? given : route;
            Object name = plain(key.evaluate(self, context));
            if (value instanceof MacroAttributeProvider imported) {
                return imported.macro(context, String.valueOf(name), Calls.Given.NONE.node(line), false, line);
            } else if (value instanceof Undefined) {
                return jinja ? value : Undefined.used(value);
            }
            Object found = jinja ? Python.item(value, name, Absent.VALUE) : find(value, name);
            if (jinja && fact && (found == null || found == Absent.VALUE)) {
                return Undefined.EMPTY;
            } else if (found != Absent.VALUE || (!jinja && !context.isStrictVariables())) {
                return found == Absent.VALUE ? null : found;
            }
            Supplier<RuntimeException> error = () -> value != null
                    ? new UnknownPart(String.valueOf(name), keys(value), line, self.getName())
                    : noValue(
                            owner instanceof Term term && term.kind() == Term.Kind.VARIABLE
                                    ? term.name()
                                    : String.valueOf(name),
                            line,
                            self);
            if (jinja) {
                return new Undefined(error);
            }
            throw error.get();
        });
    }

    private enum Absent {
        VALUE
    }

    private static RuntimeException noValue(String name, int line, PebbleTemplateImpl self) {
        return new RootAttributeNotFoundException(
                null, Messages.text("ItemReader.noValue", name), name, line, self.getName());
    }

    private static @Nullable Object find(@Nullable Object value, @Nullable Object name) {
        String key = String.valueOf(name);
        if (value instanceof Map<?, ?> mapping) {
            Map<?, ?> map = KnownKeys.all(mapping);
            Object found = map.get(key);
            if (found != null || map.containsKey(key)) {
                return found;
            }
            return name instanceof String ? Absent.VALUE : Python.item(value, name, Absent.VALUE);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return key.equals("key")
                    ? entry.getKey()
                    : key.equals("value") ? entry.getValue() : find(entry.getKey(), name);
        } else if (value instanceof List<?> list && isPosition(key, list.size())) {
            return list.get(Integer.parseInt(key));
        }
        return value == null ? Absent.VALUE : Python.item(value, name, Absent.VALUE);
    }

    /** A value for an operator or a filter. In a loop over a mapping, the entry itself stands for its key. */
    static @Nullable Object plain(@Nullable Object value) {
        if (value instanceof String || value instanceof Number || value instanceof Boolean) {
            return value; // most values; testing for an interface is much slower
        }
        return value instanceof Map.Entry<?, ?> entry ? entry.getKey() : unwrapped(value);
    }

    /** The result of one of Pebble's macros as a string; any other value as it is. */
    static @Nullable Object unwrapped(@Nullable Object value) {
        return value instanceof SafeString ? value.toString() : value;
    }

    /** The keys of a mapping, or the indexes of a list. */
    static Set<String> keys(@Nullable Object value) {
        Set<String> keys = new TreeSet<>(value instanceof Map.Entry ? Set.of("key", "value") : Set.of());
        if (value instanceof List<?> list) {
            IntStream.range(0, list.size()).forEach(position -> keys.add(Integer.toString(position)));
        }
        map(value).keySet().forEach(key -> keys.add(String.valueOf(key)));
        return keys;
    }

    /** The value at a mapping key or list index; null if there is none. */
    static @Nullable Object child(@Nullable Object value, String key) {
        return value instanceof List<?> list
                ? isPosition(key, list.size()) ? list.get(Integer.parseInt(key)) : null
                : map(value).get(key);
    }

    private static Map<?, ?> map(@Nullable Object instance) {
        return instance instanceof Map<?, ?> map ? KnownKeys.all(map) : Map.of();
    }

    private static boolean isPosition(String text, int size) {
        return !text.isEmpty()
                && text.length() < 10
                && text.chars().allMatch(c -> c >= '0' && c <= '9')
                && Integer.parseInt(text) < size;
    }

    /** Thrown if Jinja uses a variable that does not exist. */
    static final class UnknownVariable extends RootAttributeNotFoundException {

        private static final long serialVersionUID = 1L;

        UnknownVariable(String name, int line, String file) {
            super(null, Messages.text("VariableNames.unknownVariable", name), name, line, file);
        }
    }

    /** Thrown if a path has no value. {@code default} and {@code is defined} catch this. */
    static final class UnknownPart extends AttributeNotFoundException {

        private static final long serialVersionUID = 1L;

        private final transient Set<String> known;

        UnknownPart(String name, Set<String> known, int line, String file) {
            super(null, Messages.text("TemplateErrors.unknownName", name), name, line, file);
            this.known = known;
        }

        /** The names that are valid at that point in the path. */
        Set<String> known() {
            return known;
        }
    }
}
