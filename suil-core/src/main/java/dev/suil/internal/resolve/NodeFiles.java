package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.internal.workspace.LayerPattern;
import dev.suil.internal.workspace.NodeModule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a node that decide which layers it has.
 *
 * @param role empty if it cannot be read
 * @param os null if it is unknown
 * @param modules in run order
 */
public record NodeFiles(
        String name,
        String role,
        Map<String, String> labels,
        @Nullable OsFacts os,
        List<NodeModule> modules) {

    /** Returns a copy with other labels. */
    NodeFiles labelled(Map<String, String> other) {
        return new NodeFiles(name, role, other, os, modules);
    }

    /** The value of {@code placeholder} in layer paths; null if the node has none. */
    @Nullable
    String value(String placeholder, @Nullable String module) {
        return switch (placeholder) {
            case "node" -> name;
            case "role" -> role;
            case "module" -> module;
            case "family" -> os == null ? null : os.family();
            case "release" -> os == null ? null : os.release();
            case "major" -> os == null ? null : os.major();
            case "distribution" -> os == null ? null : os.distribution();
            case "codename" -> os == null ? null : os.codename();
            case "arch" -> os == null ? null : os.arch();
            default -> {
                String label = LayerPattern.label(placeholder);
                yield label == null ? null : labels.get(label);
            }
        };
    }
}
