package dev.suil.internal.template;

import dev.suil.data.Origin;
import io.pebbletemplates.pebble.node.MacroNode;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.SetNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the {@link PathUse paths} that a template tests. It follows the variables of loops into the data. */
final class PathUses {

    private final List<PathUse> found = new ArrayList<>();
    private final Function<Integer, Function<String, Origin>> places;
    private final boolean jinja;

    /** For each variable of the template itself, the path of its value; empty if that is not known. */
    private Map<String, List<String>> own = new HashMap<>();

    private PathUses(boolean jinja, Function<Integer, Function<String, Origin>> places) {
        this.jinja = jinja;
        this.places = places;
    }

    /** @param places returns the location of a word on a line */
    static List<PathUse> of(Node root, boolean jinja, Function<Integer, Function<String, Origin>> places) {
        PathUses uses = new PathUses(jinja, places);
        uses.visit(root, false, false, false);
        return uses.found;
    }

    /** The parts of a path; empty if {@code node} is not one. */
    static List<String> keys(Node node) {
        if (!(node instanceof Term term) || (term.kind() != Term.Kind.VARIABLE && term.kind() != Term.Kind.ATTRIBUTE)) {
            return List.of();
        }
        return term.kind() == Term.Kind.VARIABLE
                ? List.of(term.name())
                : longer(
                        keys(term.parts().get(0)),
                        Objects.requireNonNullElse(Term.text(term.parts().get(1)), PathUse.ANY));
    }

    private static List<String> longer(List<String> path, String key) {
        return path.isEmpty()
                ? path
                : Stream.concat(path.stream(), Stream.of(key)).toList();
    }

    private List<String> resolved(Node node) {
        List<String> keys = keys(node);
        if (keys.isEmpty() || (jinja && AnsibleVariables.has(keys.get(0)))) {
            return List.of();
        }
        List<String> path = own.getOrDefault(keys.get(0), keys.subList(0, 1));
        for (String key : keys.subList(1, keys.size())) {
            path = longer(path, key);
        }
        return path;
    }

    private void visit(Node node, boolean tested, boolean optional, boolean truth) {
        List<Node> below = Nodes.below(node);
        if (!keys(node).isEmpty()) {
            List<String> path = resolved(node);
            if (!path.isEmpty() && (tested || optional)) {
                found.add(new PathUse(path, optional, truth, places.apply(((Term) node).line())));
            }
        } else if (node instanceof Term term) {
            comparison(term);
            boolean condition = term.kind() == Term.Kind.CONDITION || term.kind() == Term.Kind.LOGIC;
            boolean forMissing = Calls.FOR_MISSING.contains(term.name());
            boolean passes = term.kind() == Term.Kind.BRACKETS || (term.kind() == Term.Kind.FILTER && forMissing);
            for (int i = 0; i < below.size(); i++) {
                visit(
                        below.get(i),
                        tested || condition,
                        forMissing && i == 0,
                        condition || (truth && passes) || (i == 0 && term.name().equals("ternary")));
            }
        } else if (node instanceof Loop loop) {
            visit(loop.items(), false, false, false);
            Map<String, List<String>> outside = own;
            own = new HashMap<>(outside);
            enter(loop);
            below.subList(1, below.size()).forEach(one -> visit(one, false, false, false));
            own = outside;
        } else if (!(node instanceof MacroNode)) {
            if (node instanceof Statement statement) {
                statement.locals().forEach(name -> own.put(name, List.of()));
            }
            below.forEach(one -> visit(one, false, false, false));
            if (node instanceof Statement statement) {
                statement.defines().forEach(name -> own.put(name, List.of()));
            } else if (node instanceof SetNode set) {
                own.put(set.getName(), resolved(set.getValue()));
            }
        }
    }

    private void comparison(Term term) {
        if (term.kind() != Term.Kind.COMPARISON) {
            return;
        }
        List<Node> sides = Nodes.below(term);
        if (term.name().equals("==") || term.name().equals("!=")) {
            compared(sides.get(0), sides.subList(1, 2), term);
            compared(sides.get(1), sides.subList(0, 1), term);
        } else if ((term.name().equals("in") || term.name().equals("not in"))
                && sides.get(1) instanceof Term list
                && list.kind() == Term.Kind.OTHER
                && list.name().isEmpty()) {
            compared(sides.get(0), Nodes.below(list), term);
        }
    }

    private void compared(Node subject, List<Node> values, Term comparison) {
        List<String> path = resolved(subject);
        if (!path.isEmpty()
                && !values.isEmpty()
                && values.stream().allMatch(value -> Term.is(value, Term.Kind.LITERAL))) {
            List<Object> literals = values.stream()
                    .flatMap(value -> Stream.ofNullable(((Term) value).constant()))
                    .toList();
            if (!literals.isEmpty()) {
                found.add(new PathUse(path, false, false, places.apply(comparison.line()), literals));
            }
        }
    }

    private void enter(Loop loop) {
        List<String> names = loop.target().names();
        String method = loop.items() instanceof Term term && term.kind() == Term.Kind.METHOD ? term.name() : "";
        List<String> path = resolved(
                method.isEmpty() ? loop.items() : ((Term) loop.items()).parts().get(0));
        names.forEach(name -> own.put(name, List.of()));
        own.put("loop", List.of());
        if (method.isEmpty() && names.size() == 1) {
            own.put(names.get(0), longer(path, PathUse.LOOPED));
        } else if (method.equals(names.size() == 1 ? "values" : "items") && names.size() <= 2) {
            own.put(names.get(names.size() - 1), longer(path, PathUse.ANY));
        }
    }
}
