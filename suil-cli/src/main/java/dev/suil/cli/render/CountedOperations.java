package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Counts the operations of a node's large loops and folders, after the first few of each. */
final class CountedOperations {

    private static final int SHOWN = 2;

    private final Map<String, String> items;
    private final Map<String, Integer> seen = new HashMap<>();
    private int count;
    private Duration took = Duration.ZERO;

    /** @param items the item of each resource that may be counted */
    CountedOperations(Map<String, String> items) {
        this.items = items;
    }

    /** Returns false if the operation needs a line of its own. */
    boolean add(RunEvent.OperationEnded event) {
        String item = items.get(event.resource());
        if (item == null || event.status() != 0 || seen.merge(item, 1, Integer::sum) <= SHOWN) {
            return false;
        }
        count++;
        took = took.plus(event.took());
        return true;
    }

    /** The line for the operations that were counted since the last call. */
    Optional<String> take() {
        Optional<String> line = count == 0
                ? Optional.empty()
                : Optional.of(Messages.text(
                        "CountedOperations.more", Messages.count(count, "more operation"), Durations.text(took)));
        count = 0;
        took = Duration.ZERO;
        return line;
    }
}
