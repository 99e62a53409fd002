package dev.suil.diff;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.diff.NodeListing;
import dev.suil.internal.diff.Side;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.resource.Bytes;
import dev.suil.resource.ResourceId;
import dev.suil.resource.UnknownField;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All that the host of a node may get, for a policy. Unlike {@link NodeResources}, it also has the items whose condition,
 * loop or name is unknown. A policy has seen everything only if {@link #unseen} is empty. Secrets appear as digests. Only
 * suil implements this interface.
 */
public interface PossibleResources {

    /** A resource that the host may get. */
    interface Item {
        String module();

        /** Its name is such as {@code /etc/<host.hostname>.conf} if it is unknown. */
        ResourceId id();

        /**
         * The fields that are set, under their names in a {@code module.yaml}. A value is a string, a number, a boolean, a
         * list, a map, {@link Bytes} or an {@link UnknownField}. A mode is a string such as {@code 0644}. {@code content}
         * also holds the result of {@code template} or {@code source}. A switch that is off by default may be left out if
         * it is off.
         */
        Map<String, Object> fields();

        /** Where it is declared. */
        Optional<Origin> place();

        /** Whether the host gets it under this name, as far as the saved facts tell. */
        boolean certain();
    }

    String node();

    /** In run order. */
    List<Item> items();

    /** The modules that may declare more than {@link #items} has, each with the reason. */
    Map<String, String> unseen();

    /**
     * Declares the nodes of a run with their saved facts. This runs the code of modules in Java.
     *
     * @param os the OS of the nodes that have no saved one; if null, their modules that depend on it are unseen
     * @throws SuilException if the data or a module is invalid
     */
    static List<PossibleResources> of(OpenWorkspace workspace, Run run, @Nullable OsFacts os) {
        return new NodeListing(new Side(WorkspaceFacade.layered(workspace), run, os, null)).possible();
    }
}
