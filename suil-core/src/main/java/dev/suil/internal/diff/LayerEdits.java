package dev.suil.internal.diff;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Tagged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The keys and items that differ between two versions of a data file. Comments and layout do not count. */
final class LayerEdits {
    /** Starts the read that stands for an item of a module. That of its group is a prefix too. */
    static final String ITEMS = "/module.yaml/";
    /** @param words the scalars and the key that were edited */
    record Change(KeyPath path, FoundDifference.Cause place, List<String> words) {}

    private final String file;
    private final List<Edits.Edit> lines;
    private final List<Change> changes = new ArrayList<>();
    private final Map<Origin, FoundDifference.Cause> added = new HashMap<>();
    private final Map<Origin, FoundDifference.Cause> removed = new HashMap<>();

    /** For a {@code module.yaml}: the item that each key is in, by its line. Lines of the old version are negative. */
    private final NavigableMap<Integer, String> items = new TreeMap<>(Map.of(0, ITEMS));

    /** @param lines the places where the text differs */
    LayerEdits(String file, @Nullable Written before, @Nullable Written after, List<Edits.Edit> lines) {
        this.file = file;
        this.lines = lines;
        compare(KeyPath.ROOT, before, after, Origin.file(file));
        noteItems(before, ITEMS, -1);
        noteItems(after, ITEMS, 1);
    }

    private void noteItems(@Nullable Written item, String read, int sign) {
        Entries<? extends Written> keys = item == null ? null : Contents.entries(item);
        for (int i = 0; keys != null && i < keys.size(); i++) {
            items.putIfAbsent(sign * keys.keyOrigin(i).line(), read);
            for (Written inner : keys.key(i).equals("resources") ? Contents.items(keys.value(i)) : List.<Written>of()) {
                noteItems(inner, read + sign * inner.origin().line() + "/", sign);
            }
        }
    }

    /** The read for the item that has this line; {@link #ITEMS} outside the items. */
    String item(int line, boolean old) {
        return Objects.requireNonNull(old ? items.ceilingEntry(-line) : items.floorEntry(line))
                .getValue();
    }

    List<Change> changes() {
        return changes;
    }

    /** The edit that wrote the key or value at {@code place}, or with {@code old} the one that removed it. */
    Optional<FoundDifference.Cause> at(Origin place, boolean old) {
        return Optional.ofNullable((old ? removed : added).get(place));
    }

    private void compare(KeyPath path, @Nullable Written before, @Nullable Written after, Origin key) {
        if (ValueEdit.isSame(before, after)) {
            return;
        }
        int found = changes.size();
        Written value = Objects.requireNonNull(after == null ? before : after);
        Entries<? extends Written> old = before == null ? Entries.empty() : Contents.entries(before);
        Entries<? extends Written> now = after == null ? Entries.empty() : Contents.entries(after);
        if (value.origin().line() < key.line()) { // an alias: the lines of its anchor are compared at the anchor
            add(path, value, key.line(), after == null);
            return;
        } else if (before instanceof Tagged a && after instanceof Tagged b && a.tag() == b.tag()) {
            compare(path, a.value(), b.value(), key);
        } else if (old != null && now != null) {
            entries(path, old, now);
        } else if ((before == null || Contents.isList(before)) && (after == null || Contents.isList(after))) {
            items(
                    path,
                    before == null ? List.of() : Contents.items(before),
                    after == null ? List.of() : Contents.items(after));
        }
        if (changes.size() == found) {
            boolean tag = before instanceof Tagged || after instanceof Tagged;
            FoundDifference.Cause place =
                    add(path, value, tag ? key.line() : value.origin().line(), after == null);
            if (before != null) {
                removed.put(before.origin(), place);
            }
            if (after != null) {
                added.put(after.origin(), place);
            }
        } else if (before == null || after == null) {
            (after == null ? removed : added)
                    .put(value.origin(), changes.get(found).place());
        }
    }

    private void entries(KeyPath path, Entries<? extends Written> old, Entries<? extends Written> now) {
        for (int i = 0; i < now.size(); i++) {
            compare(path.child(now.key(i)), old.get(now.key(i)), now.value(i), now.keyOrigin(i));
            if (!old.has(now.key(i))) {
                added.put(
                        now.keyOrigin(i),
                        new FoundDifference.Cause(file, now.keyOrigin(i).line(), false));
            }
        }
        for (int i = 0; i < old.size(); i++) {
            if (!now.has(old.key(i))) {
                compare(path.child(old.key(i)), old.value(i), null, old.keyOrigin(i));
                removed.put(
                        old.keyOrigin(i),
                        new FoundDifference.Cause(file, old.keyOrigin(i).line(), true));
            }
        }
    }

    private void items(KeyPath path, List<? extends Written> old, List<? extends Written> now) {
        List<Integer> gone = ValueEdit.without(old, now);
        List<Integer> come = ValueEdit.without(now, old);
        for (int i = 0; i < Math.max(gone.size(), come.size()); i++) {
            Written was = i < gone.size() ? old.get(gone.get(i)) : null;
            Written is = i < come.size() ? now.get(come.get(i)) : null;
            compare(path, was, is, Objects.requireNonNull(is == null ? was : is).origin());
        }
    }

    private FoundDifference.Cause add(KeyPath path, Written value, int line, boolean old) {
        FoundDifference.Cause place = new FoundDifference.Cause(file, line, old);
        boolean spansLines = value instanceof Scalar text ? text.text().contains("\n") : !(value instanceof Tagged);
        if (spansLines && !old && lines.stream().noneMatch(edit -> edit.covers(line))) {
            place = lines.stream()
                    .map(Edits.Edit::place)
                    .filter(edited -> edited.line() >= line)
                    .min(Comparator.comparingInt(FoundDifference.Cause::line))
                    .orElse(new FoundDifference.Cause(file, 0, false));
        }
        List<String> words = new ArrayList<>(path.segments());
        Contents.leaves(value).forEach(leaf -> words.add(leaf instanceof Scalar word ? word.text() : ""));
        changes.add(new Change(path, place, words));
        return place;
    }
}
