package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LOOKUP;
import static dev.suil.internal.resolve.model.Tree.Kind.NULL;
import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;
import static dev.suil.internal.resolve.model.Tree.Kind.REF;
import static dev.suil.internal.resolve.model.Tree.Kind.SECRET;
import static dev.suil.internal.resolve.model.Tree.Kind.STRING;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules of "References" in docs/reference/data.md. Each reference is resolved from scratch, so the order of keys
 * cannot matter. A broken reference becomes an empty value.
 */
final class ReferenceModel {

    static final Pattern PATH = Pattern.compile("\\{([\\w.]+)}");

    static final String NODE = "web-1";
    static final String ROLE = "front";
    static final String ENV = "prod";
    static final List<String> GROUPS = List.of("eu", "backup");

    /** The mistakes of references that are wrong themselves. */
    final List<Mistake> causes = new ArrayList<>();

    /** The mistakes of references that need a broken one. */
    final List<Mistake> effects = new ArrayList<>();

    private final Tree data;

    private static final class Unresolved extends RuntimeException {
        final Mistake mistake;

        Unresolved(Mistake mistake) {
            super(null, null, false, false);
            this.mistake = mistake;
        }
    }

    ReferenceModel(Tree data) {
        this.data = data;
    }

    Tree resolve(String path, Tree tree) {
        try {
            return tree.is(REF) ? value(tree, List.of()) : tree.map(path, this::resolve);
        } catch (Unresolved e) {
            (e.mistake.line() == tree.line() ? causes : effects).add(e.mistake.withPath(path));
            return Tree.single(NULL, "", tree.line());
        }
    }

    /** @param waiting the references that need this value */
    private Tree value(Tree tree, List<Tree> waiting) {
        if (!tree.is(REF)) {
            return tree.map("", (path, inner) -> value(inner, waiting));
        }
        List<Tree> chain = extended(waiting, tree);
        Matcher paths = PATH.matcher(tree.text());
        if (paths.matches()) {
            return value(find(tree, paths.group(1), List.of()), chain);
        }
        String text = paths.replaceAll(match -> part(tree, match.group(1), chain));
        return Tree.single(text.contains("<") ? SECRET : STRING, text, tree.line());
    }

    private String part(Tree reference, String path, List<Tree> chain) {
        Tree found = find(reference, path, List.of());
        Tree part = found.is(REF) ? value(found, chain) : found;
        if (part.is(STRING, NUMBER, SECRET)) {
            return part.text();
        }
        throw new Unresolved(Mistake.at(reference, part.is(NULL) ? "ref.missing" : "ref.bad-value", "")
                .and(part)
                .mentioning(path));
    }

    /** @param passed the references that the path is passing through */
    private Tree find(Tree reference, String path, List<Tree> passed) {
        Tree here = visible(reference.line());
        for (String segment : path.split("\\.")) {
            Tree holder = target(here, passed);
            int counted = Tree.isIndex(segment) ? Integer.parseInt(segment) + 1 : 0;
            holder.asItems().stream()
                    .limit(counted)
                    .filter(item -> item.is(LOOKUP))
                    .findFirst()
                    .ifPresent(lookup -> {
                        throw new Unresolved(
                                Mistake.at(reference, "ref.bad-value", "").and(lookup));
                    });
            here = holder.get(segment);
            if (here == null) {
                throw new Unresolved(Mistake.at(reference, "ref.missing", "")
                        .mentioning(path)
                        .suggesting(segment, holder.entries().keySet(), key -> path.replaceFirst(segment, key)));
            }
        }
        return here;
    }

    private Tree target(Tree tree, List<Tree> passed) {
        Matcher path = PATH.matcher(tree.text());
        if (!tree.is(REF) || !path.matches()) {
            return tree;
        }
        List<Tree> chain = extended(passed, tree);
        return target(find(tree, path.group(1), chain), chain);
    }

    /** The data and the node's properties, which have the line of the reference. */
    private Tree visible(int line) {
        Function<String, Tree> string = text -> Tree.single(STRING, text, line);
        Tree groups = Tree.list(GROUPS.stream().map(string).toList(), line);
        Map<String, Tree> all = new HashMap<>(data.entries());
        all.put("node", string.apply(NODE));
        all.put("role", string.apply(ROLE));
        all.put("labels", Tree.mapping(new TreeMap<>(Map.of("env", string.apply(ENV), "groups", groups)), line));
        return Tree.mapping(all, line);
    }

    /** Adds a reference to a chain. A cycle is reported at its first line, and at the reference that leads there. */
    private static List<Tree> extended(List<Tree> chain, Tree next) {
        if (!chain.contains(next)) {
            return Stream.concat(chain.stream(), Stream.of(next)).toList();
        }
        List<Tree> cycle = chain.subList(chain.indexOf(next), chain.size());
        Tree first = Collections.min(cycle, Comparator.comparingInt(Tree::line));
        Tree previous = cycle.get(Math.floorMod(cycle.indexOf(first) - 1, cycle.size()));
        Mistake mistake = Mistake.at(first, "ref.cycle", "").mentioning(first.text());
        throw new Unresolved(cycle.size() == 1 ? mistake : mistake.and(previous));
    }
}
