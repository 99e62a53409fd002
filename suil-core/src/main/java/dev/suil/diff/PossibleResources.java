package dev.suil.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.check.diff.NodeListing;
import dev.suil.internal.check.diff.Side;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.plan.PlanJson;
import dev.suil.resource.ResourceId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that the host of a node may get, for a policy. Unlike {@link NodeResources}, it also has the items whose condition, loop or
 * name is unknown. A policy has seen everything only if {@code unseen} is empty. Secrets appear as digests.
 *
 * @param items in run order
 * @param unseen the modules that may declare more than {@code items} has, each with the reason
 */
public record PossibleResources(String node, List<Item> items, Map<String, String> unseen) {
    public PossibleResources {
        items = List.copyOf(items);
        unseen = Collections.unmodifiableMap(new LinkedHashMap<>(unseen));
    }

    /**
     * A resource that the host may get.
     *
     * @param id with a name such as {@code /etc/<host.hostname>.conf} if that is unknown
     * @param fields see {@link dev.suil.internal.step.DeclaredResource#fields}
     * @param place where it is declared; null if unknown
     * @param certain whether the host gets it under this name, as far as the saved facts tell
     */
    public record Item(
            String module,
            ResourceId id,
            Map<String, Object> fields,
            @Nullable Origin place,
            boolean certain) {
        @JsonProperty("fields")
        @Nullable
        Object publicFields() {
            return PlanJson.field("", fields);
        }
    }

    /**
     * Declares the nodes of a run with their saved facts. This runs the code of modules in Java.
     *
     * @param os the OS of the nodes that have no saved one; if null, their modules that depend on it are unseen
     * @throws SuilException if the data or a module is invalid
     */
    public static List<PossibleResources> of(OpenWorkspace workspace, Run run, @Nullable OsFacts os) {
        return new NodeListing(new Side(WorkspaceFacade.layered(workspace), run, os, null)).possible();
    }
}
