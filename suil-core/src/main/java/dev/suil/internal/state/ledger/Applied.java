package dev.suil.internal.state.ledger;

import java.util.List;

/**
 * The circumstances in which a module was applied. If they differ now, that can be why an object is no longer declared.
 *
 * @param workspace the value of {@code deployment.workspace}; empty for none
 * @param node empty if it is not known
 * @param revisions the first and the latest {@link Revisions} that declared it
 * @param nullFacts the module's named facts that had no value, sorted
 * @param dataOnly the node's modules that had no code, sorted
 * @param adopted whether it is access that became a leftover while {@code deployment.adopt_access} was set
 * @param records the {@link OwnRecords#id} of a workspace that had neither a name nor a commit; else empty
 */
public record Applied(
        String module,
        String workspace,
        String node,
        List<String> revisions,
        List<String> nullFacts,
        List<String> dataOnly,
        boolean adopted,
        String records) {

    Applied asAdopted() {
        return new Applied(module, workspace, node, revisions, nullFacts, dataOnly, true, records);
    }

    /** The commit of the latest revision; empty for none. */
    public String commit() {
        return revisions.isEmpty() ? "" : Revisions.commit(revisions.get(revisions.size() - 1));
    }

    /** Revisions and records do not count. */
    boolean isSame(Applied other) {
        return module.equals(other.module)
                && workspace.equals(other.workspace)
                && node.equals(other.node)
                && nullFacts.equals(other.nullFacts)
                && dataOnly.equals(other.dataOnly)
                && adopted == other.adopted;
    }
}
