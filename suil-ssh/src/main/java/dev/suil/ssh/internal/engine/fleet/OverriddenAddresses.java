package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.workspace.Deployment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the nodes whose address comes from {@code --set}. Such a run may reach a spare host instead of the node's own. */
final class OverriddenAddresses {

    private OverriddenAddresses() {}

    /**
     * Returns the folder for the facts of each. An override can also reach the address through a reference, so this
     * compares the nodes with and without them.
     */
    static Map<String, String> of(Directory directory, RunInputs inputs) {
        Run run = directory.run();
        if (run.overrides().isEmpty()) {
            return Map.of();
        }
        Map<String, List<Object>> usual = new HashMap<>();
        try {
            inputs.reachable(RunJson.without(run, "phase", "shard", "set").phases(run.phases()))
                    .nodes()
                    .forEach(node -> usual.put(node.name(), address(inputs.deployment(node))));
        } catch (SuilException e) {
            // Without the overrides, no node has an address.
        }
        return directory.nodes().stream()
                .filter(node -> !address(inputs.deployment(node)).equals(usual.get(node.name())))
                .map(Node::name)
                .collect(Collectors.toMap(
                        name -> name,
                        ResolvedRun.of(directory)::factsFolderAtAddress,
                        (one, same) -> one,
                        TreeMap::new));
    }

    private static List<Object> address(Deployment to) {
        return Arrays.asList(to.connector().isSsh(), to.host(), to.port(), to.proxyJump(), to.configFile());
    }
}
