package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.attributes.AttributeResolver;
import io.pebbletemplates.pebble.attributes.ResolvedAttribute;
import io.pebbletemplates.pebble.error.AttributeNotFoundException;
import io.pebbletemplates.pebble.node.ArgumentsNode;
import io.pebbletemplates.pebble.node.ForNode.LoopVariables;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.MacroAttributeProvider;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves dot and bracket access in templates, for mapping keys and list indexes only. Java methods and fields cannot
 * be reached, so that {@code item.size} always means the key {@code size}.
 */
final class DataAttributes implements AttributeResolver {

    @Override
    public @Nullable ResolvedAttribute resolve(
            @Nullable Object instance,
            @Nullable Object name,
            Object @Nullable [] values,
            @Nullable ArgumentsNode args,
            EvaluationContextImpl context,
            String file,
            int line) {
        String key = String.valueOf(name);
        if (instance instanceof MacroAttributeProvider imported) {
            return new ResolvedAttribute(imported.macro(context, key, args, false, line));
        }
        if (args == null && instance instanceof List<?> list && isPosition(key, list.size())) {
            return new ResolvedAttribute(list.get(Integer.parseInt(key)));
        }
        Map<?, ?> map = args == null ? map(instance) : Map.of();
        if (map.containsKey(key)) {
            return new ResolvedAttribute(map.get(key));
        }
        if (!context.isStrictVariables()) {
            return new ResolvedAttribute(null);
        }
        if (args != null && Filters.all().containsKey(key)) {
            throw new MistakeException(
                    Messages.text("DataAttributes.noMethods", key),
                    Messages.text("Jinja.write", "| " + key),
                    line,
                    file);
        }
        throw new UnknownPart(key, args == null ? keys(instance) : Set.of(), line, file);
    }

    /** The keys of a mapping, or the indexes of a list. */
    static Set<String> keys(@Nullable Object value) {
        Set<String> keys = new TreeSet<>();
        if (value instanceof List<?> list) {
            IntStream.range(0, list.size()).forEach(position -> keys.add(Integer.toString(position)));
        }
        map(value).keySet().forEach(key -> keys.add(String.valueOf(key)));
        return keys;
    }

    /** The value at a mapping key or list index; null if there is none. */
    static @Nullable Object child(@Nullable Object value, String key) {
        return value instanceof List<?> list
                ? isPosition(key, list.size()) ? list.get(Integer.parseInt(key)) : null
                : map(value).get(key);
    }

    /** The named parts of a mapping, of an entry in a loop over a mapping, or of Pebble's {@code loop}. */
    private static Map<?, ?> map(@Nullable Object instance) {
        if (instance instanceof Map<?, ?> map) {
            return KnownKeys.all(map);
        } else if (instance instanceof Map.Entry<?, ?> entry) {
            Map<String, @Nullable Object> parts = new HashMap<>();
            parts.put("key", entry.getKey());
            parts.put("value", entry.getValue());
            return parts;
        } else if (instance instanceof LoopVariables loop) {
            return Map.of(
                    "index", loop.getIndex(),
                    "first", loop.isFirst(),
                    "last", loop.isLast(),
                    "length", Long.valueOf(loop.getLength().toString()),
                    "revindex", Long.valueOf(loop.getRevindex().toString()));
        }
        return Map.of();
    }

    private static boolean isPosition(String text, int size) {
        return !text.isEmpty()
                && text.length() < 10
                && text.chars().allMatch(c -> c >= '0' && c <= '9')
                && Integer.parseInt(text) < size;
    }

    /** Thrown if a path has no value. {@code default} and {@code is defined} catch this. */
    static final class UnknownPart extends AttributeNotFoundException {
        private static final long serialVersionUID = 1L;

        private final transient Set<String> known;

        UnknownPart(String name, Set<String> known, int line, String file) {
            super(null, Messages.text("TemplateErrors.unknownName", name), name, line, file);
            this.known = known;
        }

        /** The names that are valid at that point in the path. */
        Set<String> known() {
            return known;
        }
    }
}
