package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Merges one tree over another. The result has no merge tags, but still has lookup markers. A misused tag is reported,
 * and the lower value is kept.
 *
 * <table>
 * <caption>The result for two values</caption>
 * <tr><th>below</th><th>above</th><th>result</th></tr>
 * <tr><td>absent</td><td>anything</td><td>above</td></tr>
 * <tr><td>mapping</td><td>mapping</td><td>key by key, keys in order of first appearance</td></tr>
 * <tr><td>list or marker</td><td>list or marker</td><td>below, then above</td></tr>
 * <tr><td>scalar, secret, reference</td><td>scalar, secret, reference, null</td><td>above</td></tr>
 * <tr><td>mapping, list, marker</td><td>null</td><td>below</td></tr>
 * <tr><td>null</td><td>anything</td><td>above</td></tr>
 * </table>
 */
public final class Merge {

    private final Problems problems;
    private final ArrayList<String> path = new ArrayList<>();

    public Merge(Problems problems) {
        this.problems = problems;
    }

    /** Merges the mapping {@code above} over {@code below}. Does not change them, and shares unchanged values. */
    public Entries<Written> merge(Entries<? extends Written> below, Entries<? extends Written> above) {
        ArrayEntries.Builder<Written> merged = ArrayEntries.Builder.startingWith(below, above.size());
        for (int i = 0; i < above.size(); i++) {
            String key = above.key(i);
            int position = below.indexOf(key);
            Written put = child(key, position < 0 ? null : below.value(position), above.value(i));
            if (put == null) {
                if (position >= 0) {
                    merged.remove(position);
                }
            } else if (position < 0) {
                merged.add(key, above.keyOrigin(i), put);
            } else {
                merged.set(position, put);
            }
        }
        return merged.build();
    }

    private @Nullable Written child(String key, @Nullable Written below, Written above) {
        if (below == null && above instanceof Value) {
            return above; // a value without tags needs no changes
        }
        path.add(key);
        Written merged = value(below, above);
        path.remove(path.size() - 1);
        return merged;
    }

    /** Merges {@code above} over {@code below}. Null if the key is deleted, or did not exist. */
    private @Nullable Written value(@Nullable Written below, Written above) {
        if (above instanceof Tagged tagged) {
            return tagged(below, tagged);
        }
        if (below == null || Contents.isNull(below)) {
            return clean(above);
        }
        if (Contents.isNull(above) && !isSingle(below)) {
            return below;
        }
        Entries<? extends Written> mapping = Contents.entries(below);
        Entries<? extends Written> upper = Contents.entries(above);
        if (mapping != null && upper != null) {
            return Contents.mapping(merge(mapping, upper), below.origin());
        }
        if (Contents.isListLike(below) && Contents.isListLike(above)) {
            return appended(below, above);
        }
        if (isSingle(below) && isSingle(above)) {
            return above;
        }
        problems.add(Problem.of(
                        ProblemCode.MERGE_TYPE_MISMATCH,
                        above.origin(),
                        Messages.text("Merge.typeMismatch", Kinds.one(above), Kinds.of(below)))
                .withPath(here())
                .withOther(below.origin())
                .withHint(
                        above instanceof LookupMarker lookup
                                ? lookup.one()
                                        ? Messages.text("Merge.replaceWithOneHint")
                                        : Messages.text("Merge.replaceWithLookupHint")
                                : above instanceof Reference
                                        ? Messages.text("Merge.replaceWithReferenceHint", Kinds.of(below))
                                        : Messages.text("Merge.replaceKindHint", Kinds.of(below))));
        return below;
    }

    private @Nullable Written tagged(@Nullable Written below, Tagged tagged) {
        Written value = tagged.value();
        return switch (tagged.tag()) {
            case REPLACE -> clean(value);
            case DELETE -> {
                if (!Contents.isNull(value)) {
                    problems.add(Problem.of(
                                    ProblemCode.MERGE_BAD_DELETE,
                                    tagged.origin(),
                                    Messages.text("Merge.deleteWithValue"))
                            .withPath(here())
                            .withHint(Messages.text("Merge.deleteWithValueHint")));
                    yield below;
                }
                yield null;
            }
            case APPEND, MERGE -> {
                if (!Contents.isList(value)) {
                    yield notAList(tagged, Messages.text("Merge.expectedList", Kinds.one(value)), below, null);
                }
                if (below != null && !Contents.isNull(below) && !Contents.isListLike(below)) {
                    yield notAList(tagged, Messages.text("Merge.expectedListBelow", Kinds.one(below)), below, below);
                }
                if (below == null || Contents.isNull(below)) {
                    yield tagged.tag() == Tag.APPEND
                            ? clean(value)
                            : Contents.list(byName(List.of(), Contents.items(value)), value.origin());
                }
                yield tagged.tag() == Tag.APPEND
                        ? appended(below, value)
                        : Contents.list(byName(Contents.items(below), Contents.items(value)), below.origin());
            }
        };
    }

    /**
     * Merges two lists of mappings by {@code name}. An item is merged with the lower item of the same name, at the same
     * position. Other items are appended. {@code !delete} removes the item of the same name, and {@code !replace}
     * replaces it.
     */
    private List<Written> byName(List<? extends Written> below, List<? extends Written> above) {
        Map<String, Written> lower = named(below);
        Map<String, Written> upper = named(above);
        Map<String, @Nullable Written> merged = new LinkedHashMap<>(lower);
        upper.forEach((name, item) -> {
            if (item instanceof Tagged tagged && tagged.tag() == Tag.DELETE) {
                merged.remove(name);
                return;
            }
            Written under = lower.get(name);
            Written both = value(under, item);
            merged.put(name, both == null ? under : both);
        });
        return new ArrayList<>(merged.values().stream().filter(Objects::nonNull).toList());
    }

    /** The items by name, in order. Items without a name, and duplicate names, are reported and left out. */
    private Map<String, Written> named(List<? extends Written> items) {
        Map<String, Written> named = new LinkedHashMap<>();
        for (Written item : items) {
            String name = itemName(item);
            if (name == null) {
                problems.add(
                        Problem.of(ProblemCode.MERGE_UNNAMED_ITEM, item.origin(), Messages.text("Merge.unnamedItem"))
                                .withPath(here())
                                .withHint(Messages.text("Merge.unnamedItemHint")));
                continue;
            }
            Written first = named.putIfAbsent(name, item);
            if (first != null) {
                problems.add(Problem.of(
                                ProblemCode.MERGE_DUPLICATE_NAME,
                                item.origin(),
                                Messages.text("Merge.duplicateName", name))
                        .withPath(here())
                        .withOther(first.origin())
                        .withHint(Messages.text("Merge.duplicateNameHint")));
            }
        }
        return named;
    }

    private @Nullable Written notAList(Tagged tagged, String what, @Nullable Written below, @Nullable Written other) {
        problems.add(Problem.of(ProblemCode.MERGE_NOT_A_LIST, tagged.origin(), tagged.tag() + " " + what)
                .withPath(here())
                .withOther(other == null ? null : other.origin())
                .withHint(Messages.text("Merge.replaceHint")));
        return below;
    }

    /** Returns {@code written} without its tags, because there is no lower value; null for {@code !delete}. */
    private @Nullable Written clean(Written written) {
        if (written instanceof Value || written instanceof LookupMarker || written instanceof Reference) {
            return written;
        } else if (written instanceof Tagged) {
            return value(null, written);
        } else if (written instanceof WrittenMapping mapping) {
            return Contents.mapping(merge(Entries.empty(), mapping.entries()), mapping.origin());
        }
        return Contents.list(cleanItems(written), written.origin());
    }

    private List<? extends Written> cleanItems(Written list) {
        if (list instanceof Sequence plain) {
            return plain.items();
        }
        List<Written> cleaned = new ArrayList<>();
        for (Written item : Contents.items(list)) {
            if (item instanceof Tagged tagged && tagged.tag() == Tag.DELETE) {
                problems.add(Problem.of(
                                ProblemCode.MERGE_BAD_DELETE,
                                tagged.origin(),
                                Messages.text("Merge.deleteOutsideMerge"))
                        .withPath(here())
                        .withHint(Messages.text("Merge.deleteOutsideMergeHint")));
                continue;
            }
            Written clean = clean(item);
            if (clean != null) {
                cleaned.add(clean);
            }
        }
        return cleaned;
    }

    private Written appended(Written below, Written above) {
        List<Written> both = new ArrayList<>(Contents.items(below));
        both.addAll(cleanItems(above));
        return Contents.list(both, below.origin());
    }

    private KeyPath here() {
        return new KeyPath(path);
    }

    private static boolean isSingle(Written value) {
        return value instanceof Scalar || value instanceof Secret || value instanceof Reference;
    }

    /** The name of a list item for {@code !merge}; null if it has none. */
    public static @Nullable String itemName(Written item) {
        Entries<? extends Written> entries = Contents.entries(item instanceof Tagged tagged ? tagged.value() : item);
        Written name = entries == null ? null : entries.get("name");
        if (name instanceof Reference) {
            return name.toString(); // its value is not known before all layers are merged
        }
        return name instanceof Scalar scalar && !scalar.isNull() ? scalar.text() : null;
    }
}
