package dev.suil.ssh.internal.engine.fleet;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** Passes on the events of nodes that run at the same time as if they ran one after the other. Thread-safe. */
final class RunOrder {
    private final RunListener listener;

    /** The nodes that are not completely reported. The events of the first one pass at once. */
    private final Queue<String> open;

    private final Map<String, List<RunEvent>> held = new HashMap<>();
    private final Set<String> ended = new HashSet<>();

    RunOrder(List<String> nodes, RunListener listener) {
        this.open = new ArrayDeque<>(nodes);
        this.listener = listener;
    }

    RunListener of(String node) {
        return event -> add(node, event);
    }

    private synchronized void add(String node, RunEvent event) {
        if (node.equals(open.peek())) {
            listener.on(event);
        } else {
            held.computeIfAbsent(node, first -> new ArrayList<>()).add(event);
        }
    }

    /** Call this for every node, even if it did not start. */
    synchronized void ended(String node) {
        ended.add(node);
        while (ended.remove(open.peek())) {
            open.remove();
            List<RunEvent> events = held.remove(open.peek());
            if (events != null) {
                events.forEach(listener::on);
            }
        }
    }
}
