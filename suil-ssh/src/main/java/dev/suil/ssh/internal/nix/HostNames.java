package dev.suil.ssh.internal.nix;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The names by which Nix code may know the nodes of a workspace. */
final class HostNames {

    /** How many nodes have each name without a domain. */
    private final Map<String, Integer> counts = new HashMap<>();

    HostNames(Collection<String> nodes) {
        nodes.forEach(node -> counts.merge(withoutDomain(node), 1, Integer::sum));
    }

    /** The name of {@code node} without its domain if that is unique, else its full name. */
    String shortest(String node) {
        return counts.getOrDefault(withoutDomain(node), 0) == 1 ? withoutDomain(node) : node;
    }

    private static String withoutDomain(String node) {
        return node.split("\\.", 2)[0];
    }
}
