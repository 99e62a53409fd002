package dev.suil.internal.support.data;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads mappings and lists of both types: resolved ones, and those with tags. */
public final class Contents {

    private static final Entries<Written> NONE = Entries.empty();

    /** The maximum number of lists and mappings around a value. */
    public static final int MAX_DEPTH = 200;

    /** The maximum size to which aliases or references expand, in characters and values. */
    public static final long MAX_EXPANDED = 16L * 1024 * 1024;

    private static final Pattern POSITION = Pattern.compile("[0-9]{1,9}");

    private Contents() {}

    /** Creates a mapping. The result is a {@link Value} if every entry is one. */
    @SuppressWarnings("unchecked") // every value is a Value, and entries are immutable
    public static Written mapping(Entries<Written> entries, Origin origin) {
        for (int i = 0; i < entries.size(); i++) {
            if (!(entries.value(i) instanceof Value)) {
                return new WrittenMapping(entries, origin);
            }
        }
        return new Mapping((Entries<Value>) (Entries<?>) entries, origin);
    }

    /** Creates a list. The result is a {@link Value} if every item is one. */
    @SuppressWarnings("unchecked") // every item is a Value, and the list is copied
    public static Written list(List<? extends Written> items, Origin origin) {
        for (Written item : items) {
            if (!(item instanceof Value)) {
                return new WrittenSequence(List.copyOf(items), origin);
            }
        }
        return new Sequence((List<Value>) items, origin);
    }

    /** The entries of a mapping; null for anything else. */
    public static @Nullable Entries<? extends Written> entries(@Nullable Written value) {
        if (value instanceof Mapping mapping) {
            return mapping.entries();
        }
        return value instanceof WrittenMapping mapping ? mapping.entries() : null;
    }

    /** The items of a list. Any other value is treated as a list of one item. */
    public static List<? extends Written> items(Written value) {
        if (value instanceof Sequence sequence) {
            return sequence.items();
        }
        return value instanceof WrittenSequence sequence ? sequence.items() : List.of(value);
    }

    /** The value of a key of a mapping, or the item at a position of a list; null if there is none. */
    public static @Nullable Written child(@Nullable Written parent, String segment) {
        Entries<? extends Written> entries = entries(parent);
        if (entries != null) {
            return entries.get(segment);
        }
        List<? extends Written> items = parent != null && isList(parent) ? items(parent) : List.of();
        int position = position(segment, items.size());
        return position < 0 ? null : items.get(position);
    }

    /** The value at {@code path} in a mapping; null if there is none. */
    public static @Nullable Written at(Entries<? extends Written> data, KeyPath path) {
        Written here = data.get(path.segments().get(0));
        for (String segment : path.segments().subList(1, path.segments().size())) {
            here = child(here, segment);
        }
        return here;
    }

    /** Whether a layer has a key at {@code field}, or a list that the rest of the path indexes. */
    public static boolean has(Entries<? extends Written> data, KeyPath field) {
        Entries<? extends Written> here = data;
        for (String segment : field.segments()) {
            Written value = here.get(segment);
            if (value == null) {
                return false;
            }
            Entries<? extends Written> inside = entries(untagged(value));
            if (inside == null) {
                return true;
            }
            here = inside;
        }
        return true;
    }

    /** The value without its merge tag. */
    public static Written untagged(Written value) {
        return value instanceof Tagged tagged ? tagged.value() : value;
    }

    /** The position that a segment of a path names in a list of this size; -1 for none. */
    public static int position(String segment, int size) {
        return POSITION.matcher(segment).matches() && Integer.parseInt(segment) < size ? Integer.parseInt(segment) : -1;
    }

    /** A mapping with the same keys, and the values that {@code change} makes of each key and its value. */
    public static <T extends Written> Mapping changed(
            Entries<T> entries, Origin origin, BiFunction<String, T, Value> change) {
        ArrayEntries.Builder<Value> changed = new ArrayEntries.Builder<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            changed.add(entries.key(i), entries.keyOrigin(i), change.apply(entries.key(i), entries.value(i)));
        }
        return new Mapping(changed.build(), origin);
    }

    /** Like {@link #entries}, but without entries if {@code value} is not a mapping. */
    public static Entries<? extends Written> entriesOrNone(@Nullable Written value) {
        Entries<? extends Written> entries = entries(value);
        return entries == null ? NONE : entries;
    }

    /** Whether {@code value} is the null of YAML. An absent value is not. */
    public static boolean isNull(@Nullable Written value) {
        return value instanceof Scalar scalar && scalar.isNull();
    }

    public static boolean isList(Written value) {
        return value instanceof Sequence || value instanceof WrittenSequence;
    }

    /** Whether {@code value} merges like a list. A lookup marker does. */
    public static boolean isListLike(Written value) {
        return isList(value) || value instanceof LookupMarker;
    }

    /** The values in {@code value} that are neither a list nor a mapping, at any depth. */
    public static Stream<Written> leaves(Written value) {
        Entries<? extends Written> entries = entries(value);
        if (value instanceof Tagged tagged) {
            return leaves(tagged.value());
        } else if (entries != null) {
            return IntStream.range(0, entries.size()).boxed().flatMap(i -> leaves(entries.value(i)));
        }
        return isList(value) ? items(value).stream().flatMap(Contents::leaves) : Stream.of(value);
    }
}
