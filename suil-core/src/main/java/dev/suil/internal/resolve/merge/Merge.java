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
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
 * <tr><td>list or marker</td><td>list or marker</td><td>below without the items that above deletes, then above</td></tr>
 * <tr><td>scalar, secret, reference</td><td>scalar, secret, reference, null</td><td>above</td></tr>
 * <tr><td>mapping, list, marker</td><td>null</td><td>below</td></tr>
 * <tr><td>null</td><td>anything</td><td>above</td></tr>
 * </table>
 */
public final class Merge {

    private final Problems problems;
    private final ArrayList<String> path = new ArrayList<>();

    private final List<IdleValue> idle = new ArrayList<>();

    public Merge(Problems problems) {
        this.problems = problems;
    }

    /** The values that the merges so far have found without their probable effect. */
    List<IdleValue> idle() {
        return idle;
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
                } else if (isDeletion(above.value(i))) {
                    nothingDeleted(here().child(key), above.value(i), key, below.keys(), above::has);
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
        } else if (above instanceof Scalar empty
                && empty.isNull()
                && empty.text().isEmpty()) {
            note(IdleValue.Kind.NO_VALUE, above, below);
        } else if (above instanceof Sequence list
                && list.items().isEmpty()
                && Contents.isListLike(below)
                && !Contents.items(below).isEmpty()) {
            note(IdleValue.Kind.EMPTY_LIST, above, below);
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
                .withHint(mismatchHint(above, below)));
        return below;
    }

    private static String mismatchHint(Written above, Written below) {
        if (above instanceof LookupMarker lookup) {
            return lookup.one()
                    ? Messages.text("Merge.replaceWithOneHint")
                    : Messages.text("Merge.replaceWithLookupHint");
        }
        if (above instanceof Reference) {
            return Messages.text("Merge.replaceWithReferenceHint", Kinds.of(below));
        }
        return !Contents.isListLike(below)
                        && above instanceof Scalar scalar
                        && scalar.text().matches("[\\w-]+:[^/ ].*")
                ? Messages.text("Merge.missingSpaceHint")
                : Messages.text("Merge.replaceKindHint", Kinds.of(below));
    }

    private void note(IdleValue.Kind kind, Written above, Written below) {
        idle.add(new IdleValue(kind, here(), above.origin(), path.get(path.size() - 1), below, null));
    }

    /** @param beside tests whether the layer of the deletion has a name too */
    private void nothingDeleted(
            KeyPath at, Written deletion, String name, Collection<String> lower, Predicate<String> beside) {
        idle.add(new IdleValue(IdleValue.Kind.DELETE, at, deletion.origin(), name, null, meant(name, lower, beside)));
    }

    private static @Nullable String meant(String name, Collection<String> lower, Predicate<String> beside) {
        return lower.stream()
                .filter(other -> NameTypos.isSlip(name, other) && !beside.test(other))
                .findFirst()
                .orElse(null);
    }

    private static boolean isDeletion(Written value) {
        return value instanceof Tagged tagged && tagged.tag() == Tag.DELETE;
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
            if (isDeletion(item)) {
                if (merged.remove(name) == null) {
                    nothingDeleted(here(), item, name, lower.keySet(), upper::containsKey);
                }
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
        return appended(new Sequence(List.of(), written.origin()), written);
    }

    /** The lower items without those that {@code above} deletes, and then the other items of {@code above}. */
    private Written appended(Written below, Written above) {
        List<Written> lower = new ArrayList<>(Contents.items(below));
        List<Written> added = new ArrayList<>();
        for (Written item : Contents.items(above)) {
            if (!isDeletion(item)) {
                Stream.ofNullable(clean(item)).forEach(added::add);
            } else if (Contents.untagged(item) instanceof Scalar value && !value.isNull()) {
                if (!lower.removeIf(other -> value.text().equals(text(other)))) {
                    nothingDeleted(item, value.text(), Contents.items(below), Contents.items(above));
                }
            } else {
                problems.add(Problem.of(
                                ProblemCode.MERGE_BAD_DELETE, item.origin(), Messages.text("Merge.deleteOutsideMerge"))
                        .withPath(here())
                        .withHint(Messages.text("Merge.deleteOutsideMergeHint")));
            }
        }
        lower.addAll(added);
        return Contents.list(lower, below.origin());
    }

    private void nothingDeleted(
            Written deletion, String value, List<? extends Written> below, List<? extends Written> above) {
        List<String> lower =
                below.stream().flatMap(item -> Stream.ofNullable(text(item))).toList();
        boolean computed = below.stream().anyMatch(item -> item instanceof LookupMarker || item instanceof Reference);
        if (!lower.contains(value)) {
            idle.add(new IdleValue(
                    computed ? IdleValue.Kind.DELETE_COMPUTED : IdleValue.Kind.DELETE,
                    here(),
                    deletion.origin(),
                    value,
                    null,
                    meant(
                            value,
                            lower,
                            other -> above.stream().anyMatch(item -> other.equals(text(Contents.untagged(item)))))));
        }
    }

    /** Null unless the item is a string, a number or a boolean. */
    private static @Nullable String text(Written item) {
        return item instanceof Scalar scalar && !scalar.isNull() ? scalar.text() : null;
    }

    /** Where each item of two concatenated lists comes from. The positions of {@code above} follow those of {@code below}. */
    public static List<Integer> positions(List<? extends Written> below, List<? extends Written> above) {
        Set<String> deleted = above.stream()
                .filter(Merge::isDeletion)
                .flatMap(item -> Stream.ofNullable(text(Contents.untagged(item))))
                .collect(Collectors.toSet());
        return IntStream.range(0, below.size() + above.size())
                .filter(i -> i < below.size()
                        ? !deleted.contains(Objects.toString(text(below.get(i)), "\0"))
                        : !isDeletion(above.get(i - below.size())))
                .boxed()
                .toList();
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
