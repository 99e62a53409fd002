package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Tuple;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.node.ArgumentsNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.NamedArgumentNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.RenderableNodeExpression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.Scope;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.io.Writer;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Macros with Jinja's meaning. Unlike Pebble's, they are values, and they see the variables around their definition. */
final class Macros {

    static final String CALLER = "caller";

    private static final List<String> SPECIAL = List.of(CALLER, "varargs", "kwargs");

    private Macros() {}

    static Statement definition(String name, ArgumentsNode parameters, BodyNode body, int line) {
        return Statement.assignment(new AssignedNames(name, List.of()), macro(parameters, body, line), true, line);
    }

    /** The term whose value is the macro. */
    static Term macro(ArgumentsNode parameters, BodyNode body, int line) {
        List<NamedArgumentNode> declared = parameters.getNamedArgs();
        List<String> names = declared.stream().map(NamedArgumentNode::getName).toList();
        List<String> locals = Stream.concat(names.stream(), SPECIAL.stream()).toList();
        boolean open = Nodes.any(
                body, term -> term.kind() == Term.Kind.VARIABLE && term.name().matches("varargs|kwargs"));
        List<String> accepted =
                Stream.concat(names.stream(), Stream.of(open ? "*" : CALLER)).toList();
        Expression<?> text = new RenderableNodeExpression(
                new Statement(List.of(), List.of(), body, locals, line, body::render), line);
        return new Term(Term.Kind.OTHER, "macro", List.of(text), line, (self, context) -> {
            Map<String, @Nullable Object> outer =
                    new Visible(context.getScopeChain().getGlobalScopes());
            return new Builtin(accepted, (input, args) -> {
                RenderLimit.count(context, Messages.text("Language.macro"), line, self.getName());
                Map<String, @Nullable Object> scope = new HashMap<>();
                EvaluationContextImpl inner = Condition.context(self, context, true, scopes(outer, scope));
                for (NamedArgumentNode parameter : declared) {
                    String name = parameter.getName();
                    Expression<?> otherwise = parameter.getValueExpression();
                    scope.put(
                            name,
                            args.given(name)
                                    ? args.raw(name)
                                    : otherwise != null
                                            ? otherwise.evaluate(self, inner)
                                            : new Undefined(() -> new MistakeException(
                                                    Messages.text("Macros.missingArgument", name),
                                                    line,
                                                    self.getName())));
                }
                Map<String, @Nullable Object> named = new LinkedHashMap<>(args.named());
                if (named.containsKey(CALLER)) {
                    scope.put(CALLER, named.remove(CALLER));
                }
                named.keySet().removeAll(names);
                scope.put("kwargs", named);
                scope.put("varargs", new Tuple(args.from(names.size())));
                return text.evaluate(self, inner);
            });
        });
    }

    /**
     * {@code import} and {@code from}.
     *
     * @param names for each new variable, its name in the file; empty for the whole file
     */
    static Statement imports(
            Expression<?> file, Map<String, String> names, boolean withContext, Pebble pebble, int line) {
        return new Statement(
                List.of(file), List.copyOf(names.keySet()), null, List.of(), line, (self, writer, context) -> {
                    RenderLimit.count(context, Messages.text("IncludedFile.template"), line, self.getName());
                    String path = pebble.near(self.getName(), Python.str(file.evaluate(self, context)));
                    if (!pebble.has(path)) {
                        throw new IllegalArgumentException(Messages.text("Macros.noSuchFile"));
                    }
                    Compiled template = pebble.file(path);
                    Map<String, @Nullable Object> defined = new HashMap<>();
                    Map<String, @Nullable Object> outer =
                            withContext ? new Visible(context.getScopeChain().getGlobalScopes()) : new HashMap<>();
                    template.getRootNode()
                            .render(
                                    template,
                                    Writer.nullWriter(),
                                    Condition.context(template, context, true, scopes(outer, defined)));
                    names.forEach((name, there) -> {
                        if (!there.isEmpty() && !defined.containsKey(there)) {
                            throw new DataAttributes.UnknownPart(
                                    there, new TreeSet<>(defined.keySet()), line, self.getName());
                        }
                        context.getScopeChain().put(name, there.isEmpty() ? defined : defined.get(there));
                    });
                });
    }

    private static ScopeChain scopes(Map<String, @Nullable Object> outer, Map<String, @Nullable Object> inner) {
        ScopeChain scopes = new ScopeChain();
        scopes.pushScope(outer);
        scopes.pushScope(inner);
        return scopes;
    }

    /** The current variables of some scopes, of which the first is the innermost. */
    private static final class Visible extends AbstractMap<String, @Nullable Object> {

        private final List<Scope> scopes;

        Visible(List<Scope> scopes) {
            this.scopes = scopes;
        }

        @Override
        public boolean containsKey(@Nullable Object key) {
            return scopes.stream().anyMatch(scope -> scope.containsKey(String.valueOf(key)));
        }

        @Override
        public @Nullable Object get(@Nullable Object key) {
            String name = String.valueOf(key);
            return scopes.stream()
                    .filter(scope -> scope.containsKey(name))
                    .findFirst()
                    .map(scope -> scope.get(name))
                    .orElse(null);
        }

        @Override
        public Set<Entry<String, @Nullable Object>> entrySet() {
            Map<String, @Nullable Object> all = new HashMap<>();
            scopes.forEach(scope -> scope.getKeys().forEach(key -> all.put(key, get(key))));
            return all.entrySet();
        }
    }
}
