package dev.suil.internal.validate;

import dev.suil.Node;
import dev.suil.internal.template.TemplateValues;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a declaration has read of its node and its facts. With the same code, configuration and OS, another node gets the
 * same result if it has the same {@link #values}.
 *
 * @param paths each is a variable, with one of its keys unless all of it was read
 */
public record NodeReads(List<List<String>> paths) {

    public static NodeReads of(Rendered... declared) {
        return new NodeReads(Stream.of(declared)
                .flatMap(one -> one.reads().all().stream())
                .filter(read -> read.startsWith("node/") || read.startsWith("host/") || read.startsWith("facts/"))
                .sorted()
                .map(read -> Stream.of(read.split("/", 0)).limit(2).toList())
                .distinct()
                .toList());
    }

    /** As text, which has the order of keys and the types of values. */
    public String values(Node node, String module, SavedFacts saved) {
        StringBuilder values = new StringBuilder();
        paths.forEach(path -> values.append(value(path, variable(path, node, module, saved))));
        return values.toString();
    }

    /** Whether two nodes have equal {@link #values}. */
    @SuppressWarnings("ReferenceEquality") // equal hosts share their facts
    boolean areSame(String module, Node one, SavedFacts ofOne, Node other, SavedFacts ofOther) {
        for (List<String> path : paths) {
            Map<String, ?> first = variable(path, one, module, ofOne);
            Map<String, ?> second = variable(path, other, module, ofOther);
            if (first != second && !value(path, first).equals(value(path, second))) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, ?> variable(List<String> path, Node node, String module, SavedFacts saved) {
        return switch (path.get(0)) {
            case "node" -> TemplateValues.node(node.name(), node.role(), node.labels());
            case "host" -> saved.host();
            default -> saved.named().getOrDefault(module, Map.of());
        };
    }

    private static String value(List<String> path, Map<String, ?> variable) {
        StringBuilder value = new StringBuilder();
        // Which facts are saved decides which are unknown.
        append(variable.keySet(), value);
        append(path.size() == 1 ? variable : variable.get(path.get(1)), value);
        return value.toString();
    }

    /** A string has its length before it, so it needs no escapes. */
    private static void append(@Nullable Object value, StringBuilder to) {
        if (value instanceof String text) {
            to.append(text.length()).append('"').append(text);
        } else if (value instanceof Map<?, ?> map) {
            append(map.keySet(), to.append(':'));
            append(map.values(), to);
        } else if (value instanceof Collection<?> items) {
            to.append('[');
            items.forEach(item -> append(item, to));
            to.append(']');
        } else {
            to.append(value).append(',');
        }
    }
}
