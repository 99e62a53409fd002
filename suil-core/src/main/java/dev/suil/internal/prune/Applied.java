package dev.suil.internal.prune;

import java.util.List;

/**
 * The circumstances in which a module was applied. If they differ now, that can be why a thing is no longer declared.
 *
 * @param workspace the value of {@code deployment.workspace}; empty for none
 * @param node empty if it is not known
 * @param commit the workspace's Git commit; empty for none
 * @param nullFacts the module's named facts that had no value, sorted
 * @param dataOnly the node's modules that had no code, sorted
 */
public record Applied(
        String module, String workspace, String node, String commit, List<String> nullFacts, List<String> dataOnly) {

    boolean isSame(Applied other) {
        return module.equals(other.module)
                && workspace.equals(other.workspace)
                && node.equals(other.node)
                && nullFacts.equals(other.nullFacts)
                && dataOnly.equals(other.dataOnly);
    }
}
