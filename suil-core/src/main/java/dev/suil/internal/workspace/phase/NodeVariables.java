package dev.suil.internal.workspace.phase;

import dev.suil.NodeView;
import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.internal.template.TemplateValues;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.template.eval.RenderRules;
import dev.suil.internal.template.reads.VariableNames;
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
        return of(node, used, reveal, RenderRules.PLAIN);
    }

    /** A node's variables for the condition of a phase, in which a missing key is empty. */
    static Variables ofCondition(NodeView node, Collection<String> used) {
        return of(node, used, Secret::digest, RenderRules.of(RenderRules.Author.PHASE))
                .knowing(used);
    }

    private static Variables of(
            NodeView node, Collection<String> used, Function<Secret, String> reveal, RenderRules rules) {
        Set<String> found = new TreeSet<>();
        for (String name : used) {
            if (!ALWAYS.parts().containsKey(name) && node.get(KeyPath.of(name)).isPresent()) {
                found.add(name);
            }
        }
        Variables variables = Variables.of(ALWAYS.with(found), secret -> values(node, found, secret), reveal);
        RecordedReads reads = new RecordedReads(Map.of(), false);
        found.forEach(name -> node.get(KeyPath.of(name)).ifPresent(reads::configured));
        return variables.with(reads.mayHoldUnknown() ? rules.recording(reads) : rules);
    }

    private static Map<String, @Nullable Object> values(
            NodeView node, Set<String> names, Function<Secret, String> reveal) {
        Map<String, @Nullable Object> values = new HashMap<>();
        names.forEach(name -> node.get(KeyPath.of(name))
                .ifPresent(value -> values.put(name, new TemplateValues(reveal, true).of(value))));
        values.put("node", TemplateValues.node(node.name(), node.role(), node.labels()));
        values.put("os", TemplateValues.os(node.osValues()));
        return values;
    }
}
