package dev.suil.internal.resolve;

import dev.suil.Node;
import dev.suil.data.Origin;
import java.util.List;

/**
 * A command that runs on other nodes before or after one node is changed. It is defined in a phase.
 *
 * @param command a shell command line, rendered with the data of the changed node
 * @param on the nodes on which it runs, by name; at least one
 * @param place the location of the definition
 */
public record NodeCommand(String command, List<Node> on, Origin place) {
    public NodeCommand {
        on = List.copyOf(on);
    }
}
