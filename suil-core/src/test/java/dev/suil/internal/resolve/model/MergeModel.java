package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LIST;
import static dev.suil.internal.resolve.model.Tree.Kind.LOOKUP;
import static dev.suil.internal.resolve.model.Tree.Kind.MAPPING;
import static dev.suil.internal.resolve.model.Tree.Kind.NULL;
import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;
import static dev.suil.internal.resolve.model.Tree.Kind.REF;
import static dev.suil.internal.resolve.model.Tree.Kind.STRING;
import static dev.suil.internal.resolve.model.Tree.Kind.TAG;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules of "Merging" in docs/reference/data.md. After a mistake, the lower value stays. Java's null is "absent". */
final class MergeModel {

    final List<Mistake> mistakes = new ArrayList<>();
    final Map<String, Tree> data = new LinkedHashMap<>();

    MergeModel(List<Tree> layers) {
        layers.forEach(layer -> mergeKeys(data, layer, ""));
    }

    private void mergeKeys(Map<String, Tree> into, Tree above, String path) {
        above.entries()
                .forEach((key, value) ->
                        into.compute(key, (unused, below) -> merge(below, value, Tree.child(path, key))));
    }

    private @Nullable Tree merge(@Nullable Tree below, Tree above, String path) {
        Tree value = above.untagged();
        if (above.hasTag("replace")) {
            return merge(null, value, path);
        } else if (above.hasTag("delete")) {
            return value.is(NULL) ? null : keep(below, Mistake.at(above, "merge.bad-delete", path));
        } else if (above.is(TAG) && !value.is(LIST)) {
            return keep(below, Mistake.at(above, "merge.not-a-list", path));
        } else if (below == null || below.is(NULL)) {
            Tree empty = new Tree(value.kind(), "", Map.of(), List.of(), value.line());
            return value.is(LIST, MAPPING) ? merge(empty, above, path) : value;
        } else if (below.is(LIST, LOOKUP) && value.is(LIST, LOOKUP)) {
            return Tree.list(
                    above.hasTag("merge") ? byName(below, value, path) : appended(below, value, path), below.line());
        } else if (above.is(TAG)) {
            return keep(below, Mistake.at(above, "merge.not-a-list", path).and(below));
        } else if (below.is(MAPPING) && above.is(MAPPING)) {
            Map<String, Tree> entries = new LinkedHashMap<>(below.entries());
            mergeKeys(entries, above, path);
            return Tree.mapping(entries, below.line());
        } else if (!below.is(MAPPING, LIST, LOOKUP) && !above.is(MAPPING, LIST, LOOKUP)) {
            return above;
        } else if (above.is(NULL)) {
            return below;
        }
        return keep(
                below, Mistake.at(above, "merge.type-mismatch", path).and(below).mentioning("!replace"));
    }

    private List<Tree> appended(Tree below, Tree above, String path) {
        List<Tree> items = new ArrayList<>(below.asItems());
        List<Tree> added = new ArrayList<>();
        for (Tree item : above.asItems()) {
            if (!item.hasTag("delete")) {
                Optional.ofNullable(merge(null, item, path)).ifPresent(added::add);
            } else if (item.untagged().is(STRING, NUMBER)) {
                items.removeIf(lower -> lower.is(STRING, NUMBER)
                        && lower.text().equals(item.untagged().text()));
            } else {
                mistakes.add(Mistake.at(item, "merge.bad-delete", path));
            }
        }
        items.addAll(added);
        return items;
    }

    private List<Tree> byName(Tree below, Tree above, String path) {
        Map<String, Tree> items = named(below, path);
        named(above, path)
                .forEach((name, item) -> items.compute(
                        name, (unused, lower) -> item.hasTag("delete") ? null : merge(lower, item, path)));
        return List.copyOf(items.values());
    }

    private Map<String, Tree> named(Tree list, String path) {
        Map<String, Tree> items = new LinkedHashMap<>();
        for (Tree item : list.asItems()) {
            Tree name = item.untagged().get("name");
            if (name == null || !name.is(STRING, NUMBER, REF)) {
                mistakes.add(Mistake.at(item, "merge.unnamed-item", path));
                continue;
            }
            Tree first = items.putIfAbsent(identity(name), item);
            if (first != null) {
                mistakes.add(Mistake.at(item, "merge.duplicate-name", path)
                        .and(first)
                        .mentioning(name.text()));
            }
        }
        return items;
    }

    /** A reference has no value yet, so it matches only the same reference. */
    private static String identity(Tree name) {
        return (name.is(REF) ? "!REF " : "") + name.text();
    }

    private @Nullable Tree keep(@Nullable Tree below, Mistake mistake) {
        mistakes.add(mistake);
        return below;
    }
}
