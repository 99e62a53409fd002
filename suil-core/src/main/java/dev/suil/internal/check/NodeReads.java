package dev.suil.internal.check;

import dev.suil.Node;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.template.Unknown;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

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
        for (List<String> path : paths) {
            Map<String, ?> variable = switch (path.get(0)) {
                case "node" ->
                    new TreeMap<>(Map.of(
                            "name", node.name(), "role", node.role(), "labels", LabelMap.written(node.labels())));
                case "host" -> saved.host();
                default -> saved.named().getOrDefault(module, Map.of());
            };
            // Which facts are saved decides which are unknown.
            values.append(variable.keySet())
                    .append(Unknown.written(path.size() == 1 ? variable : variable.get(path.get(1))));
        }
        return values.toString();
    }
}
