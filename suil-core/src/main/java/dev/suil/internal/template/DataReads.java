package dev.suil.internal.template;

import io.pebbletemplates.pebble.node.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the paths into the data that the strings, expressions and templates of a module can read. A path stands for
 * everything below it, unless it ends in {@link #ITSELF}. In doubt, more is read.
 *
 * <p>A scope has the path that each variable of a loop stands for. That path is empty if the value is not in the data.
 */
public final class DataReads {

    /** Ends a path whose value is only tested or counted. */
    public static final String ITSELF = "\0itself";

    /** With these, a file can see the variables of a loop in another file. */
    private static final Pattern SHARES_VARIABLES = Pattern.compile("%[-+]?\\s*(import|from|extends)\\b|#jinja2");

    /** The default values of a macro's arguments are not in the syntax tree. */
    private static final Pattern MACRO_DEFAULT = Pattern.compile("%[-+]?\\s*(macro|call)\\b[^%]*=");

    private final Templates templates;
    private final Set<List<String>> paths = new HashSet<>();
    private final Set<List<String>> looped = new HashSet<>();
    private final Set<String> open = new HashSet<>();

    /** Whether any template may be rendered in any loop. */
    private boolean anyFile;

    public DataReads(Templates templates) {
        this.templates = templates;
    }

    /** @param files the names of all template files of the module */
    public Set<List<String>> paths(List<String> files) {
        if (anyFile) {
            files.forEach(name -> file(name, Map.of()));
            paths.addAll(looped);
        }
        return Set.copyOf(paths);
    }

    public void text(Text text, Map<String, List<String>> scope) {
        if (text instanceof PebbleText compiled) {
            source(compiled.source());
            visit(compiled.template().body(), scope, compiled.template().getName());
        } else if (text instanceof Text.YesOrNo one) {
            condition(one.condition(), scope);
        } else if (text instanceof Text.Assignment one) {
            text(one.value(), scope);
        } else if (text instanceof Text.Assignments some) {
            text(some.text(), scope);
        }
    }

    public void condition(Expression condition, Map<String, List<String>> scope) {
        if (condition instanceof Expression.All all) {
            all.conditions().forEach(one -> condition(one, scope));
        } else {
            add(longer(value(condition, scope), ITSELF));
        }
    }

    /** Returns the path of an item of {@code items}. */
    public List<String> each(Expression items, Map<String, List<String>> scope) {
        return loopOver(value(items, scope), PathUse.ANY);
    }

    /** Adds the template file that {@code name} names. */
    public void template(Text name, Map<String, List<String>> scope) {
        file(name instanceof Text.Literal literal ? literal.text() : null, scope);
    }

    /** @param name null if it is computed */
    private void file(@Nullable String name, Map<String, List<String>> scope) {
        if (name == null || !open.add(name)) {
            anyFile = true;
            return;
        }
        try {
            source(templates.source(name));
            text(templates.file(name), scope);
        } catch (TemplateException e) {
            paths.add(List.of()); // it may read anything; its error is reported where it is used
        } finally {
            open.remove(name);
        }
    }

    private void source(String source) {
        anyFile |= SHARES_VARIABLES.matcher(source).find();
        if (MACRO_DEFAULT.matcher(source).find()) {
            paths.add(List.of());
        }
    }

    private List<String> value(Expression expression, Map<String, List<String>> scope) {
        if (expression instanceof PebbleText compiled) {
            Node only = compiled.template().expression();
            return only == null
                    ? List.of()
                    : value(only, scope, compiled.template().getName());
        }
        return expression.path().map(path -> resolved(path.segments(), scope)).orElse(List.of());
    }

    /** Returns the path whose value {@code node} has, without adding it. Adds everything else that it reads. */
    private List<String> value(Node node, Map<String, List<String>> scope, String file) {
        List<Node> below = Nodes.below(node);
        if (!(node instanceof Term term)) {
            statement(node, scope, file);
            return List.of();
        } else if (term.kind() == Term.Kind.VARIABLE) {
            return resolved(List.of(term.name()), scope);
        } else if (below.isEmpty()) {
            return List.of();
        }
        List<String> first = value(below.get(0), scope, file);
        below.subList(1, below.size()).forEach(one -> visit(one, scope, file));
        boolean forMissing = Calls.FOR_MISSING.contains(term.name());
        if (term.kind() == Term.Kind.ATTRIBUTE) {
            String key = Term.text(below.get(1));
            anyFile |= "previtem".equals(key) || "nextitem".equals(key);
            return longer(first, key == null ? PathUse.ANY : key);
        } else if (term.kind() == Term.Kind.BRACKETS || (term.kind() == Term.Kind.FILTER && forMissing)) {
            return first;
        }
        boolean tested = term.kind() == Term.Kind.CONDITION || (term.kind() == Term.Kind.TEST && forMissing);
        add(tested ? longer(first, ITSELF) : first);
        return List.of();
    }

    private void visit(Node node, Map<String, List<String>> scope, String file) {
        add(value(node, scope, file));
    }

    private void statement(Node node, Map<String, List<String>> scope, String file) {
        if (node instanceof Loop loop) {
            Map<String, List<String>> inside = enter(loop, scope, file);
            Stream.<Node>ofNullable(loop.filter()).forEach(one -> visit(one, inside, file));
            visit(loop.body(), inside, file);
            Stream.<Node>ofNullable(loop.otherwise()).forEach(one -> visit(one, scope, file));
            return;
        }
        Nodes.below(node).forEach(one -> visit(one, scope, file));
        if (node instanceof IncludedFile include) {
            String name = Term.text(include.file());
            file(name == null ? null : include.pebble().near(file, name), scope);
        }
    }

    private Map<String, List<String>> enter(Loop loop, Map<String, List<String>> scope, String file) {
        List<String> names = loop.target().names();
        Map<String, List<String>> inside = new HashMap<>(scope);
        names.forEach(name -> inside.put(name, List.of()));
        if (loop.items() instanceof Term call
                && call.kind() == Term.Kind.METHOD
                && call.name().equals(names.size() == 1 ? "values" : "items")
                && names.size() <= 2) {
            inside.put(names.get(names.size() - 1), loopOver(value(call.parts().get(0), scope, file), PathUse.ANY));
        } else if (names.size() == 1) {
            inside.put(names.get(0), loopOver(value(loop.items(), scope, file), PathUse.LOOPED));
        } else {
            visit(loop.items(), scope, file);
        }
        return inside;
    }

    private List<String> loopOver(List<String> items, String step) {
        add(longer(longer(items, PathUse.ANY), ITSELF));
        if (!items.isEmpty()) {
            looped.add(items);
        }
        return longer(items, step);
    }

    private List<String> resolved(List<String> keys, Map<String, List<String>> scope) {
        List<String> path = scope.getOrDefault(keys.get(0), keys.subList(0, 1));
        if (keys.get(0).equals("outer") && scope.containsKey("outer")) {
            add(path);
            path = keys.subList(0, 1); // the data may have a key of this name too
        }
        for (String key : keys.subList(1, keys.size())) {
            path = longer(path, key);
        }
        return path;
    }

    private void add(List<String> path) {
        if (!path.isEmpty()) {
            paths.add(path);
        }
    }

    private static List<String> longer(List<String> path, String key) {
        return path.isEmpty()
                ? path
                : Stream.concat(path.stream(), Stream.of(key)).toList();
    }
}
