package dev.suil.ssh.internal.node;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

/** The digests of a {@code NodePlanned} event. A released record can get no further component, so they hold the rest. */
public final class NodeDigests extends AbstractMap<String, String> {
    private final Map<String, String> digests;
    private final Map<String, String> messages;

    public NodeDigests(Map<String, String> digests, Map<String, String> messages) {
        this.digests = digests;
        this.messages = Map.copyOf(messages);
    }

    /** The templates of the messages in the node's steps, by key. */
    public Map<String, String> messages() {
        return messages;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return digests.entrySet();
    }
}
