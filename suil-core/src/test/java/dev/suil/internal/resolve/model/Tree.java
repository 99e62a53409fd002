package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LIST;
import static dev.suil.internal.resolve.model.Tree.Kind.MAPPING;
import static dev.suil.internal.resolve.model.Tree.Kind.TAG;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A value in the models.
 *
 * @param text the text of a single value, or the name of a tag; in a secret, each encrypted part is in angle brackets
 * @param entries the contents of a mapping, or the keys of a lookup
 * @param items the items of a list, or the one value of a tag
 * @param line where the value is written; each generated value has a line of its own
 */
record Tree(Kind kind, String text, Map<String, Tree> entries, List<Tree> items, int line) {

    enum Kind {
        NULL,
        STRING,
        NUMBER,
        SECRET,
        REF,
        LOOKUP,
        LIST,
        MAPPING,
        TAG
    }

    static Tree single(Kind kind, String text, int line) {
        return new Tree(kind, text, Map.of(), List.of(), line);
    }

    static Tree list(List<Tree> items, int line) {
        return new Tree(LIST, "", Map.of(), items, line);
    }

    static Tree mapping(Map<String, Tree> entries, int line) {
        return new Tree(MAPPING, "", entries, List.of(), line);
    }

    Tree tagged(String tag) {
        return new Tree(TAG, tag, Map.of(), List.of(this), line);
    }

    Tree untagged() {
        return is(TAG) ? items.get(0) : this;
    }

    boolean hasTag(String tag) {
        return is(TAG) && text.equals(tag);
    }

    boolean is(Kind... any) {
        return Arrays.asList(any).contains(kind);
    }

    /** The items of a list. Any other value counts as a list of one item. */
    List<Tree> asItems() {
        return is(LIST) ? items : List.of(this);
    }

    /** The value of a key in a mapping, or at an index in a list. */
    @Nullable
    Tree get(String segment) {
        if (is(LIST) && isIndex(segment) && Integer.parseInt(segment) < items.size()) {
            return items.get(Integer.parseInt(segment));
        }
        return is(MAPPING) ? entries.get(segment) : null;
    }

    String option(String key, String otherwise) {
        Tree value = entries.get(key);
        return value == null ? otherwise : value.text;
    }

    /** Calls {@code visitor} with this value and all values inside it, and with their paths. */
    void walk(String path, BiConsumer<String, Tree> visitor) {
        visitor.accept(path, this);
        items.forEach(item -> item.walk(path, visitor));
        if (is(MAPPING)) {
            entries.forEach((key, value) -> value.walk(child(path, key), visitor));
        }
    }

    /** Replaces the values directly inside a list or mapping. List positions are not part of a path. */
    Tree map(String path, BiFunction<String, Tree, Tree> change) {
        if (is(MAPPING)) {
            Map<String, Tree> changed = new LinkedHashMap<>();
            entries.forEach((key, value) -> changed.put(key, change.apply(child(path, key), value)));
            return mapping(changed, line);
        }
        return is(LIST)
                ? list(items.stream().map(item -> change.apply(path, item)).toList(), line)
                : this;
    }

    static String child(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    static boolean isIndex(String segment) {
        return Character.isDigit(segment.charAt(0));
    }

    @Override
    public String toString() {
        String value = switch (kind) {
            case NULL -> "null";
            case NUMBER -> text;
            case STRING -> "'" + text + "'";
            case SECRET, REF -> "!" + kind + " '" + text + "'";
            case LOOKUP -> "!LOOKUP " + entries;
            case LIST -> items.toString();
            case MAPPING -> entries.toString();
            case TAG -> "!" + text + " " + untagged();
        };
        return is(TAG) ? value : value + "@" + line;
    }
}
