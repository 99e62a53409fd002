package dev.suil.internal.workspace.phase;

import dev.suil.NodeView;
import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.template.RecordedReads;
import dev.suil.internal.template.VariableNames;
import dev.suil.internal.template.Variables;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The variables available to phase conditions and commands: the keys of a node's merged data, {@code node} and
 * {@code os}. The last two shadow data keys of the same name.
 */
public final class NodeVariables {

    private static final VariableNames ALWAYS = new VariableNames(Map.of())
            .with("node", Set.of("name", "role", "labels"))
            .with("os", Set.of("family", "release", "distribution", "codename", "arch"));

    private NodeVariables() {}

    /** The names of the variables if the data has {@code keys}. */
    public static VariableNames names(Collection<String> keys) {
        return ALWAYS.with(keys);
    }

    /**
     * A node's variables.
     *
     * @param used the top-level names that are needed; others are left out
     * @param reveal returns the string to use instead of a secret
     */
    public static Variables of(NodeView node, Collection<String> used, Function<Secret, String> reveal) {
        Set<String> found = new TreeSet<>();
        for (String name : used) {
            if (!ALWAYS.parts().containsKey(name) && node.get(KeyPath.of(name)).isPresent()) {
                found.add(name);
            }
        }
        Variables variables = Variables.of(ALWAYS.with(found), secret -> values(node, found, secret), reveal);
        RecordedReads reads = new RecordedReads(Map.of(), false);
        found.forEach(name -> node.get(KeyPath.of(name)).ifPresent(reads::configured));
        return reads.mayHoldUnknown() ? variables.with(Variables.Rules.PLAIN.recording(reads)) : variables;
    }

    private static Map<String, @Nullable Object> values(
            NodeView node, Set<String> names, Function<Secret, String> reveal) {
        Map<String, @Nullable Object> values = new HashMap<>();
        names.forEach(name ->
                node.get(KeyPath.of(name)).ifPresent(value -> values.put(name, PlainValues.of(value, reveal))));
        values.put("node", Map.of("name", node.name(), "role", node.role(), "labels", LabelMap.written(node.labels())));
        values.put("os", node.osValues());
        return values;
    }
}
