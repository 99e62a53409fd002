package dev.suil.diff;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.diff.NodeListing;
import dev.suil.internal.diff.Side;
import dev.suil.internal.open.WorkspaceFacade;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the modules of a node declare, as far as that is known without its host. Secrets appear as digests. A policy
 * needs {@link PossibleResources}. Only suil implements this interface.
 */
public interface NodeResources {

    String node();

    /** By module, in run order. */
    Map<String, List<PossibleResources.Item>> resources();

    /** The modules that can declare other resources too, or other values, each with the reason. */
    Map<String, String> incomplete();

    /**
     * Declares the nodes of a run with their saved facts. This runs the code of modules in Java.
     *
     * @param os the OS of the nodes that have no saved one; null to assume Debian 12, and say so
     * @throws SuilException if the data or a module is invalid
     */
    static List<NodeResources> of(OpenWorkspace workspace, Run run, @Nullable OsFacts os) {
        return new NodeListing(new Side(WorkspaceFacade.layered(workspace), run, os, null)).certain();
    }
}
