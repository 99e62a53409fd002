package dev.suil.internal.workspace;

import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.data.LabelMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects nodes: a glob over names, or {@code label.NAME=VALUE}. A leading {@code !} excludes nodes.
 *
 * @param label the name of the label; null for a glob
 * @param value the value of the label, or the glob
 */
public record Limit(
        String text, boolean excludes, Glob names, @Nullable String label, String value) {

    private static final String LABEL = "label.";

    public static Limit of(String text) {
        boolean excludes = text.startsWith("!");
        String pattern = excludes ? text.substring(1) : text;
        int equals = pattern.indexOf('=');
        return pattern.startsWith(LABEL) && equals > 0
                ? new Limit(
                        text,
                        excludes,
                        Glob.of(pattern),
                        pattern.substring(LABEL.length(), equals),
                        pattern.substring(equals + 1))
                : new Limit(text, excludes, Glob.of(pattern), null, pattern);
    }

    /** Whether the pattern matches the node. This ignores {@link #excludes}. */
    public boolean matches(String node, Map<String, String> labels) {
        return label == null
                ? names.matches(node)
                : LabelMap.values(labels, label).contains(value);
    }
}
