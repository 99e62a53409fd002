package dev.suil.resource;

import dev.suil.OsFacts;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.UnreadHost;
import java.util.List;
import java.util.Map;

/**
 * The information about a node that a module can use in its declarations.
 *
 * @param host {@code hostname}, {@code kernel}, {@code cpus}, ... (cached or freshly read); empty if the node was never
 *     read
 *     (in {@code validate} and {@code diff}, asking for a fact that is not saved ends the declaration)
 * @param facts the answers to the module's own probes
 */
public record NodeContext(
        String name, String role, Map<String, String> labels, OsFacts os, Map<String, Object> host, Facts facts) {

    /** Creates a context with no labels or probe results. */
    public NodeContext(String name, String role, OsFacts os, Map<String, Object> host) {
        this(name, role, Map.of(), os, host, Facts.none());
    }

    /** The values of each label, in order. {@link #labels} joins those of a list with commas. */
    public Map<String, List<String>> labelValues() {
        return LabelMap.values(labels);
    }

    /** Returns a copy with the given labels. */
    public NodeContext labelled(Map<String, String> labels) {
        return new NodeContext(name, role, labels, os, host, facts);
    }

    /** Returns a copy with the given probe results. */
    public NodeContext with(Facts found) {
        return new NodeContext(name, role, labels, os, host, found);
    }

    /** The node's operating system. */
    @Override
    public OsFacts os() {
        if (host instanceof UnreadHost unread) {
            unread.readsOs();
        }
        return os;
    }
}
